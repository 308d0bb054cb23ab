import { Plus } from "lucide-react";
import type { ReactElement } from "react";
import { type ClientTotal, totalPerSecondOf, totalsOf } from "#src/core/design/commands/client-totals.ts";
import { setRate } from "#src/core/design/commands/journey-commands.ts";
import { journeyLabel, nodeName } from "#src/core/design/names.ts";
import { journeysFrom } from "#src/core/design/queries.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { FirstRateField } from "#src/editor/shared/journeys/first-rate-field.tsx";
import { addJourneyFrom, selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { JourneyRateField } from "#src/editor/shared/journeys/journey-fields.tsx";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useDesign, useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { CompactNumberField } from "#src/editor/widgets/fields/compact-number-field.tsx";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import styles from "./journey-inspector.module.css";

/** Lists the journeys that start at a component, with editable rates and links to their settings. */
export function ClientJourneys({ nodeId }: { readonly nodeId: string }) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const design = useDesign();
  const journeys = journeysFrom(design, nodeId);
  const totals = totalsOf(design, nodeId).filter(isDivided);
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
      {totals.map((total) => (
        <TotalField key={total.holder.id} total={total} />
      ))}
      <ul className={styles["journeys"]} aria-label="Journeys">
        {journeys.map((journey) => (
          <li key={journey.id}>
            <button type="button" className={styles["link"]} translate="no" onClick={() => open(journey.id)}>
              {journeyLabel(design, journey.id)}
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

/** If one journey has all of a total, its own field sets it. */
function isDivided({ holder, unnamed, named }: ClientTotal): boolean {
  return unnamed.length + named.length > 1 || holder.serviceRates !== undefined;
}

const totalLabels = { all: "Request rate", read: "Read rate", write: "Write rate" } as const;

function TotalField({ total }: { readonly total: ClientTotal }): ReactElement {
  const session = useSessionCommands();
  const { source } = total.holder;
  const client = nodeName(useDesign(), source);
  const label = totalLabels[total.operation ?? "all"];

  function commit(ratePerSecond: number): string | null {
    const args = { source, ratePerSecond, ...definedFields({ operation: total.operation }) };
    return session.run(`Set ${label.toLowerCase()} of ${client}`, setRate, args);
  }

  return (
    <div className={styles["total"]}>
      <span>{label}</span>
      <FieldScope value={`total ${source}`}>
        <CompactNumberField
          label={`${label} of ${client}`}
          unit="req/s"
          min={0}
          value={roundToDigits(totalPerSecondOf(total), 9)}
          disabled={useIsReadOnly()}
          onCommit={commit}
        />
      </FieldScope>
    </div>
  );
}
