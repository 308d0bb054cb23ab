import { useMemo, useState } from "react";
import { useStore } from "zustand";
import { capitalize } from "#src/core/util/format.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { focusSlice } from "#src/editor/shared/active-focus.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { isSequenceOpenSlice } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { preferences, setImagePreferences, showAllNumbers } from "#src/editor/ui-store/preferences.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { useToggleValue } from "#src/editor/widgets/persistent-toggle.ts";
import { defaultBackground, imageBackgrounds, imageThemes } from "#src/io/svg/image-options.ts";
import { cropToSelection } from "../crop-to-selection.ts";
import { copyForGitHub, copyPng, downloadPng, downloadSvg, printDiagram } from "../export-files.ts";
import { downloadMermaidSequence, selectedSequence } from "../export-sequence.ts";
import { DiagramPreview } from "./previews.tsx";
import styles from "./share.module.css";
import { ShareButtons } from "./share-buttons.tsx";

const views = [
  { value: "diagram", label: "Diagram" },
  { value: "sequence", label: "Sequence" },
];
const themes = imageThemes.map((value) => ({ value, label: capitalize(value) }));
const backgrounds = imageBackgrounds.map((value) => ({ value, label: capitalize(value) }));

export function ImageTab() {
  const session = useSessionCommands();
  const design = useDesign();
  const image = useStore(preferences, (state) => state.image);
  const highlight = useUi(journeyHighlightSlice);
  const focus = useUi(focusSlice);
  const hasMetrics = useSession(shouldShowMetrics);
  const hasAllNumbers = useToggleValue(showAllNumbers);
  const [view, setView] = useState(useUi(isSequenceOpenSlice) ? "sequence" : "diagram");
  const selected = useSession(() => selectedSequence(session));
  const sequence = view === "sequence" ? selected : null;
  const selectedIds = useSession((state) => state.selectedNodes);
  const cropped = useMemo(() => cropToSelection(focus?.design ?? design, selectedIds), [focus, design, selectedIds]);
  const [isSelectionOnly, setIsSelectionOnly] = useState(false);
  const selection = isSelectionOnly && sequence === null ? cropped : null;
  return (
    <>
      {selected !== null && (
        <div className={styles["options"]}>
          <SegmentedControl label="View" value={view} options={views} onChange={setView} />
        </div>
      )}
      <DiagramPreview
        key={String(hasAllNumbers)}
        design={design}
        image={image}
        highlight={highlight}
        focus={focus}
        sequence={sequence}
        selection={selection}
      />
      <div className={styles["imageOptions"]}>
        <div>
          <span aria-hidden="true">Theme</span>
          <SegmentedControl
            label="Theme"
            value={image.theme}
            options={themes}
            onChange={(theme) => setImagePreferences({ theme })}
          />
        </div>
        <div>
          <span aria-hidden="true">Background</span>
          <SegmentedControl
            label="Background"
            value={image.background ?? defaultBackground(image.theme)}
            options={backgrounds}
            onChange={(background) => setImagePreferences({ background })}
          />
        </div>
        <div className={styles["switches"]}>
          {sequence === null && cropped !== null && (
            <SwitchField label="Selection only" checked={isSelectionOnly} onChange={setIsSelectionOnly} />
          )}
          <SwitchField
            label="Title"
            checked={image.hasTitle}
            onChange={(hasTitle) => setImagePreferences({ hasTitle })}
          />
          {sequence === null && (
            <SwitchField
              label="Legend"
              checked={image.hasLegend}
              onChange={(hasLegend) => setImagePreferences({ hasLegend })}
            />
          )}
          {sequence === null && hasMetrics && (
            <SwitchField label="Show all numbers" checked={hasAllNumbers} onChange={showAllNumbers.toggle} />
          )}
          {sequence === null && highlight !== null && hasMetrics && (
            <SwitchField
              label="Selected journey"
              checked={image.hasJourney}
              onChange={(hasJourney) => setImagePreferences({ hasJourney })}
            />
          )}
        </div>
      </div>
      <ShareButtons
        note={
          selection
            ? "An image of a selection doesn't embed the design."
            : "PNG and SVG files embed the whole design, so you can import them. Copied images don't."
        }
        handlers={{
          ...(sequence !== null && {
            "Copy Mermaid": () => copyForGitHub(session, sequence),
            "Download .mmd": () => downloadMermaidSequence(session, sequence),
          }),
          "Save as PDF": () => printDiagram(session, sequence, selection),
          "Download SVG": () => downloadSvg(session, sequence, selection),
          "Download PNG": () => downloadPng(session, 2, sequence, selection),
          "Copy image": () => copyPng(session, sequence, selection),
        }}
      />
    </>
  );
}
