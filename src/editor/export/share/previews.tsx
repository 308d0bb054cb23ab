import { useMemo } from "react";
import type { Design } from "#src/core/design/document.ts";
import { designName } from "#src/core/design/names.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { useLogos } from "#src/editor/shared/components/use-logo.ts";
import { useBackgroundAnalysis } from "#src/editor/shared/use-background-analysis.ts";
import { useSvgUrl } from "#src/editor/shared/use-svg-url.ts";
import { defaultImagePreferences, type ImagePreferences } from "#src/editor/ui-store/preferences.ts";
import { useLoad, useSession } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { verdictOf } from "#src/io/report/sections/verdict.ts";
import { defaultBackground } from "#src/io/svg/image-options.ts";
import { type ImageSubject, renderDiagramSvg } from "../export-files.ts";
import styles from "./share.module.css";
import { useFinishedReport } from "./use-finished-report.ts";

/** Larger diagrams are unreadable at preview size, and rendering them would delay the dialog. */
const maxPreviewNodes = 150;

interface DiagramPreviewProps extends Omit<ImageSubject, "diagram"> {
  /** The design, or one of its views. */
  readonly design: Design;
  /** The design with its proposals, if it differs from the stored one. */
  readonly stored?: Design;
  readonly image?: ImagePreferences;
  readonly withVerdict?: boolean;
  /** Hides the metrics, even if the editor shows them. */
  readonly isSketch?: boolean;
}

export function DiagramPreview(props: DiagramPreviewProps) {
  const {
    design: diagram,
    image = defaultImagePreferences,
    subtitle,
    highlight,
    sequence,
    selection,
    withVerdict,
  } = props;
  const design = diagram.shown?.main ?? diagram;
  const whole = useSession((state) => state.stored);
  const { stored = whole } = props;
  const proposalId = useSession((state) => state.proposalId);
  const report = useFinishedReport();
  const metricsVisibility = useSession((state) => (props.isSketch ? "hidden" : state.metricsVisibility));
  const answers = useBackgroundAnalysis({ type: "answers", load: useLoad() }, Boolean(diagram.shown?.view.scenario));
  const { size } = (selection ?? visibleSubset(diagram)).nodes;
  const canPreview = Boolean(sequence) || size <= maxPreviewNodes;
  const logos = useLogos(design);
  const url = useSvgUrl(
    // biome-ignore lint/correctness/useExhaustiveDependencies: Downloaded icons must render the preview again.
    useMemo(() => {
      const subject = { diagram, ...definedFields({ subtitle, highlight, sequence, selection }) };
      const state = { design, stored, proposalId, report, metricsVisibility };
      return canPreview ? renderDiagramSvg(state, image, subject, answers) : "";
    }, [
      design,
      stored,
      proposalId,
      diagram,
      canPreview,
      report,
      metricsVisibility,
      subtitle,
      highlight,
      image,
      sequence,
      selection,
      answers,
      logos,
    ]),
  );
  const hasVerdict = report !== null && shouldShowMetrics({ design, metricsVisibility });
  return (
    <figure
      className={styles["preview"]}
      data-theme={image.background === "white" ? "light" : image.theme}
      data-background={image.background ?? defaultBackground(image.theme)}
    >
      {withVerdict && (
        <figcaption>
          <strong>{isolateRtl(designName(stored))}</strong> {hasVerdict && isolateRtl(verdictOf({ design, report }))}
        </figcaption>
      )}
      {canPreview ? (
        url !== undefined && <img src={url} alt={sequence ? "Sequence preview" : "Diagram preview"} />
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
