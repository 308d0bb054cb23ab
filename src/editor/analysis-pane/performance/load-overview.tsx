import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { findJourneysNearestSlo } from "../journeys/worst-slo.ts";
import { LiveSimulationLauncher } from "../live-simulation-launcher.tsx";
import { formatHeadroom } from "../overview/format-headroom.ts";
import { buildAnalysisHeadline } from "../overview/headline.ts";
import { SectionBlock } from "../section-block.tsx";
import { TabFrame } from "../tab-frame.tsx";
import { LatencyBreakdown } from "./latency-breakdown.tsx";
import { LatencyCurve } from "./latency-curve.tsx";
import { TopUtilization } from "./top-utilization.tsx";

export function LoadOverview() {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  const headroom = report === null ? null : formatHeadroom(design, report);
  const { title, isWarning } = headroom ?? buildAnalysisHeadline(design, report);
  return (
    <TabFrame title={title} isWarning={isWarning} detail={headroom === null ? undefined : <p>{headroom.detail}</p>}>
      {report === null || report.journeys.length === 0 ? null : <Results design={design} report={report} />}
    </TabFrame>
  );
}

function Results({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const [journey] = findJourneysNearestSlo(report.journeys, 1);
  return (
    <>
      <SectionBlock title="p99 latency" to="load-curve">
        <LatencyCurve design={design} report={report} />
      </SectionBlock>
      <SectionBlock title="Highest utilization" to="utilization">
        <TopUtilization design={design} report={report} />
      </SectionBlock>
      {journey === undefined ? null : <LatencyBreakdown design={design} journey={journey} />}
      <LiveSimulationLauncher />
    </>
  );
}
