import { type Estimate, meanInterval } from "#src/core/engine/simulation/confidence-interval.ts";
import { quantileRelativeError } from "#src/core/engine/simulation/kernel/quantile-sketch.ts";
import type { NodeRecord } from "#src/core/engine/simulation/replication-record.ts";
import { failureCauses } from "#src/core/engine/simulation/replication-record.ts";
import { type MeasuredDesign, measureDesign, sampleMean, samplePercentile } from "./measure-design.ts";
import type { CellMetric, CellReference, TableCell } from "./table-cells.ts";

/**
 * Simulation runs per test case. With 20, the tolerance (Bonferroni-adjusted) is three times the 95% confidence
 * interval. With 10, it's four times.
 */
const REPLICATIONS = 20;
/** Probability that the confidence intervals of all test cases contain their expected values. */
const FAMILY_CONFIDENCE = 0.999;

export interface CellResult {
  readonly name: string;
  readonly metric: CellMetric;
  readonly reference: number;
  readonly measured: number;
  /**
   * Max allowed difference: the widened confidence interval's margin of error, plus the errors of the reference value
   * and the percentile estimate.
   */
  readonly allowed: number;
  /** True if the unadjusted 95% interval contains the reference value. */
  readonly isCovered: boolean;
  /** Measured minus expected value, as a multiple of the 95% margin of error. */
  readonly deviation: number;
}

/**
 * Simulates a reference case and compares the results with its expected values. Each of the n values under test gets an
 * interval with confidence 1 − 0.001/n. All n then contain their expected values with probability 99.9%, even if
 * they're correlated (C. E. Bonferroni 1936).
 * @param valueCount n
 */
export function evaluateCell(cell: TableCell, valueCount: number, seed: number): readonly CellResult[] {
  const perReplication = Math.ceil(cell.requests / REPLICATIONS);
  const measured = measureDesign(cell.text, {
    durationMs: (perReplication * 1000) / cell.ratePerSecond,
    warmUpMs: (cell.warmUpRequests * 1000) / cell.ratePerSecond,
    replications: REPLICATIONS,
    seed,
  });
  const confidence = 1 - (1 - FAMILY_CONFIDENCE) / valueCount;
  return cell.references.map((truth) => evaluateMetric(cell, truth, measured, confidence));
}

function evaluateMetric(
  { name }: TableCell,
  { metric, reference, halfWidth95 }: CellReference,
  measured: MeasuredDesign,
  confidence: number,
): CellResult {
  const family = intervalOf(estimate(measured, metric, confidence), name);
  const plain = intervalOf(estimate(measured, metric, 0.95), name);
  // A simulated reference value has only a 95% confidence interval, so widen it as much as the measurement's.
  const referenceHalfWidth = halfWidth95 * (family.halfWidth / plain.halfWidth);
  const sketch = /^p\d/.test(metric) ? quantileRelativeError * reference : 0;
  const distance = Math.abs(family.value - reference);
  const plainHalfWidth = Math.sqrt(plain.halfWidth ** 2 + halfWidth95 ** 2) + sketch;
  return {
    name,
    metric,
    reference,
    measured: family.value,
    allowed: Math.sqrt(family.halfWidth ** 2 + referenceHalfWidth ** 2) + sketch,
    isCovered: distance <= plainHalfWidth,
    deviation: (family.value - reference) / plainHalfWidth,
  };
}

function intervalOf(found: Estimate, name: string): Extract<Estimate, { kind: "interval" }> {
  if (found.kind !== "interval") throw new Error(`${name}: got ${found.has} ${found.reason}, need ${found.needs}`);
  return found;
}

const probabilities = { p50: 0.5, p95: 0.95, p99: 0.99, p999: 0.999 } as const;
const limited = failureCauses.indexOf("limited");

function estimate({ records, journey, node }: MeasuredDesign, metric: CellMetric, confidence: number): Estimate {
  const meanFraction = (fraction: (record: NodeRecord) => number): Estimate =>
    meanInterval(
      records.map((record) => fraction(node("a")(record))),
      confidence,
    );
  switch (metric) {
    case "meanWait":
      return sampleMean(records, (record) => node("a")(record).waitMs, confidence);
    case "mean":
      return sampleMean(records, journey("j"), confidence);
    case "refusedShare":
      return meanFraction(({ arrivals, failedByCause }) => (failedByCause[limited] ?? 0) / arrivals);
    case "hitRatio":
      return meanFraction(({ hits, misses }) => hits / (hits + misses));
    default:
      return samplePercentile(records, journey("j"), probabilities[metric], confidence);
  }
}
