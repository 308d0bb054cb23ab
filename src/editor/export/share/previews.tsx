import { useMemo } from "react";
import type { FocusView } from "#src/core/appearance/focus-view.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import type { JourneyHighlight } from "#src/editor/shared/journeys/journey-highlight.ts";
import { useSvgUrl } from "#src/editor/shared/use-svg-url.ts";
import { defaultImagePreferences, type ImagePreferences } from "#src/editor/ui-store/preferences.ts";
import { useReport, useSession } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { verdictOf } from "#src/io/report/sections/verdict.ts";
import { defaultBackground } from "#src/io/svg/image-options.ts";
import { renderDiagramSvg } from "../export-files.ts";
import styles from "./share.module.css";

/** Larger diagrams are unreadable at preview size, and rendering them would delay the dialog. */
const maxPreviewNodes = 150;

interface DiagramPreviewProps {
  readonly design: Design;
  readonly image?: ImagePreferences;
  readonly highlight?: JourneyHighlight | null;
  readonly focus?: FocusView | null;
  readonly sequence?: JourneySequence | null;
  readonly selection?: Design | null;
  readonly withVerdict?: boolean;
}

export function DiagramPreview(props: DiagramPreviewProps) {
  const {
    design,
    image = defaultImagePreferences,
    highlight = null,
    focus = null,
    sequence = null,
    selection = null,
    withVerdict = false,
  } = props;
  const report = useReport();
  const visibility = useSession((state) => state.metricsVisibility);
  const { size } = (selection ?? focus?.design ?? design).nodes;
  const canPreview = sequence !== null || size <= maxPreviewNodes;
  const url = useSvgUrl(
    useMemo(
      () =>
        renderDiagramSvg(
          { design: canPreview ? design : emptyDesign(), report, metricsVisibility: visibility },
          highlight,
          image,
          canPreview ? focus : null,
          sequence,
          canPreview ? selection : null,
        ),
      [design, canPreview, report, visibility, highlight, image, focus, sequence, selection],
    ),
  );
  return (
    <figure
      className={styles["preview"]}
      data-theme={image.background === "white" ? "light" : image.theme}
      data-background={image.background ?? defaultBackground(image.theme)}
    >
      {withVerdict && (
        <figcaption>
          <strong>{isolateRtl(design.name)}</strong> {report !== null && isolateRtl(verdictOf({ design, report }))}
        </figcaption>
      )}
      {canPreview ? (
        url !== undefined && <img src={url} alt={sequence === null ? "Diagram preview" : "Sequence preview"} />
      ) : (
        <p>The export includes all {size} components. The diagram is too large to preview.</p>
      )}
    </figure>
  );
}

const maxPreviewChars = 100_000;

export function TextPreview({ text }: { readonly text: string }) {
  return (
    <textarea
      className={styles["text"]}
      aria-label="Export preview"
      readOnly
      wrap="off"
      value={text.length > maxPreviewChars ? `${text.slice(0, maxPreviewChars)}\n…` : text}
    />
  );
}
