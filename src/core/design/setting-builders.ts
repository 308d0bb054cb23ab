import * as v from "valibot";
import type { UnknownRecord } from "#src/core/util/collections.ts";

export interface SettingField {
  readonly name: string;
  readonly title: string;
  readonly help: string;
  readonly unit: Unit;
  readonly input: "number" | "integer" | "choice" | "switch" | "text" | "distribution";
  /** Null if the setting has no default. */
  readonly defaultValue: unknown;
  readonly optional: boolean;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly choices?: readonly { readonly value: string; readonly title: string }[];
  readonly source: SettingSource;
  /** An advanced field is collapsed unless its value has changed. */
  readonly advanced: boolean;
  readonly group: string;
}

const units = [
  "",
  "ms",
  "per second",
  "ratio",
  "bytes",
  "hours",
  "minutes",
  "count",
  "days",
  "years",
  "factor",
  "dollars",
] as const;

export type Unit = (typeof units)[number];

/** The source of a default value. The UI labels an `estimate` as an estimate. */
export interface SettingSource {
  readonly text: string;
  readonly confidence: "vendor" | "secondary" | "estimate" | "definition";
  readonly date?: string;
}

interface Description {
  readonly title: string;
  readonly help: string;
  /** Defaults to `byDefinition`. */
  readonly source?: SettingSource;
  readonly group?: string;
  /** An advanced setting is collapsed unless its value has changed. */
  readonly advanced?: boolean;
}

interface QuantityDescription extends Description {
  readonly unit: Exclude<Unit, "">;
  /** Both bounds are inclusive. */
  readonly minimum: number;
  readonly maximum: number;
  readonly integer?: boolean;
}

/** A numeric default must state its source. */
type SourcedQuantity = QuantityDescription & { readonly source: SettingSource };

/** The group of the settings that decide a price. The inspector shows the bill with them. */
export const costGroup = "Cost";

export const ratioRange = { unit: "ratio", minimum: 0, maximum: 1 } as const;
export const durationRange = { unit: "ms", minimum: 0, maximum: 1e9 } as const;
/** A duration that can't be zero. */
export const timeoutRange = { ...durationRange, minimum: 1 } as const;
export const positiveCount = { unit: "count", minimum: 1, integer: true } as const;

type FieldDescription = Omit<SettingField, "name">;

function fieldOf<const Control extends Pick<FieldDescription, "unit" | "input" | "defaultValue" | "optional">>(
  { title, help, source = byDefinition, group = "Settings", advanced = false }: Description,
  control: Control,
) {
  return { title, help, source, group, advanced, ...control };
}

/** The source for a default that is true by definition rather than measured. */
export const byDefinition: SettingSource = defined("By definition.");

export function estimate(text: string): SettingSource {
  return { text, confidence: "estimate", date: "2026-11" };
}

export function defined(text: string): SettingSource {
  return { text, confidence: "definition" };
}

/**
 * Creates a source that cites vendor documentation or a third-party test or article. `date` is the publication or
 * access date.
 */
export function published(text: string, confidence: "vendor" | "secondary", date: string): SettingSource {
  return { text, confidence, date };
}

function numberWithin({ minimum, maximum, integer }: QuantityDescription) {
  return v.pipe(
    v.number(),
    v.finite(),
    v.minValue(minimum),
    v.maxValue(maximum),
    v.check((amount) => integer !== true || Number.isInteger(amount)),
  );
}

function quantityField(
  description: QuantityDescription,
  defaultValue: number | null,
  optional: boolean,
): FieldDescription {
  const { unit, minimum, maximum, integer } = description;
  const input = integer === true ? "integer" : "number";
  return fieldOf(description, { unit, input, defaultValue, optional, minimum, maximum });
}

export function quantity(description: SourcedQuantity & { readonly default: number }) {
  return v.pipe(
    v.optional(numberWithin(description), description.default),
    v.metadata({ field: quantityField(description, description.default, false) }),
  );
}

