import { priceOf } from "#src/core/compile/results/cost/cost-items.ts";
import { resources } from "#src/core/component-api/prices/resources.ts";
import { journeyName } from "#src/core/design/names.ts";
import {
  costHeadline,
  costsByElement,
  costsByResource,
  describeCostBasis,
  describeMissingCosts,
  formatBudgetStatus,
} from "#src/core/metrics/cost-text.ts";
import { costOwnerName, journeyCostMetrics } from "#src/core/metrics/definitions/cost-metrics.ts";
import { buildMetricTable } from "#src/core/metrics/definitions/metric-definition.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { sumBy, unique } from "#src/core/util/collections.ts";
import { formatMoney, formatNumber, formatPercent, inSentence } from "#src/core/util/format.ts";
import { type Blocks, heading, list, table, text } from "../document.ts";
import { groupIdenticalNodes } from "../group-identical-nodes.ts";
import type { ReportContext } from "../report-context.ts";

/** The cost table lists the most expensive components until they cover this fraction of the total. */
const listedCostFraction = 0.9;

/**
 * Sums the cost of identical components, most expensive first. Names a resource if it accounts for more than half of
 * the cost.
 */
export function costGroups({ design, report }: Pick<ReportContext, "design" | "report">) {
  const rows = costsByElement(design, report).map(({ id, name, monthlyCost, lines }) => {
    const resource =
      costsByResource({ cost: { lines } }).find((each) => each.monthlyCost > monthlyCost / 2)?.resource ?? null;
    const mainResource = resource === null ? "" : inSentence(resources[resource].title);
    return { id, name, kind: design.nodes.get(id)?.kind, monthlyCost, mostly: mainResource };
  });
  return groupIdenticalNodes(rows)
    .map(({ name, count, row: { monthlyCost, mostly: mainResource } }) => ({
      name,
      cost: count * monthlyCost,
      mostly: mainResource,
    }))
    .toSorted((one, other) => other.cost - one.cost);
}

/** Shows the monthly total, the components that account for 90% of it, and the cost per journey. */
export function costSection({ design, report }: ReportContext): Blocks {
  const { monthlyTotal, doubledMonthlyTotal } = report.cost;
  const budget = formatBudgetStatus(design, report);
  if (monthlyTotal === null || monthlyTotal === 0)
    return [heading(2, "Cost"), ...text(`${costHeadline(design, report)}.${budget === null ? "" : ` ${budget}`}`)];
  const groups = costGroups({ design, report });
  let sum = 0;
  const largest = groups.filter(({ cost }) => {
    const isNeeded = sum < listedCostFraction * monthlyTotal;
    sum += cost;
    return isNeeded;
  });
  const shown = largest.length + 1 === groups.length ? groups : largest;
  const missing = describeMissingCosts(design, report);
  const doubled =
    doubledMonthlyTotal === monthlyTotal
      ? "Doubling the load costs nothing extra, because the instances have enough headroom."
      : `Doubling the load costs ${formatMoney(doubledMonthlyTotal)}/month, including the extra instances.`;
  const rest = monthlyTotal - sumBy(shown, ({ cost }) => cost);
  const row = (name: string, cost: number, mainResource = "") => [
    name,
    formatMoney(cost),
    formatPercent(cost / monthlyTotal, { digits: 2 }),
    mainResource,
  ];
  return [
    heading(2, "Cost"),
    ...text(
      `The total is ${formatMoney(monthlyTotal)}/month${budget === null ? "" : `. ${budget.replace(/\.$/, "")}`}. ${doubled} ${describeCostBasis(report)}`,
    ),
    ...table(
      ["Component", "Monthly cost", "Percent of total", "Main cost driver"],
      [
        ...shown.map(({ name, cost, mostly: mainResource }) => row(name, cost, mainResource)),
        ...(shown.length === groups.length ? [] : [row(`${groups.length - shown.length} others`, rest)]),
      ],
    ),
    ...table(
      ...buildMetricTable<JourneyReport>(
        report.journeys,
        [["Journey", ({ id }) => journeyName(design, id)]],
        [journeyCostMetrics.monthlyCost, journeyCostMetrics.costPerMillionRequests],
      ),
    ),
    ...(missing.length === 0 ? [] : [...text("Excluded from the total:"), ...list(missing)]),
  ];
}

/** Lists each component's billed resources and the unit prices that the design uses. */
export function priceAppendix({ design, report }: ReportContext): Blocks {
  const lines = groupIdenticalNodes(
    costsByElement(design, report).flatMap(({ of, lines: billedLines }) =>
      billedLines.flatMap(({ id, resource, quantity, price, monthlyCost }) =>
        monthlyCost === 0
          ? []
          : [
              {
                id,
                name: costOwnerName(design, { id, of }),
                kind: design.nodes.get(id)?.kind,
                resource,
                quantity,
                price,
                monthlyCost,
              },
            ],
      ),
    ),
  );
  const used = unique(report.cost.lines.flatMap(({ resource }) => resource ?? []));
  return [
    ...table(
      ["Component", "Resource", "Monthly quantity", "Unit price", "Monthly cost"],
      lines.map(({ name, count, row: { resource, quantity, price, monthlyCost } }) => [
        count === 1 ? name : `${name} (each)`,
        resource === null ? "set in this design" : resources[resource].title,
        resource === null ? "–" : `${formatNumber(quantity)} × ${resources[resource].unit}`,
        formatMoney(price),
        formatMoney(monthlyCost),
      ]),
    ),
    ...table(
      ["Resource", "Unit price", "Unit", "Date", "Region", "Source"],
      used.map((resource) => {
        const { value, date, region, source } = priceOf(design.prices, resource);
        const { title, unit } = resources[resource];
        return [title, formatMoney(value), unit, date === "" ? "–" : date, region, source];
      }),
    ),
  ];
}
