import type { UnknownRecord } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { isPlainRecord } from "../json-value.ts";
import { currentVersion } from "./format-version.ts";
import { describeValue, type ValidationError } from "./validation-error.ts";

interface VersionedFile {
  readonly file: UnknownRecord;
  readonly version: number;
}

const knownVersions = `an integer from 1 to ${currentVersion}`;

/** Rejects files that aren't designs, or that have a newer version. */
export function readVersion(raw: unknown): Result<VersionedFile, ValidationError> {
  if (!isPlainRecord(raw))
    return shapeError([], `The document is ${describeValue(raw)}.`, 'an object with "format": "plimsoll"');
  if (!Object.hasOwn(raw, "format")) return shapeError([], '"format" is missing.', 'the string "plimsoll"', "format");
  const format = typeof raw["format"] === "string" ? raw["format"].normalize("NFKC").trim().toLowerCase() : "";
  if (format !== "plimsoll") {
    return shapeError(["format"], `"format" is ${describeValue(raw["format"])}.`, 'the string "plimsoll"');
  }
  if (!Object.hasOwn(raw, "version")) {
    return shapeError([], '"version" is missing.', knownVersions, "version");
  }
  const rawVersion = raw["version"];
  // Accept quoted versions such as "1" and "1.0".
  const version = typeof rawVersion === "string" && /^\d+(?:\.0+)?$/.test(rawVersion) ? Number(rawVersion) : rawVersion;
  if (typeof version !== "number" || !Number.isSafeInteger(version) || version < 1) {
    return shapeError(["version"], `"version" is ${describeValue(version)}.`, knownVersions);
  }
  if (version > currentVersion) {
    return fail({
      code: "unsupported-version",
      path: ["version"],
      message: `File version ${version} requires a newer release of Plimsoll.`,
      expected: `version ${currentVersion} or earlier`,
    });
  }
  return succeed({ file: { ...raw, format, version }, version });
}

function shapeError(
  path: string[],
  message: string,
  expected: string,
  missing?: string,
): Result<never, ValidationError> {
  return fail({ code: "shape", path: missing === undefined ? path : [...path, missing], message, expected });
}
