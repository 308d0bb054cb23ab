import { ChevronDown, ListOrdered, Route, X } from "lucide-react";
import { catalog } from "#library/catalog.ts";
import { hasStepNumbers } from "#src/analysis/appearance/drawn-steps.ts";
import { formatStepDuration, type JourneySteps, tailSteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import { allSteps, sequenceSteps } from "#src/analysis/metrics/steps/sequence-steps.ts";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { isBacklogged } from "#src/core/engine/model/journey-outcome.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { ActionLabel } from "#src/editor/shared/action-label.tsx";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { type JourneyHighlight, routingOf } from "#src/editor/shared/journeys/journey-highlight.ts";
import { isSequenceOpenSlice, showDiagram, showSequence } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { stepModeSlice } from "#src/editor/shared/journeys/step-mode.ts";
import { useTail } from "#src/editor/shared/journeys/use-tail.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import {
  useAction,
  useDesign,
  useIsReadOnly,
  useIsRedacted,
  useSession,
  useSessionCommands,
} from "#src/editor/ui-store/use-session.ts";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Menu, MenuEntries, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import styles from "../canvas-bars.module.css";

const views = labeledOptions({ diagram: "Diagram", sequence: "Sequence" });

/** Names the highlighted journey above the canvas, with its total latency and a menu of the other journeys. */
export function JourneyBar({ journeyId, path }: Pick<JourneyHighlight, "journeyId" | "path">) {
  const isSequenceOpen = useUi(isSequenceOpenSlice);
  const session = useSessionCommands();
  const name = useSession(({ design }) => journeyLabel(design, journeyId));
  const isShown = useSession(({ diagram }) => diagram.shown?.view.journey === journeyId);
  return (
    <section className={styles["bar"]} aria-label="Selected journey">
      <Menu
        align="start"
        items={<JourneyMenu selectedId={journeyId} />}
        trigger={
          <button type="button" className={styles["switcher"]}>
            <Route size={15} />
            <span className={styles["caption"]}>Journey</span> <b translate="no">{name}</b>
            <ChevronDown size={14} />
          </button>
        }
      />
      <SegmentedControl
        label="Journey view"
        options={views}
        value={isSequenceOpen ? "sequence" : "diagram"}
        onChange={(view) => (view === "sequence" ? showSequence(session, journeyId) : showDiagram(session))}
      />
      {isSequenceOpen ? null : <ActionLabel id="trace-path" />}
      {path === null ? null : (
        <p className={styles["total"]}>
          <Total journeyId={journeyId} path={path} />
        </p>
      )}
      {isSequenceOpen ? null : <CopyStepsButton />}
      {isSequenceOpen || isShown ? null : <ActionLabel id={`new-view-journey ${journeyId}`}>Open view</ActionLabel>}
      <Tooltip content="Deselect journey" shortcut={isSequenceOpen ? undefined : "Escape"}>
        <button
          type="button"
          className={styles["close"]}
          aria-label="Deselect journey"
          onClick={() => selectJourney(session, null)}
        >
          <X size={14} />
        </button>
      </Tooltip>
    </section>
  );
}

function Total({ journeyId, path: { steps, meanMs, edgeIds } }: { journeyId: string; path: JourneySteps }) {
  const isSaturated = useSession(({ headline }) =>
    isBacklogged(findRow(headline?.journeys, journeyId)?.outcome ?? null),
  );
  const areMetricsHidden = useIsRedacted();
  const sequence = useSession((state) => findRow(routingOf(state, journeyId)?.journeys, journeyId)?.flow?.sequence);
  // A component has one badge, but each call to it is a step.
  const lastNumber = sequence === undefined ? steps.length : allSteps(sequenceSteps(sequence).before).length;
  // Numbered steps skip forwarding and include async calls, so their count can differ.
  const isNumbered = useSession(({ design }) => hasStepNumbers(design, catalog));
  const isTail = useUi(stepModeSlice) === "slowest";
  // The cards need the tail even if the pane doesn't list the steps.
  useTail(isTail ? journeyId : null);
  const flow = useSession(({ report }) => findRow(report?.journeys, journeyId)?.flow);
  const totalMs = isTail ? flow && tailSteps(flow)?.meanMs : meanMs;
  const count = formatQuantity(lastNumber, isNumbered ? "call" : "step");
  if (steps.length === 0) return edgeIds.size === 0 ? "No connections yet" : "All calls are async";
  if (areMetricsHidden) return count;
  if (meanMs === null) {
    return (
      <>
        <b data-state="over">{isSaturated ? "Unbounded latency" : "No request succeeds"}</b>, {count}
      </>
    );
  }
  if (totalMs == null) return count;
  // The time comes first, because a narrow bar cuts off the end.
  return (
    <>
      <b>{formatStepDuration(totalMs)}</b> {isTail ? "in the slowest 1%" : "mean latency"}, {count}
    </>
  );
}

function JourneyMenu({ selectedId }: { readonly selectedId: string }) {
  const session = useSessionCommands();
  const design = useDesign();
  const entries: readonly MenuEntry[] = [
    ...[...splitByService(design).journeys.keys()].map((id) => ({
      id: `journey ${id}`,
      label: journeyLabel(design, id),
      checked: id === selectedId,
      onSelect: () => selectJourney(session, id),
    })),
    { kind: "separator", id: "separator" },
    {
      id: "settings",
      label: "Journey settings",
      onSelect: () => showSettings(session, "journeys", journeyIdOf(selectedId)),
    },
  ];
  return <MenuEntries entries={entries} />;
}

function CopyStepsButton() {
  const action = useAction("copy-step-numbers")?.action;
  return useIsReadOnly() ? null : (
    <IconButton label="Copy step numbers" size="small" icon={<ListOrdered size={15} />} onClick={action?.run} />
  );
}
