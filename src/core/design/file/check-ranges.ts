import { isPlainRecord, ownField } from "../json-value.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { checkRangeBound, edgeNumberOf, edgeNumberSettings, isValidEdgeSetting } from "../ranges.ts";
import { describeUnknownKey } from "./check-shape.ts";
import { type Path, quote, type RawRecord, type ValidationErrorList } from "./validation-error.ts";

interface RangeRules {
  /** Returns the setting's effective value, null if it has no value, or undefined if it isn't a numeric setting. */
  numberOf(name: string): number | null | undefined;
  readonly numericSettings: readonly string[];
  /** Returns a description of the expected value if the bound is invalid, or null if it's valid. */
  checkBound(name: string, bound: number): string | null;
}

/**
 * Checks that each range belongs to a numeric setting, includes the setting's effective value, and has valid bounds.
 */
export function checkNodeRanges(node: RawRecord, kinds: KindDirectory, errors: ValidationErrorList): void {
  const kind = ownField(node.fields, "kind");
  if (typeof kind !== "string" || !kinds.has(kind)) return;
  const settings = ownField(node.fields, "settings") ?? {};
  checkRanges(
    node,
    {
      numberOf: (name) => kinds.numberOf(kind, settings, name),
      numericSettings: kinds.numericSettings(kind),
      checkBound: (name, bound) => checkRangeBound({ kind, settings }, name, bound, kinds)[0]?.expected ?? null,
    },
    errors,
  );
}

export function checkEdgeRanges(edge: RawRecord, errors: ValidationErrorList): void {
  const settings = ownField(edge.fields, "settings") ?? {};
  checkRanges(
    edge,
    {
      numberOf: (name) => edgeNumberOf(settings, name),
      numericSettings: edgeNumberSettings,
      checkBound: (name, bound) => (isValidEdgeSetting(name, bound) ? null : `a valid value for ${quote(name)}`),
    },
    errors,
  );
}

/** Checks the range of a journey's rate. The schema rejects ranges on other keys. */
export function checkJourneyRanges(journey: RawRecord, errors: ValidationErrorList): void {
  const rate = ownField(journey.fields, "ratePerSecond");
  checkRanges(
    journey,
    {
      numberOf: (name) => (name !== "ratePerSecond" ? undefined : typeof rate === "number" ? rate : null),
      numericSettings: ["ratePerSecond"],
      checkBound: (_name, bound) => (bound >= 0 ? null : "a number of at least 0"),
    },
    errors,
  );
}

function checkRanges(record: RawRecord, rules: RangeRules, errors: ValidationErrorList): void {
  const ranges = ownField(record.fields, "ranges");
  if (!isPlainRecord(ranges)) return;
  for (const [name, range] of Object.entries(ranges)) {
    const path = [...record.path, "ranges", name];
    const value = rules.numberOf(name);
    if (value === undefined) {
      errors.add({
        code: "unknown-key",
        path,
        message: `${quote(name)} doesn't support a range.`,
        expected: describeUnknownKey(name, rules.numericSettings).expected,
        atKey: true,
      });
    } else if (Array.isArray(range)) {
      checkBounds(path, name, value, range, rules, errors);
    }
  }
}

function checkBounds(
  path: Path,
  name: string,
  value: number | null,
  [low, high]: readonly unknown[],
  rules: RangeRules,
  errors: ValidationErrorList,
): void {
  if (typeof low !== "number" || typeof high !== "number") return;
  if (value === null) {
    const message = `${quote(name)} has a range but no value.`;
    errors.add({ code: "bad-value", path, message, expected: `a value for ${quote(name)} between ${low} and ${high}` });
    return;
  }
  for (const [index, bound] of [low, high].entries()) {
    const expected = rules.checkBound(name, bound);
    if (expected === null) continue;
    const message = `${bound} is not a valid ${index === 0 ? "lower" : "upper"} bound for ${quote(name)}.`;
    errors.add({ code: "bad-value", path: [...path, index], message, expected });
  }
  if (value >= low && value <= high) return;
  const message = `${quote(name)} is ${value}, which is outside its range of ${low} to ${high}.`;
  errors.add({ code: "bad-value", path, message, expected: `a range that includes ${value}` });
}
