import { catalog } from "#library/catalog.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { anchorOf } from "#src/editor/manual/load-manual-page.ts";
import { categoryTitles } from "#src/editor/shared/components/category-titles.ts";
import { formatTable, inlineCode } from "./pages.ts";

const kinds = [...catalog.values()];
const isProduct = ({ name }: SettingField): boolean => name === "productId";
const fields = kinds.flatMap(({ form }) => form).filter((field) => !isProduct(field));

function formatDefault({ defaultValue, source }: SettingField): string {
  if (defaultValue === undefined) return "By type";
  const value =
    typeof defaultValue === "number"
      ? defaultValue.toLocaleString("en-US", { maximumFractionDigits: 20 })
      : JSON.stringify(defaultValue);
  return source.confidence === "estimate" && defaultValue !== null ? `${value}†` : value;
}

const formatChoices = ({ choices = [] }: SettingField): string =>
  choices
    .flatMap(({ value }) => (value === "" ? [] : inlineCode(value)))
    .sort()
    .join(", ");

const formatTitle = ({ title, choices, unit }: SettingField): string =>
  choices !== undefined || unit === "count" || title.includes(unit) ? title : `${title} (${unit})`;

const formatLabel = (field: SettingField): string =>
  field.choices === undefined ? formatTitle(field) : `${formatTitle(field)}: ${formatChoices(field)}`;

const formatSettings = (settings: readonly SettingField[]): string =>
  formatTable(
    ["Setting", "Label", "Default"],
    settings.map((field) => [inlineCode(field.name), formatLabel(field), formatDefault(field)]),
  );

const mostCommon = (uses: readonly SettingField[], format: (field: SettingField) => string): readonly SettingField[] =>
  maxBy([...Map.groupBy(uses, format).values()], ({ length }) => length) ?? [];

/** These defaults characterize a type, so each type lists its own. */
const alwaysListed = new Set(["concurrency", "capacityPerSecond", "latencyMs"]);

/** Settings that types have together, although the inspector shows them in different groups. */
const regrouped: Readonly<Record<string, readonly string[]>> = {
  Deployment: ["cpusPerInstance", "cpuLimit"],
  "Health checks": ["healthCheckIntervalMs", "failedChecks", "passedChecks"],
  Proxy: [
    ...["longestAnswerMs", "healthCheck", "healthCheckTimeoutMs", "failOpenThreshold"],
    ...fields
      .filter(({ group }) => ["Connection limit", "Retries", "Passive ejection"].includes(group))
      .map(({ name }) => name),
  ],
  Failover: ["failureDetectionMs", "promotionMs"],
  Backups: ["backupEveryHours", "archiveEveryMinutes"],
  "Message handling": ["repeatedMessages", "messageOrder", "orderKey", "messageCopies"],
  Vendor: ["pricePerCall", "interfaceVersion", "answerChecks"],
  Retention: ["oldData", "deletedData"],
};

function groupOf({ name, group }: SettingField, typeCount: number): string {
  const [title] = Object.entries(regrouped).find(([, names]) => names.includes(name)) ?? [];
  return title ?? (typeCount > 0.75 * kinds.length ? "Common" : group);
}

/** The settings that several types have, each with its most common label, choices, and default. */
const sharedSettings = [...Map.groupBy(fields, ({ name }) => name).values()].flatMap((sameName) => {
  const uses = mostCommon(sameName, formatTitle);
  const [usual] = mostCommon(uses, formatDefault);
  const sameChoices = mostCommon(uses, formatChoices);
  if (sameChoices.length < 2 || usual === undefined) return [];
  return {
    ...usual,
    ...sameChoices[0],
    source: usual.source,
    defaultValue: alwaysListed.has(usual.name) ? undefined : usual.defaultValue,
    group: groupOf(usual, uses.length),
  };
});
const sharedGroups = [...Map.groupBy(sharedSettings, ({ group }) => group)];

const sharedSettingOf = (field: SettingField): SettingField | undefined =>
  sharedSettings.find((shared) => shared.name === field.name && formatTitle(shared) === formatTitle(field));

/** Lists each set of choices that differs from a shared setting's usual one, with the types that have it. */
function formatOtherChoices(): string {
  const others = kinds.flatMap(({ id, form }) =>
    form
      .filter((field) => formatChoices(sharedSettingOf(field) ?? field) !== formatChoices(field))
      .map((field) => ({ id, cells: [inlineCode(field.name), formatChoices(field)] })),
  );
  const rows = [...Map.groupBy(others, ({ cells }) => cells.join()).values()].map((same) => [
    ...(same[0]?.cells ?? []),
    same.map(({ id }) => inlineCode(id)).join(", "),
  ]);
  return formatTable(["Setting", "Choices", "Types"], rows.sort());
}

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
  const own = form.filter((field) => !isProduct(field) && sharedSettingOf(field) === undefined);
  return [
    `### ${title} (${inlineCode(id)})`,
    summary,
    ...form.filter(isProduct).map((field) => `**Products:** ${formatChoices(field)}`),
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
    "### Choices by type",
    formatOtherChoices(),
  ].join("\n\n");
}
