import { formatAmount } from "#src/analysis/metrics/definitions/metric-definition.ts";
import { downtimeCauses } from "#src/analysis/metrics/downtime-causes.ts";
import { formatDowntime } from "#src/analysis/metrics/text/availability-text.ts";
import { formatJourneyAvailability } from "#src/analysis/metrics/text/format-verdict.ts";
import { selectedOrWorstRow } from "#src/analysis/metrics/worst-journey.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyLabel, nodeNames } from "#src/core/design/names.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import type { OutageReport } from "#src/core/results/outage-report.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { BlockView } from "#src/editor/shared/block-view.tsx";
import { useSelectedRow } from "#src/editor/shared/journeys/selected-row.ts";
import { RiskDisclosure } from "#src/editor/shared/risks/risk-disclosure.tsx";
import { useDesign, useReport, useSession } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import type { Blocks } from "#src/io/report/document.ts";
import { dataTable } from "#src/io/report/tables/data-table.ts";
import { downtimeTables } from "#src/io/report/tables/downtime-tables.ts";
import { JourneyChoice } from "../journey-choice.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneNote } from "../pane-text.tsx";

/** Shows the availability tile's value, and its journey's downtime by cause. */
export function AvailabilitySection() {
  const selectedId = useSelectedRow();
  const design = useDesign();
  const journey = useSession(({ report }) => report && selectedOrWorstRow(report, selectedId, "availability"));
  const availability = useSession(({ report }) =>
    report === null || journey === null || report.isUnsolved === true
      ? "Not computed"
      : formatJourneyAvailability(report.verdict, journey),
  );
  if (journey === null) return null;
  const downtime =
    journey.downtimeMinutesPerYear === 0 ? "no expected downtime" : `down ${formatDowntime(journey)} a year`;
  const summary = `${availability}, ${downtime}`;
  return (
    <PaneSection id="availability" aside={summary}>
      {design.journeys.size > 1 ? <PaneNote>Journey: {isolateRtl(journeyLabel(design, journey.id))}</PaneNote> : null}
      <BlockView blocks={downtimeTable(design, journey)} />
      <RiskDisclosure title="Downtime by journey and cause">
        <AvailabilityDetails journey={journey} />
      </RiskDisclosure>
    </PaneSection>
  );
}

function AvailabilityDetails({ journey }: { readonly journey: JourneyReport }) {
  const design = useDesign();
  const report = useReport();
  if (report === null) return null;
  return (
    <>
      <JourneyChoice design={design} report={report} journey={journey} />
      <BlockView blocks={downtimeTables({ design, report }, journey)} />
    </>
  );
}

function downtimeTable(design: Design, outages: OutageReport): Blocks {
  const causes = downtimeCauses(outages);
  if (causes.every(({ nodeIds }) => nodeIds.length === 0)) return [];
  return dataTable(
    "Yearly downtime by cause",
    causes.map(({ nodeIds, minutesPerYear }) => ({
      Cause: { text: joinWithAnd(nodeNames(design, nodeIds)) || "Others", nodes: nodeIds },
      Downtime: {
        text: formatAmount("minutes", minutesPerYear, 2),
        meter: minutesPerYear / outages.downtimeMinutesPerYear,
      },
    })),
  );
}
