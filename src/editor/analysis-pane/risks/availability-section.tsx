import { journeyName, nodeNames } from "#src/core/design/names.ts";
import { downtimeCauses } from "#src/core/metrics/downtime-causes.ts";
import { failsWithoutOutage, formatDowntime } from "#src/core/metrics/text/availability-text.ts";
import { formatJourneyAvailability } from "#src/core/metrics/text/format-verdict.ts";
import { selectedOrWorstJourney } from "#src/core/metrics/worst-journey.ts";
import type { OutageReport } from "#src/core/results/outage-report.ts";
import { formatAvailability, formatDurationMs } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { RiskDisclosure } from "#src/editor/shared/risks/risk-disclosure.tsx";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneNote } from "../pane-text.tsx";
import { AvailabilityDetails } from "./availability-details.tsx";
import styles from "./risks-tab.module.css";

const formatMinutes = (minutes: number): string => formatDurationMs(minutes * 60_000, { digits: 2 });

/** Shows the availability tile's value, and its journey's downtime by cause. */
export function AvailabilitySection() {
  const selectedId = useUi(selectedJourneySlice);
  const design = useSession((state) => state.design);
  const journey = useSession(({ report }) => report && selectedOrWorstJourney(report, selectedId, "availability"));
  const availability = useSession(({ report }) =>
    report === null || journey === null || report.isUnsolved === true
      ? "Not computed"
      : formatJourneyAvailability(report.verdict, journey),
  );
  if (journey === null) return null;
  const downtime =
    journey.downtimeMinutesPerYear === 0 ? "no expected downtime" : `down ${formatDowntime(journey)} a year`;
  const hasErrors = failsWithoutOutage(journey);
  const summary = hasErrors ? `${availability} at this load` : `${availability}, ${downtime}`;
  return (
    <PaneSection id="availability" aside={summary}>
      {design.journeys.size > 1 ? <PaneNote>Journey: {isolateRtl(journeyName(design, journey.id))}</PaneNote> : null}
      {hasErrors ? (
        <PaneNote>
          Outages only: {formatAvailability(journey.availability)}, {downtime}.
        </PaneNote>
      ) : null}
      <DowntimeBar outages={journey} />
      <RiskDisclosure title="Downtime by journey and cause">
        <AvailabilityDetails journey={journey} />
      </RiskDisclosure>
    </PaneSection>
  );
}

function DowntimeBar({ outages }: { readonly outages: OutageReport }) {
  const nodes = useSession(({ design }) => design.nodes);
  const causes = downtimeCauses(outages).map(({ nodeIds, minutesPerYear }, index) => ({
    name: nodeIds.length === 0 ? "Others" : joinWithAnd(nodeNames({ nodes }, nodeIds)),
    rank: nodeIds.length === 0 ? "others" : String(index + 1),
    minutesPerYear,
  }));
  if (causes.every(({ rank }) => rank === "others")) return null;
  return (
    <div className={styles["downtime"]}>
      <div aria-hidden="true">
        {causes.map(({ rank, minutesPerYear }) => (
          <i
            key={rank}
            data-rank={rank}
            style={{ flexGrow: (100 * minutesPerYear) / outages.downtimeMinutesPerYear }}
          />
        ))}
      </div>
      <ul aria-label="Yearly downtime by cause">
        {causes.map(({ name, rank, minutesPerYear }) => (
          <li key={rank} className={styles["cause"]}>
            <i data-rank={rank} />
            <span title={name}>{isolateRtl(name)}</span> <b>{formatMinutes(minutesPerYear)}</b>
          </li>
        ))}
      </ul>
    </div>
  );
}
