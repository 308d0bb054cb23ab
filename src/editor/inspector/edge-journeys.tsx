import { formatCallDetails } from "#src/analysis/assumptions/guessed-traffic.ts";
import { applyConnectionEdit, routableUsesOf } from "#src/analysis/editing/journeys/toggle-connection.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import { showSequence } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./inspector.module.css";
import { InspectorSection } from "./inspector-group.tsx";

/** Shows which journeys' routes decide a connection's calls, and offers to add an unused connection to a journey. */
export function EdgeJourneys({ design, edge }: { readonly design: Design; readonly edge: DesignEdge }) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const uses = routableUsesOf(design, edge);
  const isUnused = uses.every(({ calls }) => calls.length === 0) && edge.settings?.["weight"] !== 0;
  const rows = uses.filter(({ isListed }) => isListed || isUnused);
  if (rows.length === 0) return null;
  const rest = rows.length < uses.length ? " Journeys that aren't listed follow the settings below." : "";
  return (
    <InspectorSection title="Journeys">
      <p className={styles["quiet"]} role="status">
        {isUnused
          ? "No journey uses this connection."
          : `To change how a journey uses this connection, edit its sequence.${rest}`}
      </p>
      {rows.map(({ journey: { id: journeyId }, calls }) => {
        const name = journeyName(design, journeyId);
        const isUsed = calls.length > 0;
        const add = () =>
          session.runOrNotify(`Add connection to ${name}`, applyConnectionEdit, {
            action: "add",
            journeyId,
            edgeId: edge.id,
          });
        return (
          <div key={journeyId} className={styles["journeyUse"]}>
            <span>
              <span translate="no">{name}</span>{" "}
              <span className={styles["quiet"]}>
                {calls.map((call) => formatCallDetails(design, call) || "on the route").join("; ") || "no calls"}
              </span>
            </span>
            <Button
              size="small"
              aria-label={isUsed ? `Show sequence of ${name}` : `Add to ${name}`}
              disabled={isReadOnly && !isUsed}
              onClick={isUsed ? () => showSequence(session, journeyId) : add}
            >
              {isUsed ? "Show sequence" : "Add"}
            </Button>
          </div>
        );
      })}
    </InspectorSection>
  );
}
