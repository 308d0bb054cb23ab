import * as v from "valibot";
import { filterKeys, hasKeys } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Design, DesignNode, Journey, Settings } from "./document.ts";
import { limits } from "./limits.ts";
import { flag, integerIn, label, listOf, numberIn, type Parsed, ratio, recordOf } from "./schema-builders.ts";

/** The latency statistics of a measurement. The percentiles are in ascending order. */
export const latencyKeys = ["meanMs", "p50Ms", "p90Ms", "p95Ms", "p99Ms"] as const;

export type LatencyKey = (typeof latencyKeys)[number];

export type Latencies = { readonly [Key in LatencyKey]?: number };

/** The observed behavior of a component or journey at one load. It affects no metric. */
export type Measurement = Parsed<typeof measurementSchema>;

/** The component or journey that was measured. */
export interface MeasurementTarget {
  readonly type: "component" | "journey";
  readonly id: string;
}

type MeasurementsSchema = v.GenericSchema<unknown, readonly Measurement[]>;

const time = v.exactOptional(numberIn({ above: 0, most: limits.measuredValue }));

const entries = {
  /** Completed requests across all instances, including failed ones. */
  ratePerSecond: v.exactOptional(numberIn({ above: 0, most: limits.measuredValue })),
  /** The user count of a closed-loop test. */
  users: v.exactOptional(integerIn({ least: 1, most: limits.users })),
  thinkTimeMs: v.exactOptional(numberIn({ least: 0, most: limits.measuredValue })),
  meanMs: time,
  p50Ms: time,
  p90Ms: time,
  p95Ms: time,
  p99Ms: time,
  errorRate: v.exactOptional(ratio),
  /** The sample size. */
  requests: v.exactOptional(integerIn({ least: 1 })),
  /** More requests arrived than completed, so the rate is the capacity and the latency is a growing backlog. */
  overloaded: v.exactOptional(flag),
  /** No other traffic ran, as is usual in a load test. */
  isolated: v.exactOptional(flag),
  source: v.exactOptional(label),
};

export const journeyMeasurementsSchema: MeasurementsSchema = listOf(recordOf(entries), limits.measurements);

const measurementSchema = recordOf({
  ...entries,
  /** Only a component has a utilization and an instance count. */
  utilization: v.exactOptional(numberIn({ above: 0, most: 1 })),
  instances: v.exactOptional(integerIn({ least: 1, most: limits.measuredInstances })),
});

export const nodeMeasurementsSchema: MeasurementsSchema = listOf(measurementSchema, limits.measurements);

/** Finds values that contradict each other. It accepts an unvalidated record, and ignores values of the wrong type. */
export function findMeasurementError(
  measurement: Measurement,
): { readonly key: keyof Measurement | null; readonly message: string; readonly expected: string } | null {
  if (measurement.ratePerSecond === undefined && measurement.users === undefined)
    return { key: null, message: "The measurement has no load.", expected: "a rate or a user count" };
  if (measurement.thinkTimeMs !== undefined && measurement.users === undefined)
    return { key: "thinkTimeMs", message: "A think time requires a user count.", expected: "a user count" };
  const percentiles = latencyKeys.slice(1).filter((key) => typeof measurement[key] === "number");
  for (const [index, key] of percentiles.entries()) {
    const lower = percentiles[index - 1] ?? key;
    if (Number(measurement[key]) >= Number(measurement[lower])) continue;
    const message = `${key.slice(0, -2)} is below ${lower.slice(0, -2)}.`;
    return { key, message, expected: `at least ${measurement[lower]} ms` };
  }
  return null;
}

export function targetRecordOf(design: Design, { type, id }: MeasurementTarget): DesignNode | Journey | undefined {
  return type === "component" ? design.nodes.get(id) : design.journeys.get(id);
}

export function targetNameOf(design: Design, target: MeasurementTarget): string {
  return targetRecordOf(design, target)?.name ?? target.id;
}

export function measurementsOf(design: Design, target: MeasurementTarget): readonly Measurement[] {
  return targetRecordOf(design, target)?.measurements ?? [];
}

/** `calibrated`: measurements determine the value. `estimated`: they only show that the old value was too low. */
export type CalibrationStatus = "calibrated" | "estimated";

/** Returns null if calibration didn't set the value, or if it has changed since. */
export function calibrationStatusOf(
  node: Pick<DesignNode, "settings" | CalibrationStatus>,
  key: string,
): CalibrationStatus | null {
  const has = (fitted: Settings | undefined): boolean =>
    fitted !== undefined && Object.hasOwn(fitted, key) && sameJson(fitted[key], node.settings?.[key]);
  return has(node.calibrated) ? "calibrated" : has(node.estimated) ? "estimated" : null;
}

/** Forgets the fitted values that the settings no longer have. */
export function withCurrentCalibration(node: DesignNode): DesignNode {
  const { calibrated, estimated, ...rest } = node;
  if (calibrated === undefined && estimated === undefined) return node;
  const current = (status: CalibrationStatus) => {
    const kept = filterKeys(node[status] ?? {}, (key) => calibrationStatusOf(node, key) === status);
    return hasKeys(kept) && { [status]: kept };
  };
  return { ...rest, ...current("calibrated"), ...current("estimated") };
}
