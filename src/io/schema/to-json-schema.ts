import { limits } from "#src/core/design/limits.ts";
import {
  freeSettings,
  idSchema,
  linkSchema,
  numbersById,
  type Range,
  rangesByName,
  rulesByName,
  settingRange,
  stepSchema,
} from "#src/core/design/schema-builders.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";

/** A JSON Schema (draft 7). */
export interface JsonSchema {
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly items?: JsonSchema;
  readonly anyOf?: readonly JsonSchema[];
  readonly [keyword: string]: unknown;
}

/** The fields that the conversion reads from a Valibot schema or pipe action. */
interface ValidatorStep {
  readonly type: string;
  readonly pipe?: readonly ValidatorStep[];
  readonly wrapped?: ValidatorStep;
  readonly shapes?: readonly ValidatorStep[];
  readonly entries?: Readonly<Record<string, ValidatorStep>>;
  readonly item?: ValidatorStep;
  readonly options?: unknown;
  readonly literal?: unknown;
  readonly requirement?: unknown;
  readonly range?: Range;
  readonly metadata?: { readonly input?: string; readonly field?: SettingField };
}

const pair: JsonSchema = { type: "array", items: { type: "number" }, minItems: 2, maxItems: 2 };
const substep: JsonSchema = { type: "string", pattern: "^[1-9]\\d*(\\.\\d\\d?){0,2}[A-Za-z]?$" };

/** Schemas for custom validators, which are functions and can't be introspected. */
const customValidatorSchemas = new Map<unknown, JsonSchema>([
  [idSchema, { type: "string", maxLength: limits.idLength, pattern: "^([\\w.:-]|[^\\x00-\\x7f])+$" }],
  [linkSchema, { type: "string", maxLength: limits.linkLength, pattern: "^([Hh][Tt][Tt][Pp][Ss]?://|view:)" }],
  [stepSchema, { anyOf: [{ type: "integer", minimum: 1, maximum: limits.steps }, substep] }],
  [freeSettings, { type: "object" }],
  [numbersById, { type: "object", additionalProperties: { type: "number", minimum: 0 } }],
  [settingRange, pair],
  [rulesByName, { type: "object", additionalProperties: { type: "string" } }],
  [rangesByName, { type: "object", additionalProperties: pair }],
]);

/**
 * Converts a Valibot schema to JSON Schema. Unknown checks are left unconstrained, so that no valid file is rejected.
 */
export function toJsonSchema(schema: object, before: JsonSchema = {}): JsonSchema {
  const { type, pipe, wrapped, shapes, entries, item, options, literal, requirement, range, metadata } =
    schema as ValidatorStep;
  const known = customValidatorSchemas.get(schema);
  if (known !== undefined) return known;
  if (pipe !== undefined) {
    const shape = {};
    for (const step of pipe) Object.assign(shape, toJsonSchema(step, shape));
    return shape;
  }
  if (wrapped !== undefined)
    return type === "nullable" ? { anyOf: [toJsonSchema(wrapped), { type: "null" }] } : toJsonSchema(wrapped);
  if (shapes !== undefined) return { anyOf: shapes.map((variant) => toJsonSchema(variant)) };
  if (item !== undefined) return { type: "array", items: toJsonSchema(item) };
  if (range !== undefined)
    return {
      type: "number",
      minimum: range.least,
      maximum: range.most,
      exclusiveMinimum: range.above,
      exclusiveMaximum: range.below,
    };
  if (entries !== undefined) {
    const all = Object.entries(entries);
    return {
      ...strictObjectSchema(all.map(([key, entry]) => [key, toJsonSchema(entry)])),
      required: all.flatMap(([key, entry]) => (entry.type.endsWith("optional") ? [] : key)),
    };
  }
  if (metadata?.field !== undefined) return describeField(metadata.field);
  if (metadata?.input === "integer" && before["type"] === "number") return { type: "integer" };
  const keywordSuffix = before["type"] === "array" ? "Items" : "Length";
  const plain: Readonly<Record<string, JsonSchema>> = {
    string: { type },
    number: { type },
    boolean: { type },
    picklist: { enum: options },
    literal: { enum: [literal] },
    max_length: { [`max${keywordSuffix}`]: requirement },
    min_length: { [`min${keywordSuffix}`]: requirement },
  };
  return plain[type] ?? {};
}

/** Creates an object schema that allows only the given keys. */
export const strictObjectSchema = (keys: readonly (readonly [string, JsonSchema])[]): JsonSchema => ({
  type: "object",
  properties: Object.fromEntries(keys),
  additionalProperties: false,
});

function describeField({ title, unit, help, defaultValue }: SettingField): JsonSchema {
  return { description: `${title}${unit === "" ? "" : ` (${unit})`}. ${help}`, default: defaultValue ?? undefined };
}

const time: JsonSchema = { type: "number", minimum: 0.001, maximum: 1e9 };
const onlyKey = (key: string, value: JsonSchema): JsonSchema => ({
  ...strictObjectSchema([[key, value]]),
  required: [key],
});

const distributionSchema: JsonSchema = {
  anyOf: [
    { enum: ["log-normal", "uniform", null] },
    onlyKey("pareto", { anyOf: [onlyKey("mostMs", time), onlyKey("maxMs", time)] }),
    onlyKey("percentiles", {
      type: "object",
      description: 'Times in ms by percentile, such as { "50": 4, "95": 20, "99": 80 }.',
      propertyNames: { pattern: "^\\d{1,2}(\\.\\d{1,6})?$" },
      additionalProperties: time,
      minProperties: 2,
    }),
  ],
};

/** Converts a component setting's form field to JSON Schema. */
export function fieldToJsonSchema(field: SettingField): JsonSchema {
  const { input, optional, minimum, maximum, choices = [] } = field;
  const number = { type: optional ? [input, "null"] : input, minimum, maximum };
  const byInput: Readonly<Record<string, JsonSchema>> = {
    number,
    integer: number,
    switch: { type: "boolean" },
    choice: { enum: [...choices.map(({ value }) => value), ...(optional ? [null] : [])] },
    distribution: distributionSchema,
    text: optional ? {} : { type: "string" },
  };
  return { ...describeField(field), ...byInput[input] };
}
