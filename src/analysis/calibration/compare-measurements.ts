import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import {
  type LatencyKey,
  type Measurement,
  type MeasurementTarget,
  measurementsOf,
} from "#src/core/design/measurements.ts";
import { describeLoad, measuredLoadOf } from "./measured-load.ts";
import { predict, saturationPoints } from "./predict.ts";
import { buildReplays, type Replay } from "./replay-design.ts";
import { measuredTargetsOf } from "./targets.ts";

export type ComparedMetric = LatencyKey | "ratePerSecond" | "capacityPerSecond" | "utilization";

export interface MetricComparison {
  readonly metric: ComparedMetric;
  readonly measured: number;
  /** Null if the design is overloaded at the measured load, or can't be analyzed. */
  readonly predicted: number | null;
  /** Predicted / measured − 1. */
  readonly difference: number | null;
}

export interface MeasurementComparison {
  readonly target: MeasurementTarget;
  readonly measurement: Measurement;
  /** A label such as "1,000 req/s" or "32 users". */
  readonly load: string;
  /** Empty if the measurement supports no conclusion. */
  readonly metrics: readonly MetricComparison[];
  /** Why the measurement supports no conclusion. */
  readonly refusal: string | null;
}

/** Predicts each measurement of a component or journey at the load that it was taken at. */
export function compareMeasurements(
  design: Design,
  catalog: Catalog,
  target: MeasurementTarget,
  measurements: readonly Measurement[] = measurementsOf(design, target),
): readonly MeasurementComparison[] {
  if (measurements.length === 0) return [];
  return buildReplays(design, catalog, target, measurements.map(measuredLoadOf)).map((replay) => {
    const { measurement, refusal } = replay.load;
    const metrics = refusal === null ? compareReplay(replay, catalog, target) : [];
    return { target, measurement, load: describeLoad(measurement), metrics, refusal };
  });
}

export function compareAllMeasurements(design: Design, catalog: Catalog): readonly MeasurementComparison[] {
  return measuredTargetsOf(design).flatMap((target) => compareMeasurements(design, catalog, target));
}

function compareReplay(replay: Replay, catalog: Catalog, target: MeasurementTarget): readonly MetricComparison[] {
  const { measurement, ratePerSecond, closed, latencies } = replay.load;
  const compare = (metric: ComparedMetric, measured: number, predicted: number | null = null) => ({
    metric,
    measured,
    predicted,
    difference: predicted === null ? null : predicted / measured - 1,
  });
  if (measurement.overloaded === true) {
    const [first] = saturationPoints(replay, catalog);
    return [compare("capacityPerSecond", ratePerSecond, first && first.load * ratePerSecond)];
  }
  const prediction = predict(replay, catalog);
  // A mean that the users and the rate only imply would repeat the throughput.
  const keys = (Object.keys(latencies) as LatencyKey[]).filter((key) => measurement[key] !== undefined);
  // An open loop's rate is an input, so it's only worth showing if nothing else was measured.
  const hasRate = closed !== null || (keys.length === 0 && measurement.utilization === undefined);
  return [
    ...(hasRate ? [compare("ratePerSecond", ratePerSecond, prediction?.ratePerSecond)] : []),
    ...keys.map((key) => compare(key, latencies[key] ?? 0, prediction?.latencies?.[key])),
    ...(measurement.utilization === undefined
      ? []
      : [compare("utilization", measurement.utilization, prediction?.utilizationOf(target.id))]),
  ];
}