export function optionalQuantity(description: QuantityDescription) {
  return v.pipe(
    v.optional(v.nullable(numberWithin(description)), null),
    v.metadata({ field: quantityField(description, null, true) }),
  );
}

/**
 * Defines a numeric setting whose default depends on other settings. It parses to `undefined` if unset, and the
 * enclosing schema fills it in. `typicalValue` is the default if no other setting is set.
 */
export function derivedQuantity(description: SourcedQuantity & { readonly typicalValue: number }) {
  return v.pipe(
    v.optional(numberWithin(description)),
    v.metadata({ field: quantityField(description, description.typicalValue, false) }),
  );
}

/** Defines a nullable numeric setting whose default depends on other settings. */
export function nullableDerivedQuantity(description: SourcedQuantity & { readonly typicalValue: number }) {
  return v.pipe(
    v.optional(v.nullable(numberWithin(description))),
    v.metadata({ field: quantityField(description, description.typicalValue, true) }),
  );
}

export function choice<const Value extends string>(
  description: Description & {
    readonly choices: readonly { readonly value: Value; readonly title: string }[];
    readonly default: NoInfer<Value>;
  },
) {
  const { choices, default: defaultValue } = description;
  return v.pipe(
    v.optional(v.picklist<readonly Value[]>(choices.map((option) => option.value)), () => defaultValue),
    v.metadata({ field: fieldOf(description, { unit: "", input: "choice", defaultValue, optional: false, choices }) }),
  );
}

export function toggle(description: Description & { readonly default: boolean }) {
  const { default: defaultValue } = description;
  return v.pipe(
    v.optional(v.boolean(), defaultValue),
    v.metadata({ field: fieldOf(description, { unit: "", input: "switch", defaultValue, optional: false }) }),
  );
}

export function distributionField(description: Description): FieldDescription {
  return fieldOf(description, { unit: "", input: "distribution", defaultValue: null, optional: true });
}

export const maxTextLength = 200;

function textField(description: Description, defaultValue: string): FieldDescription {
  return fieldOf(description, { unit: "", input: "text", defaultValue, optional: false, maximum: maxTextLength });
}

export function text(description: Description & { readonly default: string }) {
  return v.pipe(
    v.optional(v.pipe(v.string(), v.maxLength(maxTextLength)), description.default),
    v.metadata({ field: textField(description, description.default) }),
  );
}

/** Defines a comma-separated list of nonnegative weights. The list can be empty but can't be all zeros. */
export function weights(description: Description) {
  return v.pipe(
    v.optional(
      v.pipe(
        v.string(),
        v.maxLength(maxTextLength),
        v.rawCheck(({ dataset, addIssue }) => {
          if (!dataset.typed || isWeights(dataset.value)) return;
          addIssue({
            message: `${description.title} can't be "${dataset.value}".`,
            expected: "comma-separated numbers from 0 to 1000000 (not all 0), or an empty string",
          });
        }),
      ),
      "",
    ),
    v.metadata({ field: textField(description, "") }),
  );
}

const metadataOf = (schema: v.GenericSchema): UnknownRecord => v.getMetadata(schema);

/**
 * Defines a setting whose default isn't filled in during parsing. `schema` determines the valid values and the form's
 * control and limits. If there is no fixed default, `help` should explain the behavior.
 */
export function sparseSetting<Schema extends v.GenericSchema, const Default = null>(
  schema: Schema,
  description: Description & {
    readonly unit?: Unit;
    readonly default?: Default;
    /** Whether the field can be empty. Defaults to true if the setting has no default. */
    readonly optional?: boolean;
    readonly choices?: SettingField["choices"];
  },
) {
  const { unit = "", optional = description.default === undefined, choices } = description;
  // `Default` is inferred as null if no default is given.
  const defaultValue = (description.default ?? null) as Default;
  const input = choices === undefined ? "text" : "choice";
  const field = fieldOf(description, { unit, input, defaultValue, optional, ...(choices && { choices }) });
  return v.pipe(v.exactOptional(schema), v.metadata({ field: { ...field, ...metadataOf(schema) } }));
}

