import { catalog } from "#library/catalog.ts";
import { type Calibration, calibrate } from "#src/analysis/calibration/calibrate.ts";
import { defaultTargetOf, measuredTargetsOf } from "#src/analysis/calibration/targets.ts";
import { unreadField } from "#src/analysis/compile/results/find-unread.ts";
import type { Design } from "#src/core/design/document.ts";
import {
  type Measurement,
  type MeasurementTarget,
  measurementsOf,
  targetRecordOf,
} from "#src/core/design/measurements.ts";
import type { Unread } from "#src/core/results/verdict-report.ts";
import { unique } from "#src/core/util/collections.ts";
import { readLoadTest } from "#src/io/load-tests/read-load-test.ts";
import { caveatsOf, mergeMeasurements, type NamedRun, toMeasurements } from "#src/io/measurements/to-measurements.ts";
import { throwInvalidValue, unwrapOrThrow } from "./design-error.ts";
import type { CalibrateOptions } from "./types.ts";

export interface CalibrationReport extends Calibration {
  readonly unread?: Unread;
  /** The files' caveats, each prefixed with its file's name. */
  readonly caveats: readonly string[];
}

/** Reads the runs in a load test result. Throws a `DesignError` if the content isn't one. */
export function readRuns(file: string, content: string | Uint8Array): readonly NamedRun[] {
  const read = readLoadTest(content);
  if (read.ok) return read.value.map((run) => ({ file, run }));
  const { message, line } = read.problem;
  return throwInvalidValue(line === undefined ? file : `${file}:${line}`, message, "a load test result");
}

/** Adds measurements and load test runs to a component or journey, and fits its settings. */
export function calibrateDesign(
  design: Design,
  readings: readonly NamedRun[],
  options: Omit<CalibrateOptions, "results">,
): { readonly report: CalibrationReport; readonly design: Design } {
  const { endpoint = null, adjust, instances, measurements: typed = [] } = options;
  if (!Array.isArray(typed)) throwInvalidValue("measurements", "isn't an array", "an array of measurements");
  const names = unique(readings.flatMap(({ run }) => run.endpoints.map(({ name }) => name)));
  if (endpoint !== null && !names.includes(endpoint))
    throwInvalidValue("endpoint", "isn't in the results", names.length === 0 ? "no endpoint" : listOf(names));
  const target = targetOf(design, options, readings.length + typed.length === 0);
  if (instances !== undefined && target.type !== "component")
    throwInvalidValue("instances", "applies only to a component", "a component to calibrate");
  const added = [
    ...readings.flatMap((named) => toMeasurements(named, endpoint)),
    ...(typed as readonly Measurement[]),
  ].map((measurement) => (instances === undefined ? measurement : { instances, ...measurement }));
  const measurements = mergeMeasurements(options.replace === true ? [] : measurementsOf(design, target), added);
  if (measurements.length + readings.length === 0)
    throwInvalidValue("$", `"${target.id}" has no measurements`, "a load test result or a measurement");
  const result = unwrapOrThrow(calibrate(design, catalog, { target, measurements, adjust }));
  const caveats = readings.flatMap(({ file, run }) => caveatsOf(run, endpoint).map((caveat) => `${file}: ${caveat}`));
  return {
    design: result.design,
    report: { ...unreadField(design), ...result.calibration, caveats: unique(caveats) },
  };
}

const listOf = (names: readonly string[]): string =>
  `one of ${names
    .slice(0, 20)
    .map((name) => JSON.stringify(name))
    .join(", ")}`;

function targetOf(design: Design, { component, journey }: CalibrateOptions, isRefit: boolean): MeasurementTarget {
  if (component !== undefined && journey !== undefined)
    throwInvalidValue("journey", "can't be combined with a component", "a component or a journey");
  const id = component ?? journey;
  if (id === undefined) {
    const fallback = (isRefit ? measuredTargetsOf(design)[0] : undefined) ?? defaultTargetOf(design);
    return fallback ?? throwInvalidValue("component", "is required for a design without journeys", "a component ID");
  }
  const target = { type: component === undefined ? "journey" : "component", id } as const;
  const ids = [...(component === undefined ? design.journeys : design.nodes).keys()];
  if (targetRecordOf(design, target) === undefined)
    throwInvalidValue(target.type, `"${id}" isn't in the design`, listOf(ids));
  return target;
}
