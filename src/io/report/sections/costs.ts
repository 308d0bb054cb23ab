import { describeAssumedMachines } from "#src/analysis/metrics/assumed-machines.ts";
import {
  costHeadline,
  costsByElement,
  costsByResource,
  describeCostBasis,
  describeMissingCosts,
  formatBudgetStatus,
  formatCombinedProduct,
  formatCostExclusions,
  priceExceptionsOf,
} from "#src/analysis/metrics/cost-text.ts";
import { formatCostProduct } from "#src/analysis/metrics/definitions/cost-metrics.ts";
import { doubledCostTile } from "#src/analysis/metrics/metric-tile.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { descending, sumBy } from "#src/core/util/collections.ts";
import { formatMoney, inSentence } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { type Blocks, type Cell, caption, heading, sizedTable, text, titledList } from "../document.ts";
import { groupIdenticalNodes } from "../group-identical-nodes.ts";
import { fontSizes } from "../page-layout.ts";
import type { ReportContext, RowLimit } from "../report-context.ts";
import { costColumnsOf, journeyCostTable } from "../tables/cost-tables.ts";

const formatCost = (cost: number): string => formatMoney(cost >= 1 ? Math.round(cost) : cost);

/**
 * Sums the cost of identical components, most expensive first. Names a resource if it accounts for more than half of
 * the cost.
 */
function costGroups({ design, report }: Pick<ReportContext, "design" | "report">) {
  const priceException = priceExceptionsOf(report.cost);
  const rows = costsByElement(design, report).map(({ id, name, monthlyCost, lines }) => {
    const mostly = costsByResource({ cost: { lines } }).find(
      (each) => each.resource !== null && each.monthlyCost > monthlyCost / 2,
    );
    const product = mostly && (formatCombinedProduct(mostly.lines) ?? mostly.lines.map(formatCostProduct).join(" + "));
    const exception = priceException(lines);
    const driver = mostly ? `${inSentence(mostly.title)}: ${product}${exception && ` (${exception})`}` : "";
    return { id, name, kind: design.nodes.get(id)?.kind, monthlyCost, driver };
  });
  return groupIdenticalNodes(rows)
    .map(({ name, count, row }) => ({ name, count, cost: count * row.monthlyCost, driver: row.driver }))
    .toSorted(descending(({ cost }) => cost));
}

/** Names the most expensive components that have no row, until a quarter of the total or less is left. */
function describeLargest(groups: ReturnType<typeof costGroups>, total: number): string {
  const ranked = groups.toSorted(descending(({ cost, count }) => cost / count));
  return ranked
    .slice(0, 8)
    .filter((_, index) => sumBy(ranked.slice(index), ({ cost }) => cost) > total / 4)
    .map(({ name, cost, count }) => {
      const label = truncateToWidth(name, { size: fontSizes.table }, 170);
      return `${label}\u00a0${formatCost(cost / count)}${count > 1 ? " each" : ""}`;
    })
    .join(" · ");
}

/** Breaks the monthly total down by component. One row sums the least expensive ones. */
export function costSection({ design, report }: ReportContext, limit: RowLimit): Blocks {
  const { monthlyTotal } = report.cost;
  const budget = formatBudgetStatus(design, report) ?? "";
  if (monthlyTotal === null || monthlyTotal === 0)
    return [heading(2, "Cost"), ...text(`${costHeadline(design, report)}. ${budget}`.trimEnd())];
  const groups = costGroups({ design, report });
  const shown = groups.length === limit(6) + 1 ? groups : groups.slice(0, limit(6));
  const rest = groups.slice(shown.length);
  const restCost = sumBy(rest, ({ cost }) => cost);
  const rowCosts = [...shown.map(({ cost }) => ({ monthlyCost: cost })), { monthlyCost: restCost }];
  const costColumns = costColumnsOf(report.cost, rowCosts);
  const row = (name: string, cost: number, mainResource = ""): readonly Cell[] => [
    name,
    ...Object.values(costColumns(cost)),
    mainResource,
  ];
  return [
    heading(2, "Cost"),
    ...sizedTable(
      [
        ["Component", 135],
        ["Monthly cost", 80, "number"],
        ["Percent of total", 85, "number"],
        ["Main cost driver", 210],
      ],
      [
        ...shown.map(({ name, count, cost, driver }) =>
          row(count === 1 ? name : `${name} (${formatCost(cost / count)} each)`, cost, driver),
        ),
        ...(rest.length === 0
          ? []
          : [
              row(
                formatQuantity(
                  sumBy(rest, ({ count }) => count),
                  "other",
                ),
                restCost,
                describeLargest(rest, monthlyTotal),
              ),
            ]),
        ["Total", formatMoney(report.cost.monthlyTotal, report.cost)].map((content) => ({
          text: content,
          isStrong: true,
        })),
      ],
    ),
    ...caption(
      budget,
      formatCostExclusions(design, report),
      ...(report.cost.notes ?? []),
      ...describeAssumedMachines(design, report),
      describeCostBasis(report),
    ),
  ];
}

/** Shows the cost of each journey and of twice the load, and what the total excludes. */
export function journeyCostSection({ design, report }: ReportContext): Blocks {
  const { monthlyTotal } = report.cost;
  if (monthlyTotal === null || monthlyTotal === 0) return [];
  return [
    heading(2, "Cost by journey"),
    ...text(doubledCostTile(design, report).description ?? ""),
    ...journeyCostTable({ design, report }),
    ...titledList("Excluded from the total", describeMissingCosts(design, report)),
  ];
}
