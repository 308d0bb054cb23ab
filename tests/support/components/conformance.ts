import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { findEntries, splitWords } from "#src/core/component-api/names/name-table.ts";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { byDefinition, type SettingField, type SettingSource } from "#src/core/design/setting-builders.ts";
import { checkCost } from "./cost-conformance.ts";
import { recordVisit } from "./record-visit.ts";

/** The contents of one component type's folder in component-library/. */
export interface KindFolder {
  readonly name: string;
  /** File names, without the folder. */
  readonly files: readonly string[];
  readonly readme: string;
  /** Source text of the folder's unit test. */
  readonly test: string;
  readonly icon: string;
  readonly renderedIcon: string;
  readonly kind: ComponentKind;
}

export interface ConformanceRule {
  readonly name: string;
  /** Returns one message per violation, or an empty array if the folder conforms. */
  readonly check: (folder: KindFolder) => readonly string[];
}

const rule = (name: string, check: ConformanceRule["check"]): ConformanceRule => ({ name, check });

/** Rules that every component type must meet. The fixture in `invalid-kind.ts` must violate each one. */
export const conformanceRules: readonly ConformanceRule[] = [
  rule("has the required files", ({ name, files }) =>
    ["README.md", "definition.ts", "icon.svg", `${name}.test.ts`]
      .filter((file) => !files.includes(file))
      .map((file) => `Add ${file} to component-library/${name}.`),
  ),

  rule("has an ID that matches its folder name", ({ name, kind }) =>
    kind.id === name ? [] : [`In definition.ts, change the ID "${kind.id}" to the folder name, "${name}".`],
  ),

  rule("has a title, summary, keywords, and caption", ({ kind }) => [
    ...(kind.title === "" ? ["Add a title in definition.ts."] : []),
    ...(/^[A-Z].*\.$/.test(kind.summary)
      ? []
      : ["In definition.ts, start the summary with a capital letter and end it with a period."]),
    ...(kind.keywords.length > 0 ? [] : ["Add at least one keyword in definition.ts."]),
    ...defaultAndPresetSettings(kind).flatMap((raw) =>
      kind.caption(raw).trim() === ""
        ? [`In definition.ts, caption returns an empty string for ${JSON.stringify(raw)}.`]
        : [],
    ),
  ]),

  rule("has its title in the name table", ({ kind }) =>
    findEntries(splitWords(kind.title)).some((entry) => entry.kind === kind.id)
      ? []
      : [`Add the name "${kind.title}" for "${kind.id}" to a table in src/core/component-api/names.`],
  ),

  rule("has valid defaults that survive a JSON round trip", ({ kind }) => {
    const defaults = kind.resolve({});
    const roundTripped: unknown = JSON.parse(JSON.stringify(defaults));
    const errors = kind.check(roundTripped);
    if (errors.length > 0) return errors.map((error) => `A default in settings.ts is invalid: ${error.message}`);
    const resolvedAgain = kind.resolve(roundTripped);
    return Object.keys({ ...defaults, ...resolvedAgain })
      .filter((name) => !Object.is(defaults[name], resolvedAgain[name]))
      .map((name) => `In settings.ts, the default of ${name} changes in a JSON round trip. Use a JSON value.`);
  }),

  rule("documents every setting", ({ kind }) => {
    const defaults = kind.resolve({});
    const names = new Set(kind.form.map((field) => field.name));
    return [
      ...Object.keys(defaults)
        .filter((name) => !names.has(name))
        .map((name) => `${name} has a default but no form field. Declare it in settings.ts.`),
      ...kind.form.flatMap((field) => checkField(field, defaults)),
    ];
  }),

  rule("gives a dated source for every default and preset", ({ kind }) => [
    ...kind.form.flatMap((field) => [
      ...checkSource(field.name, "the settings", field.source),
      ...checkDefaultIsExplained(field),
    ]),
    ...kind.presets.flatMap(({ title, source }) => checkSource(`the preset "${title}"`, "definition.ts", source)),
  ]),

  rule("has valid presets with unique titles", ({ kind }) => [
    ...(new Set(kind.presets.map((preset) => preset.title)).size === kind.presets.length
      ? []
      : ["Two presets in definition.ts have the same title. Rename one."]),
    ...kind.presets.flatMap((preset) =>
      kind
        .check(preset.settings)
        .map(
          (error) => `Fix ${error.path.join(".")} in the preset "${preset.title}" in definition.ts: ${error.message}`,
        ),
    ),
  ]),

  rule("sets commonCauseShare in every preset that sets MTBF or MTTR", ({ kind }) =>
    kind.presets
      .filter(({ settings }) => "mtbfHours" in settings || "mttrMinutes" in settings)
      .filter(({ settings }) => kind.form.some(({ name }) => name === "commonCauseShare" && !(name in settings)))
      .map(({ title }) => `In definition.ts, the preset "${title}" sets MTBF or MTTR. Also set commonCauseShare.`),
  ),

  rule("has a finite latency that's at least its service time", ({ kind }) =>
    defaultAndPresetSettings(kind).flatMap((raw) => checkServing(kind, raw)),
  ),

  rule("has a visit program that matches its role", ({ kind }) =>
    defaultAndPresetSettings(kind).flatMap((raw) => [
      ...checkVisit(kind, raw, "read"),
      ...checkVisit(kind, raw, "write"),
    ]),
  ),

  rule("has a hit ratio only if it's a cache, and a routing policy only if it's a router or proxy", ({ kind }) =>
    defaultAndPresetSettings(kind).flatMap((raw) => {
      const ratio = kind.hitRatio(raw);
      const inRange = ratio !== null && ratio >= 0 && ratio <= 1;
      return [
        ...((kind.role === "cache") === inRange && (kind.role === "cache" || ratio === null)
          ? []
          : [
              `In definition.ts, hitRatio returns ${ratio}. Return a value from 0 to 1 for a cache, and null otherwise.`,
            ]),
        ...((kind.role === "router") === (kind.routing(raw) !== null) || kind.edges(raw).cacheAside === false
          ? []
          : ["In definition.ts, routing must return a policy for a router, and null otherwise."]),
      ];
    }),
  ),

  rule("has valid reliability data with a source", ({ kind }) =>
    defaultAndPresetSettings(kind).flatMap((raw) => {
      const { mtbfHours, mttrMinutes, units, unitsNeeded, source } = kind.reliability(raw);
      const availability = mtbfHours / (mtbfHours + mttrMinutes / 60);
      return [
        ...(availability > 0 && availability <= 1
          ? []
          : [
              `In definition.ts, reliability gives an availability of ${availability}. It must be above 0 and at most 1.`,
            ]),
        ...(unitsNeeded >= 1 && units >= unitsNeeded
          ? []
          : [`In definition.ts, unitsNeeded is ${unitsNeeded}. It must be from 1 to the number of units, ${units}.`]),
        ...(source === "" ? ["Add a source to reliability in definition.ts."] : []),
      ];
    }),
  ),

  rule("has an explained cost that never decreases as usage grows", ({ kind }) =>
    defaultAndPresetSettings(kind).flatMap((raw) => checkCost(kind, raw)),
  ),

  rule("has the required README sections", ({ readme }) =>
    ["## Model", "## Assumptions and limits", "## Sources"]
      .filter((heading) => !readme.includes(`\n${heading}\n`))
      .map((heading) => `Add the heading "${heading}" to README.md.`),
  ),

  rule("documents each risk rule and tests it with testRules", ({ name, kind, test }) => [
    ...kind.rules.flatMap(({ id, title, firesWhen, source }) => [
      ...(/^[a-z]+(-[a-z]+)*\.[a-z]+(-[a-z]+)*$/.test(id)
        ? []
        : [`definition.ts lists a rule with the invalid ID "${id}". Use the form "family.rule-name".`]),
      ...([title, firesWhen, source].every((text) => text !== "")
        ? []
        : [`definition.ts lists the rule ${id}, which needs a title, firesWhen, and source.`]),
    ]),
    ...(new Set(kind.rules.map(({ id }) => id)).size === kind.rules.length
      ? []
      : ["definition.ts lists two rules with the same ID. Rename or remove one."]),
    // It's enough to find the call, because testRules fails unless each rule has a triggering and a non-triggering
    // design.
    ...(kind.rules.length === 0 || new RegExp(`^testRules\\(\\s*"${name}",`, "m").test(test)
      ? []
      : [`Add a top-level testRules("${name}", …) call to ${name}.test.ts.`]),
  ]),

  rule("has a plain SVG icon that the editor renders completely", ({ icon, renderedIcon }) =>
    checkIcon(icon, renderedIcon),
  ),

  rule("rejects invalid values with the setting's name and the expected value", ({ kind }) => [
    ...kind.form.flatMap((field) =>
      invalidValuesFor(field).flatMap((invalidValue) => checkInvalidValue(kind, field, invalidValue)),
    ),
    ...(kind.check("text").length > 0 && kind.check([]).length > 0
      ? []
      : ["Settings that aren't an object are accepted. Use defineKind in definition.ts."]),
  ]),

  rule("suggests the closest setting for a misspelled name", ({ kind }) => {
    const unknown = kind.check({ notASettingOfAnyKind: 1 });
    return [
      ...(unknown.length === 1 && unknown[0]?.path[0] === "notASettingOfAnyKind"
        ? []
        : ["An unknown setting must cause exactly one error. Check the schema in settings.ts."]),
      ...kind.form.flatMap((field) =>
        kind.check({ [`${field.name}x`]: 1 })[0]?.expected === `"${field.name}"`
          ? []
          : [`The error for ${field.name}x doesn't suggest ${field.name}. Check settings.ts for similar names.`],
      ),
    ];
  }),
];

