import {
  costsByElement,
  costsByResource,
  formatCombinedProduct,
  priceExceptionsOf,
} from "#src/analysis/metrics/cost-text.ts";
import {
  costLineTitle,
  costOwnerName,
  formatCostLine,
  journeyCostMetrics,
  priceAssumptions,
} from "#src/analysis/metrics/definitions/cost-metrics.ts";
import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import type { CostReport } from "#src/core/results/cost-report.ts";
import { rowsOf } from "#src/core/results/journey-rows.ts";
import { descending, idsOf } from "#src/core/util/collections.ts";
import { capitalize, formatPercent, NO_VALUE } from "#src/core/util/format.ts";
import { familyName } from "#src/core/util/group-similar-rows.ts";
import { costRowRounding, formatExactMoney } from "#src/core/util/precision.ts";
import { type Blocks, caption } from "../document.ts";
import { groupIdenticalNodes } from "../group-identical-nodes.ts";
import type { ReportContext } from "../report-context.ts";
import { dataTable, metricCells, type TableRow } from "./data-table.ts";

type Context = Pick<ReportContext, "design" | "report">;

type CostColumns = (cost: number, metric?: MetricReference) => TableRow;

/** Returns a function that formats a row's cost and its percentage of the total. `metric` explains the cost. */
export function costColumnsOf(
  { monthlyTotal, digits }: CostReport,
  rows: readonly { readonly monthlyCost: number | null }[],
): CostColumns {
  const costs = rows.map(({ monthlyCost }) => monthlyCost ?? 0);
  const round = costRowRounding(costs, digits);
  return (cost, metric) => {
    const fraction = monthlyTotal ? cost / monthlyTotal : 0;
    return {
      "Monthly cost": { text: formatExactMoney(round(cost)), value: cost, metric, metricTitle: "monthly cost" },
      "Percent of total": {
        text: fraction > 0 && fraction < 0.01 ? "<1%" : formatPercent(Math.round(100 * fraction) / 100),
        meter: fraction,
      },
    };
  };
}

/** Lists components and connections with the arithmetic of each billed item. Identical components share a row. */
export function componentCostTable({ design, report }: Context, { isItemized = true } = {}): Blocks {
  const priceException = priceExceptionsOf(report.cost);
  const elements = costsByElement(design, report).map(({ lines, ...element }) => ({
    ...element,
    note: isItemized
      ? lines
          .filter(({ monthlyCost }) => monthlyCost)
          .map(
            (line) => `${costLineTitle(line)}${line.id === element.id ? "" : " for replicas"}: ${formatCostLine(line)}`,
          )
          .join(";\n")
      : capitalize(priceException(lines)),
    family: familyName(element.name),
  }));
  const costColumns = costColumnsOf(report.cost, elements);
  return dataTable(
    "Components by monthly cost, highest first",
    groupIdenticalNodes(elements).map(({ name, all, row: { of, id, note, monthlyCost } }) => ({
      Component: {
        text: all.length === 1 ? name : `${name} (each)`,
        note,
        [of === "node" ? "nodes" : "edges"]: idsOf(all),
      },
      ...costColumns(monthlyCost, {
        of: of === "node" ? "component-cost" : "edge-cost",
        id,
        figure: "monthlyCost",
      }),
    })),
  );
}

export function journeyCostTable({ design, report }: Context): Blocks {
  const { idleMonthlyCost = 0 } = report.cost;
  const journeys = rowsOf(report.journeys);
  const costColumns = costColumnsOf(report.cost, [...journeys, { monthlyCost: idleMonthlyCost }]);
  const rows = journeys.toSorted(descending(({ monthlyCost }) => monthlyCost ?? 0)).map((journey) => {
    const { cell } = metricCells(journeyCostMetrics, journey, { of: "journey-cost", id: journey.id });
    return {
      Journey: journeyLabel(design, journey.id),
      "Per 1M requests": cell("costPerMillionRequests"),
      ...costColumns(journey.monthlyCost ?? 0, cell("monthlyCost").metric),
    };
  });
  const idleRow = {
    Journey: "Components with no traffic",
    "Per 1M requests": NO_VALUE,
    ...costColumns(idleMonthlyCost),
  };
  return [
    ...dataTable("Journeys by monthly cost, highest first", idleMonthlyCost > 0 ? [...rows, idleRow] : rows),
    ...caption("Each component's cost is divided among the journeys that call it."),
  ];
}

export function resourceCostTable({ design, report }: Context): Blocks {
  const resources = costsByResource(report);
  const costColumns = costColumnsOf(report.cost, resources);
  return dataTable(
    "Resources by monthly cost, highest first",
    resources.map(({ title, lines, monthlyCost }) => ({
      Resource: {
        text: title,
        note: formatCombinedProduct(lines) ?? lines.map((line) => costOwnerName(design, line)).join(", "),
      },
      ...costColumns(monthlyCost),
    })),
  );
}

export function priceSourceTable({ design, report }: Context): Blocks {
  return dataTable(
    "Sources of the prices",
    priceAssumptions(design, report.cost.lines).map(({ setting, value, source }) => ({
      Resource: { text: setting, note: capitalize(source.replace(/^default[:,] /, "")) },
      "Unit price": value,
    })),
  );
}
