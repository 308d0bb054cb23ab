import { type Accuracy, approximation, exact } from "#src/core/engine/model/accuracy.ts";
import {
  capitalize,
  type FormatOptions,
  formatAvailability,
  formatBandwidth,
  formatBytes,
  formatCompactDuration,
  formatCompactPercent,
  formatCount,
  formatDays,
  formatDurationMs,
  formatMoney,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatQueueDelay,
  formatRate,
  formatRoughDuration,
  formatUtilization,
  UNIT_SPACE,
} from "#src/core/util/format.ts";
import { digitsOfLimit, formatLimit, formatMaxRate } from "#src/core/util/format-limit.ts";
import { estimateDigits } from "#src/core/util/precision.ts";
import type { Assumption, BreakdownItem, ExplanationContext } from "./explanation.ts";

type Report = ExplanationContext["report"];
type Amount = number | null;
type Formatter = (amount: Amount, options?: FormatOptions) => string;

const minutesToMs = (minutes: Amount): Amount => (minutes === null ? null : minutes * 60_000);

const formatters = {
  rate: formatRate,
  time: formatDurationMs,
  queueDelay: formatQueueDelay,
  minutes: (minutes, options) => formatDurationMs(minutesToMs(minutes), options),
  days: formatDays,
  roughSeconds: (seconds) => (seconds === null ? formatNumber(null) : formatRoughDuration(seconds)),
  share: formatPercent,
  utilization: formatUtilization,
  availability: formatAvailability,
  multiple: formatMultiple,
  limit: formatLimit,
  maxRate: formatMaxRate,
  divisor: (amount, options) => `÷${UNIT_SPACE}${formatNumber(amount, options)}`,
  number: formatNumber,
  count: formatCount,
  /** A mean count, rounded to an integer. */
  rounded: (count) => formatCount(count === null ? null : Math.round(count)),
  bytes: formatBytes,
  bytesPerSecond: (bytes) => `${formatBytes(bytes)}/s`,
  bandwidth: formatBandwidth,
  money: formatMoney,
} as const satisfies Readonly<Record<string, Formatter>>;

/** Compact formatters for dense tables. Units that aren't listed use the regular formatter. */
const compactFormatters: Partial<Readonly<Record<keyof typeof formatters, Formatter>>> = {
  time: formatCompactDuration,
  minutes: (minutes, options) => formatCompactDuration(minutesToMs(minutes), options),
  share: formatCompactPercent,
  number: (amount, options) => {
    if (amount === null || amount <= 0 || amount >= 0.001) return formatNumber(amount, options);
    // An idle component's queue length is around 1e-14, which is only rounding error.
    return amount < 1e-9 ? "0" : `<${UNIT_SPACE}0.001`;
  },
};

export type MetricUnit = keyof typeof formatters;

export type DynamicText<Row> = string | ((row: Row, context: ExplanationContext) => string);

/** Defines one metric of a report. The canvas, tables, reports, the CLI, and explanations all use this definition. */
export interface MetricDefinition<Row> {
  /** Lowercase, because it follows an element's name: "Redirect API: mean queueing delay". */
  readonly title: string | ((row: Row) => string);
  /** A short label for a column header, such as "Queueing (mean)". Defaults to the title. */
  readonly shortTitle?: string;
  readonly unit: MetricUnit;
  readonly read: (row: Row) => number | null;
  /** The text to show if the value is null. Defaults to a dash. */
  readonly nullText?: string;
  /** Returns text to show instead of a value that would mislead. */
  readonly replacement?: (row: Row, report?: Report) => string | null;
  /** Reduces the number of significant digits displayed. Explanations ignore it. */
  readonly digits?: number;
  /** Returns the significant digits of a key metric, which its explanation also uses. */
  readonly precision?: (row: Row, report?: Report) => number;
  /** Uses words instead of symbols, so that it needs no legend. */
  readonly formula: DynamicText<Row>;
  /** The formula with this design's values. Only the tiles, capacity, costs, and interview answers have one. */
  readonly substituted?: DynamicText<Row>;
  readonly breakdown?: (row: Row, context: ExplanationContext) => readonly BreakdownItem[];
  /** Inputs that aren't settings of the metric's component, connection, or journey. */
  readonly assumptions?: (row: Row, context: ExplanationContext) => readonly Assumption[];
  /** The model's accuracy. Defaults to the row's `exactness`, or else to `byDefinition`. */
  readonly exactness?: Accuracy | ((row: Row, report: Report) => Accuracy | undefined);
}