function defaultAndPresetSettings(kind: ComponentKind): readonly unknown[] {
  return [{}, ...kind.presets.map((preset) => preset.settings)];
}

/** The `byDefinition` source justifies only 0, 1, and non-numeric defaults. Other numbers need their own source. */
function checkDefaultIsExplained({ name, defaultValue, source }: SettingField): readonly string[] {
  const isPlain = typeof defaultValue !== "number" || defaultValue === 0 || defaultValue === 1;
  return isPlain || source.text !== byDefinition.text
    ? []
    : [`In settings.ts, replace byDefinition with a source that explains why ${name} is ${defaultValue}.`];
}

/** Requires a date unless the value is true by definition. */
function checkSource(subject: string, file: string, { text, confidence, date }: SettingSource): readonly string[] {
  return [
    ...(text.trim() === "" ? [`Add a source for ${subject} in ${file}.`] : []),
    ...(confidence === "definition" || /^\d{4}(-\d{2})?$/.test(date ?? "")
      ? []
      : [`Add a date (YYYY or YYYY-MM) to the source of ${subject} in ${file}.`]),
  ];
}

const unitsBySuffix: readonly (readonly [ending: RegExp, unit: string])[] = [
  [/Ms$/, "ms"],
  [/PerSecond$/, "per second"],
  [/Bytes$/, "bytes"],
  [/Hours$/, "hours"],
  [/Minutes$/, "minutes"],
  [/Ratio$/, "ratio"],
];

