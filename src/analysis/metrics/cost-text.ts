import { priceLists } from "#src/core/component-api/prices/price-lists.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import type { Prices } from "#src/core/design/prices.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { budgetOf } from "#src/core/design/slo-targets.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { CostLine, CostReport } from "#src/core/results/cost-report.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { descending, groupBy, idsOf, sumBy, unique } from "#src/core/util/collections.ts";
import { capitalize, formatMoney, formatNumber, formatPercent } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { estimateDigits, formatExactMoney, roundedExcess } from "#src/core/util/precision.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { formatAssumedMachines } from "./assumed-machines.ts";
import { costLineTitle, costOwnerName, formatCostProduct, priceOwnerName } from "./definitions/cost-metrics.ts";

interface PlannedCost {
  readonly monthlyCost: number | null;
  readonly costDigits?: number | undefined;
}

interface ElementCost {
  readonly id: string;
  readonly of: CostLine["of"];
  readonly name: string;
  readonly monthlyCost: number;
  readonly lines: readonly CostLine[];
}

/** Returns the nodes and edges with a nonzero cost, most expensive first. A database includes its own replicas. */
export function costsByElement(design: Design, { cost }: HeadlineReport): readonly ElementCost[] {
  const linesByElement = groupBy(cost.lines, ({ of, id }) => `${of} ${of === "node" ? ownerId(id) : id}`);
  return [...linesByElement.values()]
    .flatMap((lines): readonly ElementCost[] => {
      const [first] = lines;
      const monthlyCost = sumBy(lines, (line) => line.monthlyCost ?? 0);
      if (first === undefined || monthlyCost === 0) return [];
      // A database's lines come before those of its replicas.
      return [{ id: first.id, of: first.of, name: costOwnerName(design, first), monthlyCost, lines }];
    })
    .sort(descending(({ monthlyCost }) => monthlyCost));
}

interface ResourceCost {
  /** Null for the costs that the user entered. */
  readonly resource: CostLine["resource"];
  readonly title: string;
  readonly monthlyCost: number;
  readonly lines: readonly CostLine[];
}

/** Returns the resources with a nonzero cost, most expensive first. Their costs add up to the total. */
export function costsByResource({ cost }: { readonly cost: Pick<CostReport, "lines"> }): readonly ResourceCost[] {
  const billed = cost.lines.filter(({ monthlyCost }) => (monthlyCost ?? 0) > 0);
  return [...groupBy(billed, costLineTitle)]
    .map(
      ([title, lines]): ResourceCost => ({
        resource: lines[0]?.resource ?? null,
        title,
        monthlyCost: sumBy(lines, (line) => line.monthlyCost ?? 0),
        lines,
      }),
    )
    .sort(descending(({ monthlyCost }) => monthlyCost));
}

/** Formats the sum of several lines as one product. Returns null if their prices differ. */
export function formatCombinedProduct(lines: readonly CostLine[]): string | null {
  const [first] = lines;
  if (first?.price == null || lines.some(({ price }) => price !== first.price)) return null;
  const { factors: [count, ...size] = [], ...line } = first;
  const isSameSize = lines.every(
    ({ factors }) => factors?.[0]?.name === count?.name && sameJson(factors?.slice(1), size),
  );
  const value = sumBy(lines, ({ factors }) => factors?.[0]?.value ?? 0);
  const quantity = sumBy(lines, (each) => each.quantity ?? 0);
  return formatCostProduct({ ...line, quantity, ...(isSameSize && { factors: [{ ...count, value }, ...size] }) });
}

/** Formats a total of a plan or of one of its steps. */
export function formatPlannedCost({ monthlyCost, costDigits = estimateDigits }: PlannedCost): string {
  return formatMoney(monthlyCost, { digits: costDigits });
}

/** Returns text such as "Costs about $4,200/month, 62% from Orders DB (excludes OpenAI)". */
export function costHeadline(design: Design, report: HeadlineReport): string {
  const { monthlyTotal } = report.cost;
  if (monthlyTotal === null) return "No component has a price yet";
  const [mostExpensive] = costsByElement(design, report);
  const excluded = excludedCosts(design, report);
  const caveats = [formatSubstitutes(report.cost), excluded && `excludes ${excluded}`].filter(Boolean);
  const exclusion = caveats.length === 0 ? "" : ` (${caveats.join("; ")})`;
  if (mostExpensive === undefined) return `Costs ${excluded === null ? "nothing" : "$0"}${exclusion}`;
  const percentage = formatPercent(mostExpensive.monthlyCost / monthlyTotal, { digits: 2 });
  const machines = formatAssumedMachines(report);
  return `Costs about ${formatMoney(monthlyTotal, report.cost)}/month${machines && ` assuming ${machines}`}, ${percentage} from ${mostExpensive.name}${exclusion}`;
}

/** From this fraction of the total, a note about substitute prices describes the whole bill. */
const wholeBillFraction = 0.9;

/** Names the substitute prices in few enough words for a tile: "$280 for Hetzner at AWS prices". Null if there are none. */
export function formatSubstitutes({ substitutes = [], lines, monthlyTotal }: CostReport): string | null {
  const [first, ...others] = substitutes;
  if (first === undefined) return null;
  const [list = "neutral", ...otherLists] = unique(substitutes.flatMap((substitute) => substitute.priceLists));
  const title = priceOwnerName(otherLists.length > 0 ? "neutral" : list);
  const vendors = others.length === 0 ? first.vendor : `${substitutes.length} vendors`;
  const substituted = sumBy(lines, ({ substituteFor, monthlyCost }) => (substituteFor ? (monthlyCost ?? 0) : 0));
  const isWholeBill = substituted >= wholeBillFraction * (monthlyTotal ?? 0);
  const amount = isWholeBill ? "" : `${formatMoney(substituted, { digits: estimateDigits })} for `;
  return `${amount}${vendors} at ${title} prices`;
}

