import type { ReactElement, ReactNode } from "react";
import { journeyLabel, nodeName, nodeNames } from "#src/core/design/names.ts";
import { unique } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { startTracing } from "#src/editor/shared/journeys/trace-state.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import type { PathState } from "#src/features/interview/model/evaluation/confirmations.ts";
import { HandledByField } from "./handled-by-field.tsx";
import styles from "./route-list.module.css";

/** Lists each journey with its route. Opening one highlights it on the canvas for editing. */
export function RouteList({ paths }: { readonly paths: readonly PathState[] }): ReactElement {
  const session = useSessionCommands();
  const design = useDesign();
  const selectedId = useUi(selectedJourneySlice);
  return (
    <ul className={styles["routes"]} aria-label="Routes" aria-live="off">
      {paths.map((state) => {
        const { journey } = state;
        const isOpen = journey === selectedId;
        return (
          <li key={journey}>
            <button
              type="button"
              aria-expanded={isOpen}
              onClick={() => selectJourney(session, isOpen ? null : journey)}
            >
              <b translate="no">{journeyLabel(design, journey)}</b> <RouteText {...state} />
            </button>
            {isOpen && (
              <div>
                <HandledByField journeyId={journey} />
                <Button size="small" onClick={() => startTracing(session, journey)}>
                  Trace this route
                </Button>
              </div>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** Names a route's components in call order, sync before async. */
function RouteText({ journey, path }: PathState): ReactNode {
  const design = useDesign();
  const { source, operation = "read" } = design.journeys.get(journey) ?? {};
  if (source === undefined) return "This journey was deleted. Undo the deletion to restore it.";
  if (path === null) return `No route yet. Draw it from ${nodeName(design, source)}.`;
  const ids = unique([...path.stepByNode.keys(), ...path.nodeIds]).filter((id) => id !== source);
  return `${capitalize(operation)}: ${nodeNames(design, ids).join(", ")}`;
}
