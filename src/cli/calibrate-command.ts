import { basename } from "node:path";
import { isMatch } from "#src/analysis/calibration/format-comparison.ts";
import { calibrateDesign, readRuns } from "#src/api/calibrate-design.ts";
import { formatCalibration, formatReadings } from "#src/api/calibration-summary.ts";
import { DesignError } from "#src/api/design-error.ts";
import { calibrationJson, readingsJson } from "#src/api/json/calibration-json.ts";
import { printDesign } from "#src/api/print-design.ts";
import type { CalibrateOptions } from "#src/api/types.ts";
import { maxLoadTestBytes } from "#src/io/load-tests/detect-load-test.ts";
import type { NamedRun } from "#src/io/measurements/to-measurements.ts";
import { exitCodeFor, InvalidInputError } from "./cli-errors.ts";
import { readBytes, withDesign } from "./read-design.ts";
import { formatJson, type OutputFlags, type Print, printToStderr, STDIO_PATH } from "./standard-streams.ts";
import { writeDesign } from "./write-design.ts";
import { assertNoneExist } from "./write-output.ts";

interface CalibrateCommandOptions extends Omit<CalibrateOptions, "results" | "measurements">, OutputFlags {
  readonly out?: string;
  readonly force?: boolean;
}

function readResults(files: readonly string[]): readonly NamedRun[] {
  try {
    return files.flatMap((file) => readRuns(file, readBytes(file, maxLoadTestBytes)));
  } catch (error) {
    throw error instanceof DesignError ? new InvalidInputError(error.message.split("\n")) : error;
  }
}

export function printReadings(files: readonly string[], isJson: boolean, print: Print): void {
  const readings = readResults(files);
  print(isJson ? formatJson(readingsJson(readings)) : formatReadings(readings).join("\n"));
}

/** Fits a design to load test results. Returns exit code 1 if `check` is set and the fit doesn't match them. */
export async function calibrateFile(
  file: string,
  results: readonly string[],
  { out, force = false, json = false, check = false, ...options }: CalibrateCommandOptions,
  print: Print,
): Promise<number> {
  if (out === STDIO_PATH && json) throw new InvalidInputError(["--json and --out - can't both use standard output"]);
  if (out !== undefined && out !== STDIO_PATH) assertNoneExist([out], force);
  // The design stores each file's name, and a path could name the user.
  const readings = readResults(results).map((named) => ({ ...named, file: basename(named.file) }));
  return withDesign(file, {}, (original) => {
    const { report, design } = calibrateDesign(original, readings, options);
    const metrics = report.after.flatMap((comparison) => comparison.metrics);
    const isFitted = report.refusals.length === 0 && metrics.length > 0 && metrics.every(isMatch);
    const hint =
      out === undefined && report.changes.length > 0 ? ["", "To save the calibrated design, add --out FILE."] : [];
    const summary = [...formatCalibration(original, report), ...hint].join("\n");
    if (out !== undefined) writeDesign(file, out, printDesign(design), force);
    if (out === STDIO_PATH) printToStderr(summary);
    else print(json ? formatJson(calibrationJson(report)) : summary);
    return exitCodeFor(check && (!isFitted || report.unread !== undefined));
  });
}
