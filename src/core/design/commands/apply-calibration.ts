import { nonEmpty } from "#src/core/util/collections.ts";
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
  applyEach,
  applyIfValid,
  type CommandResult,
  checkRecord,
  recordPath,
  rejectUnknownId,
  withField,
} from "./command-result.ts";
import { nodeCommand, withRecord } from "./edit-record.ts";
import { setSettings } from "./setting-commands.ts";

export interface FittedSetting {
  readonly node: string;
  readonly setting: string;
  /** Null resets the setting. */
  readonly value: JsonValue;
  /** Null if the setting changes only to keep something else the same. */
  readonly status: CalibrationStatus | null;
}

interface CalibrationArgs {
  readonly target: MeasurementTarget;
  /** They replace the target's measurements. */
  readonly measurements: readonly Measurement[];
  readonly changes: readonly FittedSetting[];
  readonly kinds: KindDirectory;
}

/** Stores a component's or journey's measurements, and sets and labels the settings that were fitted to them. */
export const applyCalibration: Command<CalibrationArgs> = (design, { target, measurements, changes, kinds }) => {
  const measured = setMeasurements(design, target, measurements);
  if (!measured.ok) return measured;
  return applyEach(
    measured.value,
    Map.groupBy(changes, ({ node }) => node),
    (changed, [id, own]) => setFitted(changed, { id, changes: own, kinds }),
  );
};

function setMeasurements(design: Design, { type, id }: MeasurementTarget, list: readonly Measurement[]): CommandResult {
  const table = type === "component" ? "nodes" : "journeys";
  const errors = new ValidationErrorList();
  const path = recordPath(design, table, id);
  const schema = type === "component" ? nodeMeasurementsSchema : journeyMeasurementsSchema;
  const measurements = checkRecord<readonly Measurement[]>(schema, list, [...path, "measurements"], errors) ?? [];
  checkMeasurements(measurements, path, errors);
  const record = design[table].get(id);
  if (record === undefined) return rejectUnknownId(table, id);
  return applyIfValid(errors, () =>
    withRecord(design, table, withField(record, "measurements", nonEmpty(measurements))),
  );
}

const setFitted = nodeCommand<Pick<CalibrationArgs, "changes" | "kinds">>((design, node, { changes, kinds }) => {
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
  return setSettings(withRecord(design, "nodes", labeled), { id: node.id, settings, kinds });
});
