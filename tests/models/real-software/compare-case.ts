import { readFileSync } from "node:fs";
import { readDesign, simulate } from "#src/api/api.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { shownReportOf } from "#tests/support/io/shown-report.ts";
import measurements from "./measurements.json";

export interface MeasuredCase {
  readonly id: string;
  readonly program: string;
  readonly description: string;
  /** The name of the file in `designs/`, if it differs from the ID. */
  readonly design?: string;
  readonly runs: number;
  readonly requests: number;
  /** If set, the case is an event that repeats, and the simulator predicts one cycle of it. */
  readonly scenario?: { readonly id: string; readonly seconds: number };
  /** The value and the half-width of its 95% confidence interval, by path in the JSON output. */
  readonly metrics: Readonly<Record<string, readonly number[] | undefined>>;
}

export interface MetricComparison {
  readonly path: string;
  readonly measured: number;
  readonly halfWidth: number;
  readonly predicted: number | null;
  readonly isMatch: boolean;
}

export const measuredCases: readonly MeasuredCase[] = measurements;

const RELATIVE_TOLERANCE = 0.15;
/** Lets rounding error match a measurement of exactly 0. */
const ROUNDING_TOLERANCE = 1e-9;
const SCENARIO_RUNS = 32;

/** Some cases measure the same design. */
const reportsByDesign = new Map<string, AnalysisReport>();

export async function compareCase(measuredCase: MeasuredCase): Promise<MetricComparison[]> {
  const { id, design: name = id, scenario } = measuredCase;
  const design = readDesign(readFileSync(new URL(`designs/${name}.plimsoll.json`, import.meta.url), "utf8"));
  const output =
    scenario === undefined
      ? reportsByDesign.getOrInsertComputed(name, () => shownReportOf(design))
      : await simulate(design, { scenario: scenario.id, seconds: scenario.seconds, replications: SCENARIO_RUNS });
  return compareMetrics(measuredCase, (path) => readMetric(output, path));
}

export function compareMetrics(
  { metrics }: MeasuredCase,
  predict: (path: string) => number | null,
): MetricComparison[] {
  return Object.entries(metrics).map(([path, [measured = Number.NaN, halfWidth = 0] = []]) => {
    const predicted = predict(path);
    const tolerance = RELATIVE_TOLERANCE * measured + halfWidth + ROUNDING_TOLERANCE;
    const isMatch = predicted !== null && Math.abs(predicted - measured) <= tolerance;
    return { path, measured, halfWidth, predicted, isMatch };
  });
}

/** Reads a path such as `nodes[db].waitMs.mean`, where the brackets select a list item by ID. */
function readMetric(output: unknown, path: string): number | null {
  const value = (path.match(/\w+/g) ?? []).reduce(readField, output);
  const estimate = typeof value === "object" ? readField(value, "value") : value;
  return typeof estimate === "number" ? estimate : null;
}

function readField(parent: unknown, key: string): unknown {
  if (Array.isArray(parent)) return parent.find(({ id }) => id === key);
  return typeof parent === "object" && parent !== null ? Reflect.get(parent, key) : undefined;
}