function checkField(field: SettingField, defaults: Readonly<Record<string, unknown>>): readonly string[] {
  const numeric = field.input === "number" || field.input === "integer";
  const expectedUnit = unitsBySuffix.find(([suffix]) => suffix.test(field.name))?.[1];
  const { defaultValue, minimum, maximum, name } = field;
  return [
    ...(field.title === "" || field.help === "" || field.group === ""
      ? [`Add a title, help text, and group to ${name} in settings.ts.`]
      : []),
    ...(numeric === (field.unit !== "")
      ? []
      : [`In settings.ts, ${name} has the unit "${field.unit}". Give a unit to all numeric settings and no others.`]),
    ...(expectedUnit === undefined || expectedUnit === field.unit
      ? []
      : [`In settings.ts, set the unit of ${name} to "${expectedUnit}" to match its suffix.`]),
    ...(Object.hasOwn(defaults, name) && defaults[name] === defaultValue
      ? []
      : [`In settings.ts, the form's default for ${name} differs from the resolved default.`]),
    ...(numeric && (minimum === undefined || maximum === undefined)
      ? [`Add a minimum and a maximum to ${name} in settings.ts.`]
      : []),
    ...(numeric && !field.optional && defaultValue === null
      ? [`In settings.ts, give ${name} a default or make it optional.`]
      : []),
    ...(field.input === "choice" && (field.choices ?? []).length < 2
      ? [`In settings.ts, give ${name} at least two choices.`]
      : []),
  ];
}

function checkServing(kind: ComponentKind, raw: unknown): readonly string[] {
  const serving = kind.serving(raw);
  const servesNothing = kind.role === "container" || kind.role === "source";
  // A server that only forwards calls may return null from `serving`.
  if (serving === null)
    return servesNothing || kind.role === "server"
      ? []
      : [`In definition.ts, serving must not return null for the role "${kind.role}".`];
  if (servesNothing) return [`In definition.ts, serving must return null for the role "${kind.role}".`];
  const positive = [serving.instances, serving.concurrency, serving.capacityPerSecond, serving.mtbfHours];
  const nonnegative = [serving.latencyMs, serving.variability, serving.mttrMinutes, serving.queueLimit ?? 0];
  return [
    ...(positive.every((amount) => Number.isFinite(amount) && amount > 0)
      ? []
      : [
          "In definition.ts, serving must return finite, positive instances, concurrency, capacityPerSecond, and mtbfHours.",
        ]),
    ...(nonnegative.every((amount) => Number.isFinite(amount) && amount >= 0)
      ? []
      : [
          "In definition.ts, serving must return finite, nonnegative latencyMs, variability, mttrMinutes, and queueLimit.",
        ]),
    ...(serving.latencyMs >= serviceTimeMs(serving) * (1 - 1e-9)
      ? []
      : ["In definition.ts, serving returns a latency below the service time (concurrency / capacity)."]),
  ];
}

