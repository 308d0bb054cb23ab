import { Link2 } from "lucide-react";
import { isLinkedToRequirements, linkedRatePerSecond } from "#src/analysis/compile/journey-rates.ts";
import { updateJourney } from "#src/core/design/commands/journey-commands.ts";
import type { Journey } from "#src/core/design/document.ts";
import { journeyPhrase } from "#src/core/design/names.ts";
import { formatRate } from "#src/core/util/format.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./rate-link.module.css";

/** Shows whether a journey's rate is linked to the requirements, and offers to relink a rate that was set manually. */
export function RateLink({ journey }: { readonly journey: Journey }) {
  const design = useDesign();
  const session = useSessionCommands();
  const linked = linkedRatePerSecond(design, journey);
  if (linked === null || journey.users !== undefined) return null;
  if (isLinkedToRequirements(journey)) return <span className={styles["status"]}>linked to requirements</span>;
  if (journey.ratePerSecond === undefined) return <span className={styles["status"]}>recorded</span>;
  const { ratePerSecond: _, ranges: _ranges, ...withoutRate } = journey;
  return (
    <span className={styles["status"]}>
      set manually{" "}
      <Button
        size="small"
        variant="quiet"
        icon={<Link2 size={13} />}
        aria-label={`Relink ${journeyPhrase(design, journey.id)} to requirements at ${formatRate(linked)}`}
        onClick={() => {
          const label = `Link rate of ${journeyPhrase(design, journey.id)} to requirements`;
          const error = session.run(label, updateJourney, { journey: withoutRate });
          if (error !== null) session.notify("problem", error);
        }}
      >
        Relink at {formatRate(linked)}
      </Button>
    </span>
  );
}
