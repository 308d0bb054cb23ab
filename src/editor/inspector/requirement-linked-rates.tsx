import { Link2, Plus } from "lucide-react";
import { catalog } from "#library/catalog.ts";
import { isLinkedToRequirements, journeyRatePerSecond, linkedRatePerSecond } from "#src/core/compile/journey-rates.ts";
import { addJourneysFromRequirements } from "#src/core/design/commands/add-required-journeys.ts";
import { updateJourney } from "#src/core/design/commands/update-journey.ts";
import type { Design, Journey } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatRate } from "#src/core/util/format.ts";
import { findLikelySource } from "#src/editor/shared/likely-traffic-source.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./estimates-page.module.css";

/** Lists each journey's rate and whether it's linked to the requirements. */
export function RequiredJourneys({ design }: { readonly design: Design }) {
  const session = useSessionCommands();
  const source = findLikelySource(design, catalog);
  if (design.journeys.size === 0) {
    if (source === null) {
      return <p className={styles["missing"]}>To use this traffic, add a client and connect it to a component.</p>;
    }
    return (
      <div>
        <Button
          size="small"
          icon={<Plus size={14} />}
          onClick={() => {
            const error = session.run("Add journeys from requirements", addJourneysFromRequirements, { source });
            if (error !== null) session.notify("problem", error);
          }}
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
          <span>{journey.name ?? journey.id}</span>
          <span className={styles["value"]}>
            {journey.users === undefined ? formatRate(journeyRatePerSecond(design, journey)) : `${journey.users} users`}
          </span>
          <RateLink design={design} journey={journey} />
        </li>
      ))}
    </ul>
  );
}

/** Shows whether a journey's rate is linked to the requirements, and offers to relink a rate that was set manually. */
export function RateLink({ design, journey }: { readonly design: Design; readonly journey: Journey }) {
  const session = useSessionCommands();
  const linked = linkedRatePerSecond(design, journey);
  if (linked === null || journey.users !== undefined) return null;
  if (isLinkedToRequirements(journey)) return <span className={styles["drawn"]}>linked to requirements</span>;
  if (journey.ratePerSecond === undefined) return <span className={styles["drawn"]}>recorded</span>;
  const { ratePerSecond: _, ranges: _ranges, ...withoutRate } = journey;
  return (
    <span className={styles["drawn"]}>
      set manually{" "}
      <Button
        size="small"
        variant="quiet"
        icon={<Link2 size={13} />}
        aria-label={`Relink ${journey.name ?? journey.id} to requirements at ${formatRate(linked)}`}
        onClick={() => {
          const label = `Link rate of ${journey.name ?? journey.id} to requirements`;
          const error = session.run(label, updateJourney, { journey: withoutRate });
          if (error !== null) session.notify("problem", error);
        }}
      >
        Relink at {formatRate(linked)}
      </Button>
    </span>
  );
}
