import type { Design } from "#src/core/design/document.ts";
import {
  costHeadline,
  costsByElement,
  describeCostBasis,
  describeMissingCosts,
  formatBudgetStatus,
  overBudget,
} from "#src/core/metrics/cost-text.ts";
import { costMetrics } from "#src/core/metrics/definitions/cost-metrics.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatMoney, formatMultiple } from "#src/core/util/format.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { CostBars, JourneyCostTable, ResourceTable } from "./cost-tables.tsx";
import styles from "../pane.module.css";
import { PriceForm } from "./price-form.tsx";

/** Breaks down the monthly cost at the current load by component, journey, and resource. */
export function CostTab() {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  if (report === null || report.cost.lines.length === 0) {
    return (
      <EmptyState title={report === null ? "No results yet" : "No costs yet"}>
        Add a service, database, or load balancer to see its monthly cost.
      </EmptyState>
    );
  }
  const missing = describeMissingCosts(design, report);
  return (
    <div className={styles["page"]}>
      <Headline design={design} report={report} />
      <section className={styles["section"]}>
        <h3>
          Cost by component
          <span>monthly, at {formatMultiple(report.load)} peak load</span>
        </h3>
        <CostBars design={design} items={costsByElement(design, report)} />
        {missing.length === 0 ? null : <p className={styles["note"]}>Excluded from the total. {missing.join(" ")}</p>}
      </section>
      {report.journeys.length === 0 ? null : (
        <section className={styles["section"]}>
          <h3>
            Cost by journey
            <span>allocated by calls to each component</span>
          </h3>
          <JourneyCostTable design={design} rows={report.journeys} />
        </section>
      )}
      <section className={styles["section"]}>
        <h3>
          Cost by resource
          <span>quantity × price</span>
        </h3>
        <ResourceTable design={design} report={report} />
      </section>
      <PriceForm design={design} report={report} />
    </div>
  );
}

function Headline({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const { monthlyTotal, monthlyByUse, doubledMonthlyTotal } = report.cost;
  const { cell } = createMetricCells(
    costMetrics,
    (_cost: AnalysisReport["cost"], metric) => ({ of: "cost", figure: metric }),
    () => null,
  );
  const budget = formatBudgetStatus(design, report);
  const extraCost = (doubledMonthlyTotal ?? 0) - (monthlyTotal ?? 0);
  return (
    <header className={styles["headline"]} data-warning={(overBudget(report) ?? 0) > 0}>
      <h2>{costHeadline(design, report)}</h2>
      {monthlyTotal === null ? null : (
        <p>
          {budget === null ? null : <>{budget} </>}
          {monthlyByUse === 0 ? (
            "No costs are usage-based. "
          ) : (
            <>
              {cell(report.cost, "monthlyByUse")} of {cell(report.cost, "monthlyTotal")} is usage-based.{" "}
            </>
          )}
          At twice the load, the cost is {cell(report.cost, "doubledMonthlyTotal")}
          {extraCost > 0
            ? ` (${formatMoney(extraCost)} more).`
            : " (unchanged), because current capacity is sufficient."}
        </p>
      )}
      <p>{describeCostBasis(report)}</p>
    </header>
  );
}
