import { Plus } from "lucide-react";
import { catalog } from "#library/catalog.ts";
import { journeyRatePerSecond } from "#src/core/compile/journey-rates.ts";
import { addJourneysFromRequirements } from "#src/core/design/commands/add-required-journeys.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { formatRate } from "#src/core/util/format.ts";
import { findLikelySource } from "#src/editor/shared/likely-traffic-source.ts";
import { RateLink } from "#src/editor/shared/rate-link.tsx";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { PaneNote } from "../pane-text.tsx";
import styles from "./capacity-estimate.module.css";

/** Lists each journey's rate and whether it's linked to the requirements. */
export function RequiredJourneys({ design }: { readonly design: Design }) {
  const session = useSessionCommands();
  const source = findLikelySource(design, catalog);
  if (design.journeys.size === 0) {
    if (source === null) {
      return <PaneNote>To use this traffic, add a client and connect it to a component.</PaneNote>;
    }
    return (
      <div>
        <Button
          size="small"
          icon={<Plus size={14} />}
          onClick={() => session.runOrNotify("Add journeys from requirements", addJourneysFromRequirements, { source })}
        >
          Start this traffic at {nodeName(design, source)}
        </Button>
      </div>
    );
  }
  return (
    <ul className={styles["rows"]} aria-label="Journeys">
      {[...design.journeys.values()].map((journey) => (
        <li key={journey.id} className={styles["journey"]}>
          <span>{journeyName(design, journey.id)}</span>
          <span className={styles["value"]}>
            {journey.users === undefined ? formatRate(journeyRatePerSecond(design, journey)) : `${journey.users} users`}
          </span>
          <RateLink design={design} journey={journey} />
        </li>
      ))}
    </ul>
  );
}
