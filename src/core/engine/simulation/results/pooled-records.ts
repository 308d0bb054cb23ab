import { type Estimate, findQuantileShortfall, meanInterval, quantileInterval } from "../confidence-interval.ts";
import { quantileRelativeError } from "../kernel/quantile-sketch.ts";
import type {
  EdgeRecord,
  JourneyRecord,
  NodeRecord,
  ReplicationRecord,
  SketchData,
  StationRecord,
} from "../replication-record.ts";
import { deserializeSketch } from "../sketch-data.ts";
import { studentTFactor } from "../student-t.ts";

/**
 * A simulated metric with a 95% confidence interval of `value` ± `halfWidth95`. If there are too few observations for
 * either field, that field is null and `reason` explains why.
 */
export interface Measured {
  readonly value: number | null;
  readonly halfWidth95: number | null;
  readonly reason?: string;
}

/** A metric that always has a value. The confidence interval's half-width is null if there is only one replication. */
export interface PooledMetric {
  readonly value: number;
  readonly halfWidth95: number | null;
}

export type RecordSelector<Value> = (record: ReplicationRecord) => Value;

const CONFIDENCE = 0.95;

/**
 * Combines independent replications into metrics with confidence intervals:
 *
 * - Means use Student's t.
 * - Percentiles use sectioning (see `confidence-interval.ts`), widened by the quantile sketch's error.
 * - Ratios divide the summed numerators by the summed denominators, with an interval from the spread between
 * replications (A. M. Law, Simulation Modeling and Analysis, 5th ed., 2015, section 9.4).
 */
export class PooledRecords {
  readonly records: readonly ReplicationRecord[];

  /** @param records One or more records in replication order, so that rounding is deterministic. */
  constructor(records: readonly ReplicationRecord[]) {
    if (records.length === 0) throw new Error("PooledRecords: no replications");
    this.records = records;
  }

  journey(index: number): RecordSelector<JourneyRecord> {
    return ({ journeys }) => requireEntry(journeys[index], "journey", index);
  }

  node(index: number): RecordSelector<NodeRecord> {
    return ({ nodes }) => requireEntry(nodes[index], "node", index);
  }

  station(index: number): RecordSelector<StationRecord> {
    return ({ stations }) => requireEntry(stations[index], "station", index);
  }

  edge(index: number): RecordSelector<EdgeRecord> {
    return ({ edges }) => requireEntry(edges[index], "edge", index);
  }

  perSecond(count: RecordSelector<number>): PooledMetric {
    return this.average((record) => rate(count(record), record.measuredMs));
  }

  /** Converts a time-weighted sum over the measurement period to an average. */
  timeAverage(integralMs: RecordSelector<number>): PooledMetric {
    return this.average((record) => (record.measuredMs === 0 ? 0 : integralMs(record) / record.measuredMs));
  }

  average(select: RecordSelector<number>): PooledMetric {
    const values = this.records.map(select);
    return { value: meanOf(values), halfWidth95: halfWidthOf(meanInterval(values)) };
  }

  /** Returns null if the denominator is 0 in every replication. */
  ratio(numerator: RecordSelector<number>, denominator: RecordSelector<number>): PooledMetric | null {
    const denominators = this.records.map(denominator);
    const sum = denominators.reduce((total, item) => total + item, 0);
    if (sum === 0) return null;
    const value = this.records.reduce((total, record) => total + numerator(record), 0) / sum;
    const { length } = this.records;
    if (length < 2 || denominators.some((item) => item === 0)) return { value, halfWidth95: null };
    const squares = this.records.reduce((total, record, index) => {
      const deviation = numerator(record) / (denominators[index] ?? 1) - value;
      return total + deviation * deviation;
    }, 0);
    return { value, halfWidth95: studentTFactor(CONFIDENCE, length - 1) * Math.sqrt(squares / (length - 1) / length) };
  }

  mean(sample: RecordSelector<SketchData>): Measured {
    const means = this.records.map((record) => {
      const { sum, total } = sample(record);
      return total === 0 ? Number.NaN : sum / total;
    });
    const estimate = meanInterval(means);
    if (estimate.kind === "interval") return toMeasured(estimate, null);
    // A single replication gives a mean without a confidence interval.
    const fallbackValue = means.length === 1 && Number.isFinite(means[0]) ? meanOf(means) : null;
    return toMeasured(means.length === 1 && fallbackValue === null ? noObservations : estimate, fallbackValue);
  }

  /** @param probabilities The percentiles, each strictly between 0 and 1. */
  percentiles(sample: RecordSelector<SketchData>, probabilities: readonly number[]): readonly Measured[] {
    const sketches = this.records.map((record) => deserializeSketch(sample(record)));
    return probabilities.map((probability) => {
      const shortfall = findQuantileShortfall(sketches, probability);
      if (shortfall !== null) return toMeasured(shortfall, null);
      const fallbackValue = sketches.length === 1 ? (sketches[0]?.quantile(probability) ?? null) : null;
      return withSketchError(toMeasured(quantileInterval(sketches, probability), fallbackValue));
    });
  }

  /** Returns the sample size summed over all replications. */
  observations(sample: RecordSelector<SketchData>): number {
    return this.records.reduce((sum, record) => sum + sample(record).total, 0);
  }
}

/** Widens the interval by the sketch's relative error, which is independent of the sampling error. */
function withSketchError(measured: Measured): Measured {
  const { value, halfWidth95 } = measured;
  if (value === null || halfWidth95 === null) return measured;
  const sketchError = quantileRelativeError * value;
  return { value, halfWidth95: Math.sqrt(halfWidth95 * halfWidth95 + sketchError * sketchError) };
}

const noObservations: Estimate = { kind: "too-short", reason: "observations", has: 0, needs: 1 };

function requireEntry<Entry>(entry: Entry | undefined, table: string, index: number): Entry {
  if (entry === undefined) throw new Error(`PooledRecords: ${table} ${index} doesn't exist`);
  return entry;
}

function rate(count: number, measuredMs: number): number {
  return measuredMs === 0 ? 0 : (count * 1000) / measuredMs;
}

function meanOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function halfWidthOf(estimate: Estimate): number | null {
  return estimate.kind === "interval" ? estimate.halfWidth : null;
}

/** @param fallbackValue The value to report if there is no confidence interval. */
function toMeasured(estimate: Estimate, fallbackValue: number | null): Measured {
  if (estimate.kind === "interval") return { value: estimate.value, halfWidth95: estimate.halfWidth };
  return { value: fallbackValue, halfWidth95: null, reason: describeShortfall(estimate) };
}

function describeShortfall({ reason, has, needs }: Extract<Estimate, { kind: "too-short" }>): string {
  switch (reason) {
    case "replications":
      return `A confidence interval requires at least ${needs} runs, but there is only ${has}.`;
    case "observations":
      return "At least one run had no observations.";
    case "tail-observations":
      return `Each run needs ${needs} observations beyond this percentile, but one has only ${has}.`;
  }
}
