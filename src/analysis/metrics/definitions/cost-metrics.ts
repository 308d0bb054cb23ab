import { requiredRates } from "#src/analysis/compile/requirement-estimates.ts";
import { priceOf } from "#src/analysis/compile/results/cost/cost-items.ts";
import { idleMonth } from "#src/core/component-api/cost.ts";
import { priceLists } from "#src/core/component-api/prices/price-lists.ts";
import { resources } from "#src/core/component-api/prices/resources.ts";
import type { Design } from "#src/core/design/document.ts";
import { connectionName, nodeName } from "#src/core/design/names.ts";
import type { PriceListName, Seller } from "#src/core/design/prices.ts";
import { replicaSetId } from "#src/core/design/replica-set-id.ts";
import { exact } from "#src/core/engine/model/accuracy.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import type { CostFactor, CostLine } from "#src/core/results/cost-report.ts";
import { descending, joinNonEmpty, keyBy, sumBy, unique } from "#src/core/util/collections.ts";
import {
  formatBytes,
  formatCount,
  formatMoney,
  formatNumber,
  formatPercent,
  inSentence,
} from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { setInDesign } from "./assumptions.ts";
import type { Assumption, ExplanationContext } from "./explanation.ts";
import { type MetricDefinition, metricsOf } from "./metric-definition.ts";

const quantityTimesPrice = exact(
  "Quantity × unit price",
  "On-demand prices for a 730-hour month, less any commitment discount, excluding free tiers, and taxes. Tiered prices are averaged over the design's total usage",
);

export function costOwnerName(design: Design, { id, of }: Pick<CostLine, "id" | "of">): string {
  const edge = of === "node" ? undefined : design.edges.get(id);
  if (edge === undefined) return nodeName(design, id);
  return connectionName(design, edge);
}

type Costs = AnalysisReport["cost"];

/** Itemizes a cost with the arithmetic and unit price of each line. */
function itemized<Row>(linesOf: (row: Row, report: AnalysisReport) => readonly CostLine[]) {
  return {
    breakdown: (row, { design, report }) =>
      linesOf(row, report).map((line) => [
        `${costOwnerName(design, line)}: ${inSentence(costLineTitle(line))}, ${formatCostProduct(line)}`,
        formatMoney(line.monthlyCost),
      ]),
    assumptions: (row, context) => [
      peakAssumption(context),
      ...priceAssumptions(context.design, linesOf(row, context.report)),
    ],
    exactness: quantityTimesPrice,
  } satisfies Partial<MetricDefinition<Row>>;
}

const topItems = itemized(({ lines }: Costs) => mostExpensiveItems(lines));

export const costMetrics = metricsOf<Costs>()({
  monthlyTotal: {
    title: "monthly cost",
    unit: "money",
    replacement: (cost) => formatMoney(cost.monthlyTotal, cost),
    formula: "The sum of quantity × price, with capacity as provisioned and usage at the average rate",
    substituted: ({ monthlyTotal, monthlyByUse, lines }) =>
      `${formatMoney(monthlyTotal)} = ${formatMoney((monthlyTotal ?? 0) - monthlyByUse)} for capacity + ${formatMoney(monthlyByUse)} for usage${formatMissingItems(lines)}`,
    ...topItems,
  },
  monthlyByUse: {
    title: "monthly usage cost",
    unit: "money",
    replacement: (cost) => formatMoney(cost.monthlyByUse, cost),
    formula: "The sum of quantity × price for items billed by request, byte, or run time",
    ...itemized(({ lines }: Costs) => mostExpensiveItems(lines.filter(({ paidFor }) => paidFor === "use"))),
  },
  doubledMonthlyTotal: {
    title: "monthly cost at twice the load",
    unit: "money",
    replacement: (cost) => formatMoney(cost.doubledMonthlyTotal, cost),
    formula:
      "2 × usage + capacity, with enough instances to keep every component at or below 70% utilization at twice the load",
    substituted: ({ doubledMonthlyTotal, monthlyTotal }) =>
      `${formatMoney(doubledMonthlyTotal)} instead of ${formatMoney(monthlyTotal)}. Components that can't scale out keep their size.`,
    ...topItems,
    // The lines are at today's load.
    breakdown: () => [],
  },
});

const unitOf = ({ resource, unit }: CostLine): string =>
  unit ?? (resource === null ? "month" : resources[resource].unit);

interface BilledElement {
  readonly id: string;
  readonly monthlyCost: number | null;
}

