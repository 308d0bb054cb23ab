import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { sortByPriority } from "#src/core/findings/rank-findings.ts";
import { loadStateOf } from "#src/core/metrics/appearance/node-appearance.ts";
import { costHeadline, formatBudgetStatus } from "#src/core/metrics/cost-text.ts";
import { formatLimitingResource } from "#src/core/metrics/format-limiting-resource.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import { showFindingsOf } from "#src/editor/ui-store/pane-slices.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { HorizontalBars } from "#src/editor/widgets/horizontal-bars.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { JourneysTable } from "../journeys/journeys-table.tsx";
import styles from "../pane.module.css";
import { RiskSummary } from "../risks/risk-summary.tsx";
import { useHighlight } from "../use-highlight.ts";
import { describeAccuracy } from "./describe-accuracy.ts";
import { buildAnalysisHeadline } from "./headline.ts";
import { HeadlineDetail, SetTrafficButton } from "./headline-detail.tsx";

const maxBars = 6;
const maxRisks = 3;

/** Shows the headline, bottlenecks, journey metrics, top risks, and cost. */
export function AllMetrics() {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  const hasProblems = useSession((state) => state.analysisProblems.length > 0);
  const headline = buildAnalysisHeadline(design, report, hasProblems);
  return (
    <div className={styles["page"]}>
      <header className={styles["headline"]} data-warning={headline.isWarning}>
        <h2>{isolateRtl(headline.title)}</h2>
        <HeadlineDetail detail={headline.detail} />
        {headline.needsTraffic === true ? <SetTrafficButton /> : null}
      </header>
      {report === null || report.journeys.length === 0 ? null : <Results design={design} report={report} />}
    </div>
  );
}

function Results({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const session = useSessionCommands();
  const highlight = useHighlight();
  const exactness = describeAccuracy(report);
  const risks = sortByPriority(report.risks);
  return (
    <>
      {report.breakingLoads.length === 0 ? null : (
        <section className={styles["section"]}>
          <h3>Bottlenecks (load at saturation)</h3>
          <HorizontalBars
            label="Load at which each component saturates"
            bars={report.breakingLoads.slice(0, maxBars).map((bottleneck) => {
              const resource = formatLimitingResource(design, bottleneck);
              const name = nodeName(design, bottleneck.node);
              return {
                id: bottleneck.node,
                label: resource === null ? name : `${name}: ${resource}`,
                value: bottleneck.load,
                state: currentLoadState(report, bottleneck.node),
              };
            })}
            format={(load) => formatLimit(load)}
            onSelect={(id) => highlight([id])}
          />
        </section>
      )}
      {report.journeys.length === 0 ? null : (
        <section className={styles["section"]}>
          <h3>Journeys at {formatMultiple(report.load)} peak load</h3>
          <JourneysTable design={design} rows={report.journeys} />
        </section>
      )}
      {risks.length === 0 ? (
        <p className={styles["note"]}>No risks at this load. Increase the load to find weak points.</p>
      ) : (
        <section className={styles["section"]}>
          <h3>
            {formatRiskHeading(risks.length)}
            {risks.length > maxRisks ? (
              <Button
                variant="quiet"
                size="small"
                onClick={() => {
                  showFindingsOf(session, null);
                  session.showPage("risks");
                }}
              >
                Show all
              </Button>
            ) : null}
          </h3>
          <ul className={styles["list"]}>
            {risks.slice(0, maxRisks).map((risk) => (
              <li key={findingKey(risk)}>
                <RiskSummary risk={risk} onClick={() => highlight(risk.nodes, risk.edges)} />
              </li>
            ))}
          </ul>
        </section>
      )}
      <section className={styles["section"]}>
        <h3>
          Cost
          <Button variant="quiet" size="small" onClick={() => session.showPage("cost")}>
            Show all
          </Button>
        </h3>
        <p className={styles["note"]}>
          {costHeadline(design, report)}. {formatBudgetStatus(design, report)}
        </p>
      </section>
      {exactness === "" ? null : <p className={styles["note"]}>{exactness}</p>}
      {report.warnings.map((warning) => (
        <p key={warning} className={styles["note"]}>
          {warning}
        </p>
      ))}
    </>
  );
}

/** Returns the component's state at the current load, so that its bar matches its color on the canvas. */
function currentLoadState(report: AnalysisReport, nodeId: string): "ok" | "near" | "over" {
  const node = report.nodes.find(({ id }) => id === nodeId);
  return node === undefined ? "ok" : loadStateOf(node);
}

function formatRiskHeading(count: number): string {
  if (count === 1) return "1 risk";
  return count <= maxRisks ? `${count} risks` : `Top ${maxRisks} of ${count} risks`;
}
