import { useMemo, useState } from "react";
import { useStore } from "zustand";
import { mainViewName } from "#src/core/design/views/view.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { isSequenceOpenSlice } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { preferences, setImagePreferences, showAllNumbers } from "#src/editor/ui-store/preferences.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDiagram, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { labeledOptions, optionsOf } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { useToggleValue } from "#src/editor/widgets/persistent-toggle.ts";
import { defaultBackground, imageBackgrounds, imageThemes } from "#src/io/svg/image-options.ts";
import { copyForGitHub, copyPng } from "../copy-exports.ts";
import { cropToSelection } from "../crop-to-selection.ts";
import { downloadPng, downloadSvg, type ImageSubject, printDiagram } from "../export-files.ts";
import { downloadMermaidSequence, selectedSequence } from "../export-sequence.ts";
import { describeEmbedding, EmbedSwitch, useIncludes } from "./extra-switch.tsx";
import { DiagramPreview } from "./previews.tsx";
import styles from "./share.module.css";
import { ShareButtons } from "./share-buttons.tsx";
import { useViewChoice } from "./use-view-choice.tsx";

const views = labeledOptions({ diagram: "Diagram", sequence: "Sequence" });
const themes = optionsOf(imageThemes, capitalize);
const backgrounds = optionsOf(imageBackgrounds, capitalize);

export function ImageTab() {
  const session = useSessionCommands();
  const open = useDiagram();
  const [diagrams, viewField] = useViewChoice(true);
  const image = useStore(preferences, (state) => state.image);
  const highlight = useUi(journeyHighlightSlice);
  const hasMetrics = useSession(shouldShowMetrics);
  const hasAllNumbers = useToggleValue(showAllNumbers);
  const [view, setView] = useState(useUi(isSequenceOpenSlice) ? "sequence" : "diagram");
  const selected = useSession(() => selectedSequence(session));
  const sequence = view === "sequence" ? selected : null;
  const selectedIds = useSession((state) => state.selectedNodes);
  const cropped = useMemo(() => cropToSelection(open, selectedIds), [open, selectedIds]);
  const [isSelectionOnly, setIsSelectionOnly] = useState(false);
  const [diagram = open, ...others] = sequence ? [] : diagrams;
  const isAll = others.length > 0;
  const isOpen = diagram === open && !isAll;
  const canCrop = isOpen && sequence === null && cropped !== null;
  const selection = isSelectionOnly && canCrop ? cropped : null;
  const subject: ImageSubject = isOpen
    ? { diagram, highlight, sequence, selection }
    : { diagram, subtitle: isAll ? mainViewName : "" };
  const subjects = [subject, ...others.map((other) => ({ diagram: other }))];
  const embedsDesign = useIncludes("design") && selection === null;
  const note = joinNonEmpty(
    [
      embedsDesign ? describeEmbedding("PNG and SVG files") : "Each image has only what it shows.",
      isAll && "The PDF has one view per page. Images come in a ZIP file.",
    ],
    " ",
  );
  return (
    <>
      <div className={styles["options"]}>
        {selected !== null && <SegmentedControl label="View" value={view} options={views} onChange={setView} />}
        {sequence === null && viewField}
      </div>
      <DiagramPreview key={String(hasAllNumbers)} design={diagram} image={image} {...subject} />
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
          {canCrop && <SwitchField label="Selection only" checked={isSelectionOnly} onChange={setIsSelectionOnly} />}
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
          {sequence === null && (
            <SwitchField
              label="Large text"
              checked={image.hasLargeText}
              onChange={(hasLargeText) => setImagePreferences({ hasLargeText })}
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
          {selection === null && <EmbedSwitch />}
        </div>
      </div>
      <ShareButtons
        note={note}
        handlers={{
          ...(sequence !== null && {
            "Copy Mermaid": () => copyForGitHub(session, true),
            "Download .mmd": () => downloadMermaidSequence(session),
          }),
          "Save as PDF": () => printDiagram(session, subjects),
          "Download SVG": () => downloadSvg(session, subjects),
          "Download PNG": () => downloadPng(session, 2, subjects),
          ...(!isAll && { "Copy image": () => copyPng(session, subject) }),
        }}
      />
    </>
  );
}