/** Defines the cost of a node or edge as the sum of the lines that it owns. */
function elementCostMetric(owns: (line: CostLine, id: string) => boolean): MetricDefinition<BilledElement> {
  const linesOf = ({ id }: BilledElement, { cost }: AnalysisReport) => cost.lines.filter((line) => owns(line, id));
  return {
    title: "monthly cost",
    shortTitle: "Monthly cost",
    unit: "money",
    read: ({ monthlyCost }) => monthlyCost,
    formula: (element, { design, report, catalog }) => {
      const [line] = linesOf(element, report);
      if (line?.resource === null) return "The cost set in the design, which overrides list prices";
      const node = line?.of === "edge" ? undefined : design.nodes.get(element.id);
      const billingNote =
        (node && catalog.get(node.kind)?.cost(node.settings ?? {}, idleMonth).explanation) ??
        "Outbound internet, cross-zone, and cross-region traffic is billed per GB. Inbound traffic is free.";
      return `${billingNote} Each item costs monthly quantity × unit price.`;
    },
    ...itemized(linesOf),
  };
}

export const nodeCostMetric = elementCostMetric((line, id) => line.of === "node" && line.id === id);
export const edgeCostMetric = elementCostMetric((line, id) => line.of === "edge" && line.id === id);
/** Unlike the cost of a node, this includes a database's replicas. */
export const componentCostMetric = elementCostMetric((line, id) => line.of === "node" && isPartOf(line, id));

/** Returns a component's cost, including the replicas that its settings add. Null if no cost is known. */
export function componentCost({ nodes }: AnalysisReport, id: string): number | null {
  const costs = nodes.flatMap((node) => (isPartOf(node, id) ? (node.monthlyCost ?? []) : []));
  return costs.length === 0 ? null : sumBy(costs, (cost) => cost);
}

const isPartOf = (item: BilledElement, id: string): boolean => item.id === id || item.id === replicaSetId(id);

export const journeyCostMetrics = metricsOf<JourneyReport>()({
  monthlyCost: {
    title: "monthly cost",
    shortTitle: "Monthly cost",
    unit: "money",
    formula:
      "The sum of component cost × this journey's fraction of the component's traffic. Read charges go to reads, and write charges go to writes. Components that no journey reaches aren't allocated.",
    exactness: quantityTimesPrice,
  },
  costPerMillionRequests: {
    title: "cost per million requests",
    shortTitle: "Per 1M requests",
    unit: "money",
    formula: "monthly journey cost / monthly requests in millions",
    assumptions: (_journey, context) => [peakAssumption(context)],
    exactness: quantityTimesPrice,
  },
});

/** Returns a line's name: "Object storage", "Input tokens". */
export function costLineTitle({ resource, label }: Pick<CostLine, "resource" | "label">): string {
  return label ?? (resource === null ? "Custom cost" : resources[resource].title);
}

/** Formats a line as arithmetic: "2 × db.r6g.xlarge × $0.45/h × 730 h = $657 (AWS price, estimated)". */
export function formatCostLine(line: CostLine): string {
  return formatCostEquation(line, formatPriceStatus([line]));
}

/** Like `formatCostLine`, with another note about the price, or none if it's empty. */
export function formatCostEquation(line: CostLine, priceNote: string): string {
  const { resource, monthlyCost } = line;
  const product = formatCostProduct(line);
  if (resource === null || monthlyCost === null) return product;
  const equation = `${product} = ${formatMoney(monthlyCost)}`;
  return monthlyCost === 0 || priceNote === "" ? equation : `${equation} (${priceNote})`;
}

/** Says whose prices a list has, as in "AWS prices" and "big-cloud prices". */
export function priceOwnerName(list: PriceListName | Seller): string {
  return list === "neutral" ? "big-cloud" : priceLists[list].title;
}

/** Whose prices some lines have, and how reliable they are. */
export interface PriceBasis {
  /** Examples: "AWS price", or "your price" if `isCustom` is true. */
  readonly whose: string;
  readonly isCustom: boolean;
  readonly estimate: "estimated" | "partly estimated" | null;
  /** The year and month of the oldest sourced price. */
  readonly date: string | null;
}

/** Example: "AWS price, 2024-07". */
export function formatPriceStatus(lines: readonly CostLine[]): string {
  const { whose, estimate, date } = priceBasisOf(lines);
  return joinNonEmpty([whose, estimate ?? date], ", ");
}