function checkVisit(kind: ComponentKind, raw: unknown, operation: "read" | "write"): readonly string[] {
  const visit = recordVisit(kind, raw, { operation });
  if (kind.role === "container")
    return visit === null ? [] : ["In definition.ts, visit must return null for a container."];
  if (visit === null) return [`In definition.ts, visit returns null for a ${operation}. Return a program.`];
  const requiredSteps: readonly string[] = {
    source: ["calls in order"],
    server: kind.serving(raw) === null ? [] : ["serve("],
    external: ["serve(", "calls in order"],
    router: ["serve(", "route "],
    cache: operation === "read" ? ["serve(", "calls by outcome"] : ["serve("],
    store: operation === "read" ? ["serve(", "calls in order"] : ["serve(", "replicate"],
    replica: operation === "read" ? ["serve(", "calls in order"] : ["serve(", "replicate"],
    broker: ["serve()", "deliver "],
  }[kind.role];
  // A server must call its dependencies in order, call them all in parallel, or route to one of them.
  if (kind.role === "server" && !["calls in order", "call all", "route "].some((step) => visit.includes(step)))
    return [`A ${operation} runs "${visit}", which makes no calls. Fix visit in definition.ts or behavior.ts.`];
  return requiredSteps
    .filter((step) => !visit.includes(step))
    .map((step) => `A ${operation} runs "${visit}", which lacks "${step}". Fix visit in definition.ts or behavior.ts.`);
}

const shapes = ["path", "circle", "rect", "line", "polyline", "ellipse"];

function checkIcon(icon: string, renderedIcon: string): readonly string[] {
  const elements = [...icon.matchAll(/<\s*([a-zA-Z:!?]+)/g)].map((match) => match[1] ?? "");
  const shapeCount = elements.filter((element) => shapes.includes(element)).length;
  const renderedShapeCount = [...renderedIcon.matchAll(/<([a-z]+)/g)].filter((match) =>
    shapes.includes(match[1] ?? ""),
  ).length;
  return [
    ...(icon.startsWith("<svg ") && icon.includes('viewBox="0 0 24 24"')
      ? []
      : ['icon.svg must start with an <svg> element that has viewBox="0 0 24 24".']),
    ...(icon.includes('stroke="currentColor"') && icon.includes('stroke-width="1.75"')
      ? []
      : ['icon.svg must set stroke="currentColor" and stroke-width="1.75".']),
    ...elements
      .filter((element) => element !== "svg" && element !== "title" && !shapes.includes(element))
      .map((element) => `Remove <${element}> from icon.svg. Use only these shapes: ${shapes.join(", ")}.`),
    ...(/\son[a-z]+\s*=|href|url\(|javascript:|data:|<!/i.test(icon)
      ? ["Remove scripts, event handlers, references, and comments from icon.svg."]
      : []),
    ...(shapeCount > 0 && shapeCount <= 8 ? [] : [`icon.svg has ${shapeCount} shapes. Use 1 to 8.`]),
    ...(shapeCount === renderedShapeCount
      ? []
      : [`The editor renders ${renderedShapeCount} of the ${shapeCount} shapes in icon.svg. Simplify the markup.`]),
  ];
}

/** Returns values that the field must reject. */
function invalidValuesFor(field: SettingField): readonly unknown[] {
  switch (field.input) {
    case "number":
    case "integer":
      return [
        "many",
        true,
        [],
        Number.NaN,
        Number.POSITIVE_INFINITY,
        (field.minimum ?? 0) - 1,
        (field.maximum ?? 0) * 2 + 1,
        ...(field.input === "integer" ? [(field.minimum ?? 0) + 0.5] : []),
        ...(field.optional ? [] : [null]),
      ];
    case "choice":
      return ["none of these", 1, null];
    case "switch":
      return ["yes", 1, null];
    case "distribution":
      return ["normal", 1, { pareto: {} }, { percentiles: { 50: 4 } }];
    case "text":
      return [7, null, "x".repeat((field.maximum ?? 0) + 1)];
  }
}

function checkInvalidValue(kind: ComponentKind, field: SettingField, invalidValue: unknown): readonly string[] {
  const errors = kind.check({ [field.name]: invalidValue }).filter((error) => error.path[0] === field.name);
  const [error] = errors;
  if (error === undefined) return [`In settings.ts, ${field.name} accepts the invalid value ${String(invalidValue)}.`];
  return [
    ...(errors.length === 1
      ? []
      : [`In settings.ts, ${field.name} reports ${errors.length} errors for one value. Report only one.`]),
    ...(error.message.includes(field.title)
      ? []
      : [`In settings.ts, the error for ${field.name} must include the setting's title.`]),
    ...(error.expected === "" ? [`In settings.ts, the error for ${field.name} must give the expected value.`] : []),
  ];
}