/** Parses a comma-separated list of weights. Returns an empty array for blank text. */
export function parseWeights(list: string): readonly number[] {
  return list.trim() === "" ? [] : list.split(",").map(Number);
}

function isWeights(list: string): boolean {
  if (list.trim() === "") return true;
  const numbers = parseWeights(list);
  const inRange = numbers.every((weight) => weight >= 0 && weight <= 1e6);
  return inRange && list.split(",").every((entry) => entry.trim() !== "") && numbers.some((weight) => weight > 0);
}

const fieldShape = v.object({
  title: v.string(),
  help: v.string(),
  unit: v.picklist(units),
  input: v.picklist(["number", "integer", "choice", "switch", "text", "distribution"]),
  defaultValue: v.unknown(),
  optional: v.boolean(),
  minimum: v.exactOptional(v.number()),
  maximum: v.exactOptional(v.number()),
  choices: v.exactOptional(v.array(v.object({ value: v.string(), title: v.string() }))),
  source: v.object({
    text: v.string(),
    confidence: v.picklist(["vendor", "secondary", "estimate", "definition"]),
    date: v.exactOptional(v.string()),
  }),
  advanced: v.boolean(),
  group: v.string(),
});

/**
 * Returns the form fields for the settings, in order. Throws if a setting lacks the metadata that this file's helpers
 * add.
 */
export function fieldsOf<Name extends string>(
  settings: Readonly<Record<Name, v.GenericSchema>>,
): readonly (SettingField & { readonly name: Name })[] {
  const names = Object.keys(settings) as Name[];
  return names.map((name) => {
    const schema = settings[name];
    const field = fieldCache.getOrInsertComputed(schema, () => v.safeParse(fieldShape, metadataOf(schema)["field"]));
    if (!field.success) throw new Error(`Setting "${name}" has no form metadata.`);
    return { name, ...field.output };
  });
}

/** Caches parsed fields, because dozens of kinds share settings and all of them load at startup. */
const fieldCache = new WeakMap<v.GenericSchema, v.SafeParseResult<typeof fieldShape>>();

export function defaultsOf<Settings extends Readonly<Record<string, v.GenericSchema>>>(settings: Settings) {
  return Object.fromEntries(fieldsOf(settings).map(({ name, defaultValue }) => [name, defaultValue])) as {
    readonly [Name in keyof Settings]: Settings[Name] extends SparseSetting<infer Default> ? Default : never;
  };
}

interface SparseSetting<Default> {
  readonly pipe: readonly [unknown, { readonly metadata: { readonly field: { readonly defaultValue: Default } } }];
}

/**
 * Returns the form fields of a settings schema, which can be an object, an intersection, or a pipe that starts with
 * either.
 */
export function readForm(schema: v.GenericSchema): readonly SettingField[] {
  return fieldsOf(entriesOf(schema));
}

type SettingSchemas = Readonly<Record<string, v.GenericSchema>>;

interface ComposedSchema extends v.GenericSchema {
  readonly entries?: SettingSchemas;
  readonly options?: readonly v.GenericSchema[];
}

/** A pipe exposes the properties of its first schema, so it needs no special case. */
function entriesOf({ type, entries, options = [] }: ComposedSchema): SettingSchemas {
  if (type === "intersect") return Object.assign({}, ...options.map(entriesOf));
  if (entries === undefined) throw new Error("Settings must be an object schema or an intersection of object schemas.");
  return entries;
}

export const notSetChoice = { value: "not-stated", title: "Not set" } as const;

/** Returns the path of an issue that a check across several settings reports for one of them. */
export function settingPath(input: Record<string, unknown>, key: string): [v.ObjectPathItem] {
  return [{ type: "object", origin: "value", input, key, value: input[key] }];
}