/** Lists the costs and billing modes that the total omits. Returns an empty string if there are none. */
export function formatCostExclusions(design: Design, report: HeadlineReport): string {
  const excluded = excludedCosts(design, report);
  return [...(excluded === null ? [] : [`Excludes ${excluded}.`]), ...(report.cost.warnings ?? [])].join(" ");
}

/** Returns the IDs of the components with a missing cost, by whether they add anything to the total. */
export function excludedComponents({ lines }: CostReport): Record<"unpriced" | "incomplete", readonly string[]> {
  const own = lines.filter(({ of }) => of === "node");
  const priced = new Set(idsOf(own.filter(({ monthlyCost }) => (monthlyCost ?? 0) > 0)));
  const ids = unique(idsOf(own.filter(({ monthlyCost }) => monthlyCost === null)));
  return { unpriced: ids.filter((id) => !priced.has(id)), incomplete: ids.filter((id) => priced.has(id)) };
}

/** Names the main thing that the total leaves out, in few enough words for a tile. */
export function mainExclusion(design: Design, cost: CostReport): string | null {
  const [first, ...others] = excludedComponents(cost).unpriced;
  if (first !== undefined) return others.length === 0 ? nodeName(design, first) : `${others.length + 1} components`;
  const missing = cost.lines.filter(({ monthlyCost }) => monthlyCost === null);
  if (missing.length === 0) return null;
  return missing.every(({ of }) => of === "edge") ? "some transfer" : "some usage";
}

/** Briefly lists the items with no price or no known usage. `describeMissingCosts` gives the details. */
function excludedCosts(design: Design, { cost }: HeadlineReport): string | null {
  const { unpriced, incomplete } = excludedComponents(cost);
  const omitsTransfer = cost.lines.some(({ of, monthlyCost }) => of === "edge" && monthlyCost === null);
  const items = [
    ...(unpriced.length === 0 ? [] : [formatNameList(nodeNames(design, unpriced))]),
    ...(incomplete.length > 0 || omitsTransfer ? ["some usage charges"] : []),
  ];
  return items.length === 0 ? null : items.join(", as well as ");
}

/** Returns the displayed monthly cost minus the budget, or null if either is missing. */
export function overBudget({ verdict }: HeadlineReport): number | null {
  const slo = verdict.slos.find((result) => result.type === "budget");
  return slo === undefined ? null : roundedExcess(slo.actual, slo.target, slo.digits);
}

/** Describes whether the cost is within budget. Returns null if no budget is set. */
export function formatBudgetStatus(design: Design, report: HeadlineReport): string | null {
  const over = overBudget(report);
  if (over === null) return null;
  const budget = formatExactMoney(budgetOf(design));
  return over > 0
    ? `Exceeds the ${budget} budget by ${formatExactMoney(over)}.`
    : `Within the ${budget} budget, with ${formatExactMoney(-over)} left.`;
}

export const vendorPricesTitle = "By vendor";

/** Describes the design's price settings: "AWS, 30% discount". */
export function describePrices({ list, discount }: Prices = {}): string {
  return `${list === undefined ? vendorPricesTitle : priceLists[list].title}${discount ? `, ${formatPercent(discount)} discount` : ""}`;
}

/** Names the price lists that the bill uses: "AWS and big-cloud on-demand prices". */
export function formatPriceLists({ lines, priceList }: CostReport): string {
  const billed = lines.filter(
    ({ price, monthlyCost, vendor, priceSource }) => price && monthlyCost && (vendor || !priceSource),
  );
  const names = billed.length === 0 ? [priceList] : unique(billed.map(({ vendor }) => vendor ?? priceList)).toSorted();
  return `${capitalize(joinWithAnd(names.map(priceOwnerName)))} on-demand prices`;
}

/** Describes the price list and the load that the monthly cost assumes. */
export function describeCostBasis({ cost, verdict }: AnalysisReport): string {
  const discount = cost.lines.find((line) => line.discount !== undefined && !line.purchaseOption)?.discount;
  const commitment = discount === undefined ? "" : `, less ${formatPercent(discount)} for instances`;
  const demand = verdict.overloaded ? " Usage includes the demand that overloaded components can't serve." : "";
  const rate =
    cost.peakFactor === 1
      ? "Usage is billed at the load shown because no peak factor is set"
      : `Usage is billed at the average rate (the load shown divided by ${formatNumber(cost.peakFactor)})`;
  return `${formatPriceLists(cost)}${commitment}. ${rate}. Instances are billed for the whole month.${demand}`;
}

export function describeMissingCosts(design: Design, { cost }: AnalysisReport): readonly string[] {
  const names = (lines: readonly CostLine[]): string =>
    unique(lines.map((line) => costOwnerName(design, line))).join(", ");
  const missing = cost.lines.filter(({ monthlyCost }) => monthlyCost === null);
  const unsized = missing.filter(({ quantity }) => quantity === null);
  const traffic = unsized.filter(({ of }) => of === "edge");
  const nodes = unsized.filter(({ of }) => of === "node");
  const unpriced = missing.filter(({ quantity }) => quantity !== null);
  return [
    ...(traffic.length === 0 ? [] : [`Connections with no request or response size: ${names(traffic)}.`]),
    ...(nodes.length === 0 ? [] : [`Components with no storage or transfer size: ${names(nodes)}.`]),
    ...(unpriced.length === 0 ? [] : [`Components with no price: ${names(unpriced)}.`]),
  ];
}
