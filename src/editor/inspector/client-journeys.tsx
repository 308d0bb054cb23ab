import { Plus } from "lucide-react";
import { recordName } from "#src/core/design/names.ts";
import { FirstRateField } from "#src/editor/shared/journeys/first-rate-field.tsx";
import { addJourneyFrom, selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { JourneyRateField } from "#src/editor/shared/journeys/journey-fields.tsx";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./journey-inspector.module.css";

/** Lists the journeys that start at a component, with editable rates and links to their settings. */
export function ClientJourneys({ nodeId }: { readonly nodeId: string }) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const journeys = [...useSession(({ design }) => design.journeys).values()].filter(({ source }) => source === nodeId);
  const open = (id: string | null): void => {
    if (id === null) return;
    selectJourney(session, id);
    showSettings(session, "journeys", id);
  };
  if (journeys.length === 0) {
    return (
      <div className={styles["fields"]}>
        <FirstRateField source={nodeId} />
      </div>
    );
  }
  return (
    <>
      <ul className={styles["journeys"]} aria-label="Journeys">
        {journeys.map((journey) => (
          <li key={journey.id}>
            <button type="button" className={styles["link"]} translate="no" onClick={() => open(journey.id)}>
              {recordName(journey)}
            </button>
            <JourneyRateField journey={journey} />
          </li>
        ))}
      </ul>
      {isReadOnly ? null : (
        <div className={styles["add"]}>
          <Button size="small" icon={<Plus size={14} />} onClick={() => open(addJourneyFrom(session, nodeId))}>
            Add journey
          </Button>
        </div>
      )}
    </>
  );
}
