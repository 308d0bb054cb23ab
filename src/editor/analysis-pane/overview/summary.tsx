import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { topFindings } from "#src/core/findings/rank-findings.ts";
import { loadStateOf } from "#src/core/metrics/appearance/node-appearance.ts";
import { formatBudgetStatus, formatCostExclusions } from "#src/core/metrics/cost-text.ts";
import { formatLimitingResource } from "#src/core/metrics/format-limiting-resource.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatMoney, formatMultiple } from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import { useComputing } from "#src/editor/shared/use-computing.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { HorizontalBars } from "#src/editor/widgets/horizontal-bars.tsx";
import { JourneysTable } from "../journeys/journeys-table.tsx";
import { findJourneysNearestSlo } from "../journeys/worst-slo.ts";
import pane from "../pane.module.css";
import { FindingLink } from "../risks/finding-link.tsx";
import findings from "../risks/findings.module.css";
import { useExpandedFinding } from "../risks/use-expanded-finding.ts";
import { SectionBlock } from "../section-block.tsx";
import { TabFrame } from "../tab-frame.tsx";
import styles from "../tabs.module.css";
import { useHighlight } from "../use-highlight.ts";
import { hasVerdict } from "./has-verdict.ts";
import { buildAnalysisHeadline } from "./headline.ts";
import { HeadlineDetail, SetTrafficButton } from "./headline-detail.tsx";
import { PreliminarySummary } from "./preliminary-summary.tsx";

const maxBottlenecks = 3;
const maxFindings = 2;
const maxJourneys = 4;

export function Summary() {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  const hasProblems = useSession((state) => state.analysisProblems.length > 0);
  const hasOnlyUtilization = useSession(
    (state) => state.report === null && [...state.nodeMetrics.values()].some((node) => node.offeredUtilization > 0),
  );
  const isComputing = useComputing();
  if (hasOnlyUtilization && isComputing) return <PreliminarySummary />;
  const headline = buildAnalysisHeadline(design, report, hasProblems);
  return (
    <TabFrame
      title={headline.title}
      isWarning={headline.isWarning}
      detail={
        <HeadlineDetail detail={headline.detail}>
          {report !== null && hasVerdict(report) ? <AssumptionsLink /> : null}
        </HeadlineDetail>
      }
    >
      {headline.needsTraffic === true ? <SetTrafficButton /> : null}
      {report === null || report.journeys.length === 0 ? null : <Results design={design} report={report} />}
    </TabFrame>
  );
}

function AssumptionsLink() {
  const session = useSessionCommands();
  return (
    <>
      {" "}
      <button type="button" className={pane["inline"]} onClick={() => session.showPage("assumptions")}>
        View assumptions
      </button>
    </>
  );
}

function Results({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const highlight = useHighlight();
  return (
    <>
      <SectionBlock title="Bottlenecks (load at saturation)" to="performance">
        {report.breakingLoads.length === 0 ? (
          <p className={styles["quiet"]}>No component on a request path has a capacity limit.</p>
        ) : (
          <HorizontalBars
            label="Load at which each component saturates"
            isPlain
            bars={report.breakingLoads.slice(0, maxBottlenecks).map((bottleneck) => {
              const resource = formatLimitingResource(design, bottleneck);
              const name = nodeName(design, bottleneck.node);
              const node = report.nodes.find(({ id }) => id === bottleneck.node);
              return {
                id: bottleneck.node,
                label: resource === null ? name : `${name}: ${resource}`,
                value: bottleneck.load,
                state: node === undefined ? "ok" : loadStateOf(node),
              };
            })}
            format={(load) => formatLimit(load)}
            onSelect={(id) => highlight([id])}
          />
        )}
      </SectionBlock>
      <SectionBlock
        title={`p99 latency${report.load === 1 ? "" : ` at ${formatMultiple(report.load)} peak load`}`}
        to="overview"
      >
        <JourneysTable design={design} rows={findJourneysNearestSlo(report.journeys, maxJourneys)} isCompact />
        {report.journeys.length > maxJourneys ? (
          <p className={styles["quiet"]}>
            Showing the {maxJourneys} of {report.journeys.length} journeys closest to their SLOs.
          </p>
        ) : null}
      </SectionBlock>
      <TopRisks report={report} />
      <SectionBlock title="Cost" to="cost">
        <CostSummary design={design} report={report} />
      </SectionBlock>
    </>
  );
}

function TopRisks({ report }: { readonly report: AnalysisReport }) {
  const session = useSessionCommands();
  const { open } = useExpandedFinding();
  const risks = topFindings(report.risks).slice(0, maxFindings);
  return (
    <SectionBlock title="Top risks" to="risks">
      {risks.length === 0 ? (
        <p className={styles["quiet"]}>No significant risks at this load.</p>
      ) : (
        <ul className={findings["lines"]}>
          {risks.map((risk) => (
            <li key={findingKey(risk)}>
              <FindingLink
                risk={risk}
                onClick={() => {
                  open(risk);
                  session.showPage("risks");
                }}
              />
            </li>
          ))}
        </ul>
      )}
    </SectionBlock>
  );
}

function CostSummary({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const { monthlyTotal, doubledMonthlyTotal } = report.cost;
  if (monthlyTotal === null) return <p className={styles["quiet"]}>No component has a price yet.</p>;
  return (
    <p className={styles["quiet"]}>
      <b>{formatMoney(monthlyTotal)}/month</b>
      {doubledMonthlyTotal === null ? "." : `, or ${formatMoney(doubledMonthlyTotal)} at 2× traffic.`}{" "}
      {formatCostExclusions(design, report)} {formatBudgetStatus(design, report)}
    </p>
  );
}
