import type { UnknownRecord } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { currentVersion } from "../design-schema.ts";
import { isPlainRecord } from "../json-value.ts";
import { describeValue, type ValidationError } from "./validation-error.ts";

/**
 * A migration from one file version to the next. Never edit a released step, and add a stored design of its version
 * along with it.
 */
interface UpgradeStep {
  /** The input version. The step outputs version `from + 1`. */
  readonly from: number;
  /** A pure function that returns a new object. The input hasn't been validated yet. */
  readonly upgrade: (file: UnknownRecord) => Record<string, unknown>;
}

/** One step for each earlier version, in order. The list is empty because version 1 is the current version. */
export const upgradeSteps: readonly UpgradeStep[] = [];

export interface UpgradeChain {
  readonly current: number;
  readonly steps: readonly UpgradeStep[];
}

const releasedChain: UpgradeChain = { current: currentVersion, steps: upgradeSteps };

/**
 * Migrates a file from any released version to the current version. Rejects files that aren't designs or have a newer
 * version.
 */
export function upgradeToCurrent(
  raw: unknown,
  chain: UpgradeChain = releasedChain,
): Result<UnknownRecord, ValidationError> {
  if (!isPlainRecord(raw))
    return shapeError([], `The document is ${describeValue(raw)}.`, 'an object with "format": "plimsoll"');
  if (!Object.hasOwn(raw, "format")) return shapeError([], '"format" is missing.', 'the string "plimsoll"', "format");
  const format = typeof raw["format"] === "string" ? raw["format"].normalize("NFKC").trim().toLowerCase() : "";
  if (format !== "plimsoll") {
    return shapeError(["format"], `"format" is ${describeValue(raw["format"])}.`, 'the string "plimsoll"');
  }
  if (!Object.hasOwn(raw, "version")) {
    return shapeError([], '"version" is missing.', describeVersions(chain), "version");
  }
  const rawVersion = raw["version"];
  // Accept quoted versions such as "1" and "1.0".
  const version = typeof rawVersion === "string" && /^\d+(?:\.0+)?$/.test(rawVersion) ? Number(rawVersion) : rawVersion;
  if (typeof version !== "number" || !Number.isSafeInteger(version) || version < 1) {
    return shapeError(["version"], `"version" is ${describeValue(version)}.`, describeVersions(chain));
  }
  if (version > chain.current) {
    return fail({
      code: "unsupported-version",
      path: ["version"],
      message: `File version ${version} requires a newer release of Plimsoll.`,
      expected: `version ${chain.current} or earlier`,
    });
  }
  let file: UnknownRecord = version === rawVersion && format === raw["format"] ? raw : { ...raw, format, version };
  for (const step of chain.steps) {
    if (step.from >= version) file = { ...step.upgrade(file), version: step.from + 1 };
  }
  return succeed(file);
}

function describeVersions(chain: UpgradeChain): string {
  return chain.current === 1 ? "the number 1" : `an integer from 1 to ${chain.current}`;
}

function shapeError(
  path: string[],
  message: string,
  expected: string,
  missing?: string,
): Result<never, ValidationError> {
  return fail({ code: "shape", path: missing === undefined ? path : [...path, missing], message, expected });
}
