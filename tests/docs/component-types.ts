import { catalog } from "#library/catalog.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { groupBy, maxBy } from "#src/core/util/collections.ts";
import { anchorOf } from "#src/editor/manual/load-manual-page.ts";
import { categoryTitles } from "#src/editor/shared/components/category-titles.ts";
import { formatTable, inlineCode } from "./pages.ts";

const kinds = [...catalog.values()];
const fields = kinds.flatMap(({ form }) => form);

function formatDefault({ defaultValue, source }: SettingField): string {
  if (defaultValue === undefined) return "By type";
  const value =
    typeof defaultValue === "number"
      ? defaultValue.toLocaleString("en-US", { maximumFractionDigits: 20 })
      : JSON.stringify(defaultValue);
  return source.confidence === "estimate" && defaultValue !== null ? `${value}†` : value;
}

function formatLabel({ title, choices, unit }: SettingField): string {
  if (choices !== undefined)
    return `${title}: ${choices
      .map(({ value }) => inlineCode(value || '""'))
      .sort()
      .join(", ")}`;
  return unit === "count" || title.includes(unit) ? title : `${title} (${unit})`;
}

const formatSettings = (settings: readonly SettingField[]): string =>
  formatTable(
    ["Setting", "Label", "Default"],
    settings.map((field) => [inlineCode(field.name), formatLabel(field), formatDefault(field)]),
  );

const mostCommon = (uses: readonly SettingField[], format: (field: SettingField) => string): readonly SettingField[] =>
  maxBy([...groupBy(uses, format).values()], ({ length }) => length) ?? [];

/** These defaults characterize a type, so each type lists its own. */
const alwaysListed = new Set(["concurrency", "capacityPerSecond", "latencyMs"]);

/** The settings that several types have, each with its most common label and default. */
const sharedSettings = [...groupBy(fields, ({ name }) => name).values()].flatMap((sameName) => {
  const uses = mostCommon(sameName, formatLabel);
  const [usual] = mostCommon(uses, formatDefault);
  if (uses.length < 2 || usual === undefined) return [];
  const hasUsualDefault = !alwaysListed.has(usual.name);
  return {
    ...usual,
    defaultValue: hasUsualDefault ? usual.defaultValue : undefined,
    group: uses.length > 0.75 * kinds.length ? "Common" : usual.group,
  };
});
const sharedGroups = [...groupBy(sharedSettings, ({ group }) => group)];

const sharedSettingOf = (field: SettingField): SettingField | undefined =>
  sharedSettings.find((shared) => shared.name === field.name && formatLabel(shared) === formatLabel(field));

/** Names the groups that a type has most of, and its other shared settings one by one. */
function listSharedSettings(form: readonly SettingField[]): readonly string[] {
  const used = new Set(form.map(sharedSettingOf));
  const groups: string[] = [];
  const singles: string[] = [];
  for (const [group, settings] of sharedGroups) {
    const present = settings.filter((field) => used.has(field)).map(({ name }) => inlineCode(name));
    const missing = settings.filter((field) => !used.has(field)).map(({ name }) => inlineCode(name));
    const link = `[${group}](#shared-${anchorOf(group)})`;
    if (missing.length === 0) groups.push(link);
    else if (missing.length + 2 < present.length) groups.push(`${link} (except ${missing.join(", ")})`);
    else singles.push(...present);
  }
  return [...groups, ...singles];
}

function formatType({ id, title, summary, form }: (typeof kinds)[number]): readonly string[] {
  const shared = listSharedSettings(form);
  const defaults = form
    .filter((field) => formatDefault(sharedSettingOf(field) ?? field) !== formatDefault(field))
    .map((field) => `${inlineCode(field.name)} ${formatDefault(field)}`);
  const own = form.filter((field) => sharedSettingOf(field) === undefined);
  return [
    `### ${title} (${inlineCode(id)})`,
    summary,
    ...(shared.length === 0 ? [] : [`**Settings:** ${shared.join(", ")}`]),
    ...(defaults.length === 0 ? [] : [`**Defaults:** ${defaults.join("; ")}`]),
    ...(own.length === 0 ? [] : [formatSettings(own)]),
  ];
}

/** Formats the settings of every component type. Shared settings are listed only once. */
export function formatComponentTypes(): string {
  return [
    ...Object.entries(categoryTitles).flatMap(([category, categoryTitle]) => [
      `## ${categoryTitle}`,
      ...kinds.filter((kind) => kind.category === category).flatMap(formatType),
    ]),
    "## Shared settings",
    ...sharedGroups.flatMap(([group, settings]) => [`### Shared: ${group}`, formatSettings(settings)]),
  ].join("\n\n");
}
