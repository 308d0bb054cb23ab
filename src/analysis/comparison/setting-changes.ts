import { formatDistribution, formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import { labelPhrases } from "#src/core/design/geometry/label-phrases.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { isObject, type UnknownRecord } from "#src/core/util/collections.ts";
import { formatPercent, inSentence } from "#src/core/util/format.ts";
import { sameJson } from "#src/core/util/same-json.ts";

/** The properties that component and connection form fields have in common. */
type Field = Pick<SettingField, "name" | "title" | "unit" | "defaultValue" | "choices">;

/** Describes each changed setting in form order: "1 → 2 instances", "timeout 200 ms → 1 s". */
export function describeSettingChanges(
  fields: readonly Field[],
  before: UnknownRecord,
  after: UnknownRecord,
): readonly string[] {
  return fields.flatMap((field) => {
    const [previous, current] = [before, after].map((settings) => settings[field.name] ?? field.defaultValue ?? null);
    return sameJson(previous, current) ? [] : [describeSettingChange(field, previous, current)];
  });
}

function describeSettingChange(field: Field, previous: unknown, current: unknown): string {
  const title = inSentence(field.title);
  if (isCompound(previous) && isCompound(current)) return `${title} changed`;
  if (field.name === "condition") return describeCondition(field, current);
  // The canvas shows less than one call per request as a percentage.
  if (field.name === "calls" && isFraction(previous) && isFraction(current))
    return `${formatPercent(previous)} → ${formatPercent(current)} ${labelPhrases.ofRequests}`;
  if (previous === null) return `${title} set to ${formatValue(field, current)}`;
  const transition = `${formatValue(field, previous)} → ${formatValue(field, current)}`;
  // Counts read better with the noun last: "1 → 2 instances".
  const isCounted = field.unit === "count" && /^[a-z]+s$/.test(title) && current !== null;
  return isCounted ? `${transition} ${title}` : `${title} ${transition}`;
}

const isFraction = (value: unknown): value is number => typeof value === "number" && value <= 1;

function describeCondition(field: Field, condition: unknown): string {
  if (condition === null) return "no longer has a set condition";
  return condition === "always" ? "now always called" : `now called only ${formatValue(field, condition)}`;
}

/** Whether a value is an object that has no short description. */
function isCompound(value: unknown): boolean {
  return isObject(value) && formatDistribution(value) === null;
}

function formatValue({ unit, choices = [] }: Field, value: unknown): string {
  if (isCompound(value)) return "custom";
  const chosen = choices.find((choice) => choice.value === value)?.title;
  // Drop the explanation that follows the colon in a choice's title.
  return chosen === undefined ? formatSetting(value, unit) || "none" : inSentence(chosen.split(":")[0] ?? chosen);
}
