import { sum, sumBy } from "#src/core/util/collections.ts";
import { type Estimate, meanInterval, PooledSample, ratioInterval } from "../confidence-interval.ts";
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

/**
 * Pools independent replications into metrics with confidence intervals (see `confidence-interval.ts`). Rates, means,
 * and percentiles weight each replication by its length or its number of observations, so replications can differ in
 * length.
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
    return this.timeAverage((record) => count(record) * 1000);
  }

  /** Converts a time-weighted sum over the measurement period to an average. */
  timeAverage(integralMs: RecordSelector<number>): PooledMetric {
    return this.ratio(integralMs, ({ measuredMs }) => measuredMs) ?? this.average(() => 0);
  }

  average(select: RecordSelector<number>): PooledMetric {
    const values = this.records.map(select);
    return { value: meanOf(values), halfWidth95: halfWidthOf(meanInterval(values)) };
  }

  /** Returns null if the denominator is 0 in every replication. */
  ratio(numerator: RecordSelector<number>, denominator: RecordSelector<number>): PooledMetric | null {
    const { value, halfWidth95 } = this.measuredRatio(numerator, denominator);
    return value === null ? null : { value, halfWidth95 };
  }

  mean(sample: RecordSelector<SketchData>): Measured {
    return this.measuredRatio(
      (record) => sample(record).sum,
      (record) => sample(record).total,
    );
  }

  private measuredRatio(numerator: RecordSelector<number>, denominator: RecordSelector<number>): Measured {
    const numerators = this.records.map(numerator);
    const denominators = this.records.map(denominator);
    return toMeasured(ratioInterval(numerators, denominators), () => meanOf(numerators) / meanOf(denominators));
  }

  /** @param probabilities The percentiles, each strictly between 0 and 1. */
  percentiles(sample: RecordSelector<SketchData>, probabilities: readonly number[]): readonly Measured[] {
    const pooled = new PooledSample(this.records.map((record) => deserializeSketch(sample(record))));
    return probabilities.map((probability) =>
      withSketchError(toMeasured(pooled.quantileInterval(probability), () => pooled.quantile(probability))),
    );
  }

  /** Returns the sample size summed over all replications. */
  observations(sample: RecordSelector<SketchData>): number {
    return sumBy(this.records, (record) => sample(record).total);
  }
}

/** Widens the interval by the sketch's relative error, which is independent of the sampling error. */
function withSketchError(measured: Measured): Measured {
  const { value, halfWidth95 } = measured;
  if (value === null || halfWidth95 === null) return measured;
  const sketchError = quantileRelativeError * value;
  return { value, halfWidth95: Math.sqrt(halfWidth95 * halfWidth95 + sketchError * sketchError) };
}

function requireEntry<Entry>(entry: Entry | undefined, table: string, index: number): Entry {
  if (entry === undefined) throw new Error(`PooledRecords: ${table} ${index} doesn't exist`);
  return entry;
}

function meanOf(values: readonly number[]): number {
  return sum(values) / values.length;
}

function halfWidthOf(estimate: Estimate): number | null {
  return estimate.kind === "interval" ? estimate.halfWidth : null;
}

/** @param valueOfOneRun A single replication gives a value without a confidence interval. */
function toMeasured(estimate: Estimate, valueOfOneRun: () => number): Measured {
  if (estimate.kind === "interval") return { value: estimate.value, halfWidth95: estimate.halfWidth };
  const value = estimate.reason === "replications" ? valueOfOneRun() : null;
  return { value, halfWidth95: null, reason: describeShortfall(estimate) };
}

function describeShortfall({ reason, has, needs }: Extract<Estimate, { kind: "too-short" }>): string {
  switch (reason) {
    case "replications":
      return `A confidence interval requires at least ${needs} runs, but there is only ${has}.`;
    case "observations":
      return "No run had any observations.";
    case "tail-observations":
      return `The runs are too short for this percentile, which needs ${needs} slower samples and has ${has}.`;
  }
}
