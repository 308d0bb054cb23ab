import { catalog } from "#library/catalog.ts";
import { designFileSchema } from "#src/core/design/design-schema.ts";
import { createUniqueNamer } from "../formats/export-outline.ts";
import { keyDescriptions } from "./key-descriptions.ts";
import { fieldToJsonSchema, type JsonSchema, strictObjectSchema, toJsonSchema } from "./to-json-schema.ts";

/**
 * Generates the design file's JSON Schema from the validation schemas and each component type's settings. ID references
 * are only checked when a file is opened.
 */
export function jsonSchema(): JsonSchema {
  const uniqueName = createUniqueNamer("-");
  const shared = new Map<string, readonly [name: string, shape: JsonSchema]>();
  const byKind = [...catalog.values()].map(({ id, form }) => {
    const settings = form.map((field) => {
      // Drop the default value, which varies by component type, so that types can share one definition of a setting.
      const { default: _, ...shape } = fieldToJsonSchema(field);
      const entry = shared.getOrInsertComputed(JSON.stringify(shape), () => [uniqueName(field.name), shape] as const);
      return [field.name, { $ref: `#/$defs/${entry[0]}` }] as const;
    });
    return {
      if: { properties: { kind: { const: id } }, required: ["kind"] },
      // biome-ignore lint/suspicious/noThenProperty: `then` is a JSON Schema keyword.
      then: { properties: { settings: strictObjectSchema(settings) } },
    };
  });
  const annotate = (shape: JsonSchema, path: string): JsonSchema => {
    const { items, properties, required = [] } = shape;
    if (path === "nodes.kind") return { enum: [...catalog.keys()] };
    // The app writes these, and their records would triple the schema's size.
    if (path === "proposals.change" || path === "proposals.wording") return { type: "object" };
    if (items !== undefined) return { ...shape, items: annotate(items, path) };
    if (properties === undefined) return shape;
    const inner = Object.entries(properties).map(([key, property]) => {
      // The records in a view have the same keys as the design's own.
      const keyPath = path === "" ? key : `${path.replace("views.", "")}.${key}`;
      return [key, { description: keyDescriptions[keyPath], ...annotate(property, keyPath) }] as const;
    });
    // Edge and journey IDs are optional, because the parser generates missing ones from their index.
    const hasOptionalId = path === "edges" || path === "journeys";
    return {
      ...shape,
      ...strictObjectSchema(inner),
      required: required.filter((key) => !(hasOptionalId && key === "id")),
      ...(path === "nodes" && { allOf: byKind }),
    };
  };
  return {
    $schema: "http://json-schema.org/draft-07/schema#",
    title: "Plimsoll design",
    ...annotate(toJsonSchema(designFileSchema), ""),
    $defs: Object.fromEntries(shared.values()),
  };
}

/** Serializes the schema compactly, with one line per described key to keep diffs small. */
export const schemaText = (): string =>
  JSON.stringify(jsonSchema()).replace(/"[\w$-]+":\{"description"|\{"if"/g, "\n$&");