export function priceBasisOf(lines: readonly CostLine[]): PriceBasis {
  const citations = lines.flatMap(({ citation, monthlyCost }) => (monthlyCost && citation) || []);
  const cited = citations.filter(({ status }) => status !== "custom");
  if (cited.length === 0) return { whose: "your price", isCustom: true, estimate: null, date: null };
  const owners = unique(cited.map(({ list }) => (list === undefined ? "vendor" : priceOwnerName(list))));
  const replaced = unique(lines.flatMap(({ substituteFor, monthlyCost }) => (monthlyCost && substituteFor) || []));
  const substitution = replaced.length === 0 ? "" : ` for ${joinWithAnd(replaced)}`;
  const whose = `${joinWithAnd(owners)} ${owners.length === 1 ? "price" : "prices"}${substitution}`;
  const estimates = cited.filter(({ status }) => status === "estimate").length;
  const estimate = estimates < citations.length ? "partly estimated" : "estimated";
  const [date = null] = cited.flatMap((citation) => citation.date ?? []).sort();
  return { whose, isCustom: false, estimate: estimates === 0 ? null : estimate, date };
}

/** Formats the left side of a line's arithmetic. */
export function formatCostProduct(line: CostLine): string {
  const { resource, quantity, price, monthlyCost, discount = 0 } = line;
  if (resource === null) return `${formatMoney(monthlyCost)} (set in this design)`;
  const unit = unitOf(line).replace(/^hour$/, "h");
  const rate =
    price === null
      ? "unknown price"
      : `${formatMoney(price / (1 - discount), precise)}/${unit.replace(/^million .*/, "million")}`;
  if (quantity === null) return `unknown quantity × ${rate}`;
  const { factors = [{ value: quantity, unit: unit.replace(/-month$/, "").replace(/(second|hour|call)$/, "$1s") }] } =
    line;
  const isTime = (factor: CostFactor): boolean => factor.unit === "h";
  return [
    ...factors.filter((factor) => !isTime(factor)).map(formatFactor),
    rate,
    ...factors.filter(isTime).map(formatFactor),
    ...(discount === 0 ? [] : [`(1 − ${formatPercent(discount)})`]),
  ].join(" × ");
}

/** Factors have one more digit than their product, so that a reader can reproduce it. */
const precise = { digits: 4 };

function formatFactor({ value, unit, name }: CostFactor): string {
  if (unit?.startsWith("million ")) return formatFactor({ value: value * 1e6, unit: unit.replace("million ", "") });
  const amount =
    unit === "GB" && value < 1
      ? formatBytes(value * 1e9, precise)
      : `${formatCount(value, precise)} ${unit ?? ""}`.trimEnd();
  return name === undefined ? amount : `${amount} × ${name}`;
}

const maxItems = 8;

function mostExpensiveItems(lines: readonly CostLine[]): readonly CostLine[] {
  return lines
    .filter(({ monthlyCost }) => (monthlyCost ?? 0) > 0)
    .sort(descending(({ monthlyCost }) => monthlyCost ?? 0))
    .slice(0, maxItems);
}

function formatMissingItems(lines: readonly CostLine[]): string {
  const missing = lines.filter(({ monthlyCost }) => monthlyCost === null).length;
  return missing === 0 ? "" : `, excluding ${formatQuantity(missing, "item")} with an unknown size or price`;
}

/** Returns each distinct unit price of the lines, before discounts and volume tiers, with its source. */
export function priceAssumptions({ prices }: Design, lines: readonly CostLine[]): readonly Assumption[] {
  const rows = lines.flatMap((line) => {
    const { resource, vendor, priceSource, price, factors, citation, discount = 0 } = line;
    if (resource === null) return [];
    const { value, source } = priceOf(prices, resource, vendor);
    const isDefault = citation?.status !== "custom";
    return {
      setting: `${factors?.find(({ name }) => name !== undefined)?.name ?? costLineTitle(line)}, per ${unitOf(line).replace(/^h$/, "hour")}`,
      value: formatMoney(priceSource === undefined ? value : price && price / (1 - discount), precise),
      source: isDefault ? `default: ${citation?.source ?? priceSource ?? source}` : setInDesign,
      isDefault,
    };
  });
  return [...keyBy(rows, (row) => `${row.setting} ${row.value}`).values()];
}

function peakAssumption({ design, report }: ExplanationContext): Assumption {
  const { peakFactor } = report.cost;
  const isSet = design.requirements.peakFactor !== undefined;
  return {
    setting: "Peak factor (peak / monthly average)",
    value: formatNumber(peakFactor),
    source: isSet
      ? setInDesign
      : peakFactor === 1
        ? "default: No peak factor is set, so this load applies to the whole month"
        : requiredRates(design.requirements) === null
          ? "default: From the arrival patterns of the journeys"
          : "default, an estimate: Typical ratio of daily peak to average traffic",
    isDefault: !isSet,
  };
}