export type MetricDefinitions<Row, Name extends string = string> = Readonly<Record<Name, MetricDefinition<Row>>>;

type WithReaders<Row, Metrics> = {
  readonly [Name in keyof Metrics]: Metrics[Name] &
    (Name extends keyof Row ? { readonly read: (row: Row) => Row[Name] } : unknown);
};

/** Defines the metrics of a row. A metric without `read` is the row's field of the same name. */
export function metricsOf<Row extends object>() {
  return <Metrics extends Record<string, Omit<MetricDefinition<Row>, "read"> & Partial<MetricDefinition<Row>>>>(
    metrics: Metrics,
  ) =>
    Object.fromEntries(
      Object.entries(metrics).map(([name, metric]) => [
        name,
        { read: (row: Row) => Reflect.get(row, name), ...metric },
      ]),
    ) as WithReaders<Row, Metrics>;
}

export type DisplayMetric<Row> = Pick<
  MetricDefinition<Row>,
  "title" | "shortTitle" | "unit" | "read" | "nullText" | "replacement" | "digits" | "precision"
>;

export const defaultDigits = 3;

export function formatAmount(unit: MetricUnit, amount: Amount, digits = defaultDigits): string {
  const format: Formatter = formatters[unit];
  return format(amount, { digits });
}

function digitsOf<Row>({ unit, read, precision, digits }: DisplayMetric<Row>, row: Row, report?: Report): number {
  if (precision !== undefined) return precision(row, report);
  if (unit === "limit") return digitsOfLimit(read(row), { digits: report?.limitDigits, loads: [report?.load ?? 1] });
  return unit === "minutes" ? estimateDigits : (digits ?? defaultDigits);
}

export function formatMetric<Row>(metric: DisplayMetric<Row>, row: Row, report?: Report): string {
  const [{ unit, read, nullText, replacement }, digits] = [metric, digitsOf(metric, row, report)];
  const amount = read(row);
  return (
    replacement?.(row, report) ??
    (amount === null && nullText !== undefined ? nullText : formatAmount(unit, amount, digits))
  );
}

export function formatMetricCompact<Row>(metric: DisplayMetric<Row>, row: Row, report?: Report): string {
  const amount = metric.read(row);
  const format = amount === null || metric.replacement?.(row, report) ? undefined : compactFormatters[metric.unit];
  return format?.(amount, { digits: digitsOf(metric, row, report) }) ?? formatMetric(metric, row, report);
}

/** Returns the title for use next to an element's name: "mean queueing delay". */
export function metricTitle<Row>({ title }: Pick<DisplayMetric<Row>, "title">, row: Row): string {
  return typeof title === "string" ? title : title(row);
}

/** Returns the label for a column or row header: "Mean queueing delay". */
export function metricHeading<Row>({ title, shortTitle }: Pick<DisplayMetric<Row>, "title" | "shortTitle">): string {
  return shortTitle ?? capitalize(typeof title === "string" ? title : "");
}

export const byDefinition = exact("Definition", "Design settings");
export const trafficEquations = exact("Traffic equations", "Jackson 1957; Lazowska et al. 1984, ch. 3");
export const fluidLimit = approximation(
  "Fluid limit of a backlog",
  "Newell 1982, ch. 2; exact for means of a large backlog",
);
export const utilizationLaw = exact("Utilization law", "Lazowska et al. 1984, ch. 3 and 5");
