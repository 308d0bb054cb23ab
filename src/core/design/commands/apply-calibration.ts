import type { Command, Design, JsonValue } from "../document.ts";
import { checkMeasurements } from "../file/check-measurements.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import { confirmGuesses } from "../guesses.ts";
import type { KindDirectory } from "../kind-directory.ts";
import {
  type CalibrationStatus,
  journeyMeasurementsSchema,
  type Measurement,
  type MeasurementTarget,
  nodeMeasurementsSchema,
  withCurrentCalibration,
} from "../measurements.ts";
import {
  applyIfValid,
  type CommandResult,
  checkRecord,
  omit,
  put,
  recordPath,
  rejectUnknownId,
} from "./command-result.ts";
import { setSettings } from "./setting-commands.ts";

export interface FittedSetting {
  readonly node: string;
  readonly setting: string;
  /** Null resets the setting. */
  readonly value: JsonValue;
  /** Null if the setting changes only to keep something else the same. */
  readonly status: CalibrationStatus | null;
}

export interface CalibrationArgs {
  readonly target: MeasurementTarget;
  /** They replace the target's measurements. */
  readonly measurements: readonly Measurement[];
  readonly changes: readonly FittedSetting[];
  readonly kinds: KindDirectory;
}

/** Stores a component's or journey's measurements, and sets and labels the settings that were fitted to them. */
export const applyCalibration: Command<CalibrationArgs> = (design, { target, measurements, changes, kinds }) => {
  let result = setMeasurements(design, target, measurements);
  for (const id of new Set(changes.map(({ node }) => node))) {
    if (!result.ok) break;
    const own = changes.filter(({ node }) => node === id);
    result = setFitted(result.value, id, own, kinds);
  }
  return result;
};

function setMeasurements(design: Design, { type, id }: MeasurementTarget, list: readonly Measurement[]): CommandResult {
  const table = type === "component" ? "nodes" : "journeys";
  const errors = new ValidationErrorList();
  const path = recordPath(design, table, id);
  const schema = type === "component" ? nodeMeasurementsSchema : journeyMeasurementsSchema;
  const measurements = checkRecord<readonly Measurement[]>(schema, list, [...path, "measurements"], errors) ?? [];
  checkMeasurements(measurements, path, errors);
  const field = measurements.length > 0 && { measurements };
  const [node, journey] = [design.nodes.get(id), design.journeys.get(id)];
  if (type === "component" && node !== undefined) {
    const nodes = put(design.nodes, { ...omit(node, "measurements"), ...field });
    return applyIfValid(errors, () => ({ ...design, nodes }));
  }
  if (type === "component" || journey === undefined) return rejectUnknownId(table, id);
  const journeys = put(design.journeys, { ...omit(journey, "measurements"), ...field });
  return applyIfValid(errors, () => ({ ...design, journeys }));
}

function setFitted(design: Design, id: string, changes: readonly FittedSetting[], kinds: KindDirectory): CommandResult {
  const node = design.nodes.get(id);
  if (node === undefined) return rejectUnknownId("nodes", id);
  const keys = changes.map(({ setting }) => setting);
  const merge = (before: object | undefined, fitted: readonly FittedSetting[]) =>
    Object.fromEntries([
      ...Object.entries(before ?? {}).filter(([key]) => !keys.includes(key)),
      ...fitted.flatMap(({ setting, value }) => (value === null ? [] : [[setting, value]])),
    ]);
  const withStatus = (wanted: CalibrationStatus) => changes.filter(({ status }) => status === wanted);
  const settings = merge(node.settings, changes);
  const labeled = withCurrentCalibration({
    ...confirmGuesses(node, keys),
    settings,
    calibrated: merge(node.calibrated, withStatus("calibrated")),
    estimated: merge(node.estimated, withStatus("estimated")),
  });
  return setSettings({ ...design, nodes: put(design.nodes, labeled) }, { id, settings, kinds });
}
