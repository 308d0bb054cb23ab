import { useState } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { selectedOrWorstRow } from "#src/analysis/metrics/worst-journey.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import { AddTrafficButton } from "#src/editor/shared/journeys/add-traffic-button.tsx";
import { useSelectedRow } from "#src/editor/shared/journeys/selected-row.ts";
import { showCapacityPlan } from "#src/editor/ui-store/open-question.ts";
import { useDesign, useReport, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { JourneyChoice } from "../journey-choice.tsx";
import { PaneSection, TabBody } from "../pane-section.tsx";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import { LatencyPercentiles } from "./latency-percentiles.tsx";
import { LimitsSection } from "./limits-section.tsx";
import { LoadCurveSection } from "./load-curve-section.tsx";
import { PeakBacklogSection } from "./peak-backlog-section.tsx";
import { UtilizationSection } from "./utilization-section.tsx";

export function PerformanceTab() {
  const session = useSessionCommands();
  const design = useDesign();
  const report = useReport();
  const hasProblems = useSession((state) => state.analysisProblems.length > 0);
  const selectedId = useSelectedRow();
  // The tab opens on the row of the latency tile, and stays on it if an edit makes another one worse.
  const [shownId, setShownId] = useState<string | null>(null);
  const row = report && selectedOrWorstRow(report, selectedId ?? shownId, "latency");
  if (row !== null && row.id !== shownId) setShownId(row.id);
  if (!hasTraffic(design)) {
    return (
      <EmptyState title="No traffic yet" actions={<AddTrafficButton />}>
        Set a request rate to see latency and utilization.
      </EmptyState>
    );
  }
  if (report === null || row === null) {
    return (
      <TabBody>
        <PaneNote>{hasProblems ? "Fix the errors above to see the results." : "Analyzing the design."}</PaneNote>
      </TabBody>
    );
  }
  const view = { design, report, journey: row };
  const { p50, p99 } = row.latencyMs;
  const method = row.exactness.kind === "simulated" ? ", simulated" : "";
  const summary =
    p99 === null ? "" : `p50 ${formatLatency(p50, row.targets)}, p99 ${formatLatency(p99, row.targets)}${method}`;
  return (
    <TabBody>
      <LimitsSection {...view} />
      <JourneyChoice {...view} />
      <LoadCurveSection {...view} />
      <PeakBacklogSection design={design} report={report} />
      <UtilizationSection
        design={design}
        report={report}
        aside={<PaneLink onClick={() => showCapacityPlan(session)}>Plan capacity</PaneLink>}
      />
      <PaneSection id="percentiles" aside={summary} isCollapsible>
        <LatencyPercentiles {...view} />
      </PaneSection>
    </TabBody>
  );
}
