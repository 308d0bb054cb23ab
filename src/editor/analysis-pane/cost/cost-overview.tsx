import {
  costsByElement,
  describeCostBasis,
  formatBudgetStatus,
  formatCostExclusions,
  overBudget,
} from "#src/core/metrics/cost-text.ts";
import { costMetrics } from "#src/core/metrics/definitions/cost-metrics.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatMoney } from "#src/core/util/format.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { SectionBlock } from "../section-block.tsx";
import { TabFrame } from "../tab-frame.tsx";
import styles from "../tabs.module.css";
import { CostBars } from "./cost-tables.tsx";

const maxItems = 3;

export function CostOverview() {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  const total = report?.cost.monthlyTotal ?? null;
  if (report === null || total === null) {
    return (
      <TabFrame
        title={report === null ? "No results yet" : "No component has a price yet"}
        detail={<p>Add a service, database, or load balancer to see its monthly cost.</p>}
      >
        null
      </TabFrame>
    );
  }
  const { cell } = createMetricCells(
    costMetrics,
    (_cost: AnalysisReport["cost"], metric) => ({ of: "cost", figure: metric }),
    () => null,
  );
  const { doubledMonthlyTotal, monthlyByUse } = report.cost;
  const items = costsByElement(design, report);
  return (
    <TabFrame
      title={`${formatMoney(total)}/month`}
      isWarning={(overBudget(report) ?? 0) > 0}
      detail={
        <p>
          {doubledMonthlyTotal === null ? null : (
            <>At 2× traffic: {cell(report.cost, "doubledMonthlyTotal", undefined, true)}/month. </>
          )}
          {formatCostExclusions(design, report)} {formatBudgetStatus(design, report)}
        </p>
      }
    >
      <SectionBlock title={items.length > maxItems ? "Top 3 costs" : "Cost breakdown"} to="cost">
        <CostBars design={design} items={items} count={maxItems} />
      </SectionBlock>
      <p className={styles["quiet"]}>
        {monthlyByUse === 0 ? (
          "No costs are usage-based"
        ) : (
          <>{cell(report.cost, "monthlyByUse")} of the total is usage-based</>
        )}
        . {describeCostBasis(report)}
      </p>
    </TabFrame>
  );
}
