import { definedFields } from "#src/core/util/collections.ts";
import type { LoadTestRun as RunReport } from "#src/io/load-tests/load-test.ts";
import type { NamedRun } from "#src/io/measurements/to-measurements.ts";
import type { CalibrationReport } from "../calibrate-design.ts";
import type { Calibration, LoadTestRun, MeasurementComparison, Readings } from "../types.ts";

export function calibrationJson(report: CalibrationReport): Calibration {
  return {
    format: "plimsoll-calibration",
    version: 1,
    ...definedFields({ unread: report.unread }),
    adjusted: report.adjusted,
    changes: report.changes.map(({ node, setting, value, status }) => ({ node, setting, value, status })),
    before: report.before.map(measurementJson),
    after: report.after.map(measurementJson),
    refusals: report.refusals,
    notes: report.notes,
    caveats: report.caveats,
  };
}

export function measurementJson({ target, measurement, metrics }: MeasurementComparison): MeasurementComparison {
  return { target, measurement, metrics };
}

export function readingsJson(readings: readonly NamedRun[]): Readings {
  return {
    format: "plimsoll-readings",
    version: 1,
    readings: readings.map(({ file, run }) => ({ file, run: loadTestJson(run) })),
  };
}

export function loadTestJson(run: RunReport): LoadTestRun {
  const { mean, p50, p90, p95, p99 } = run.latencyMs;
  return {
    tool: run.tool,
    requests: run.requests,
    completedPerSecond: run.completedPerSecond,
    errorRate: run.errorRate,
    users: run.users,
    latencyMs: { mean, p50, p90, p95, p99 },
    caveats: run.caveats.map(({ code, message }) => ({ code, message })),
  };
}
