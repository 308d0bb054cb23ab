import { catalog } from "#library/catalog.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import everyKey from "./every-key.plimsoll.json" with { type: "json" };

/** One record of each type, with only the keys that the file reader requires. */
export const requiredKeysDesign = {
  format: "plimsoll",
  version: 1,
  journeys: [{ source: "web", ratePerSecond: 50 }],
  nodes: [
    { id: "web", kind: "client" },
    { id: "api", kind: "service" },
    { id: "db", kind: "relational-database" },
  ],
  edges: [
    { source: "web", target: "api" },
    { source: "api", target: "db" },
  ],
  annotations: [{ id: "note", type: "note" }],
  scenarios: [{ id: "sale", effects: [{ type: "down", target: "db" }] }],
  decisions: [{ id: "sql" }],
  entities: [{ id: "order" }],
  endpoints: [{ id: "list", method: "GET", path: "/orders" }],
  views: [{ id: "entry" }],
  images: everyKey.images,
  proposals: [{ id: "more", name: "More", change: {} }],
};

const componentsWithEverySetting = [...catalog.values()].map(({ id, form }) => ({
  id: `every-${id}`,
  kind: id,
  settings: Object.fromEntries(form.map(({ name, defaultValue }) => [name, defaultValue])),
}));

/** Has every key of the JSON Schema, except for the settings of each component type. */
export const everyKeyDesign = everyKey;

/** Adds an idle component of each type, with all of its settings. */
export const everySettingDesign = { ...everyKey, nodes: [...everyKey.nodes, ...componentsWithEverySetting] };

export interface ObjectSchema {
  readonly properties?: Readonly<Record<string, ObjectSchema>>;
  readonly items?: ObjectSchema;
  readonly anyOf?: readonly ObjectSchema[];
  /** The settings of each component type. */
  readonly allOf?: readonly { if: { properties: { kind: { const: string } } }; then: ObjectSchema }[];
}

/** Returns the path of each key in a JSON Schema that none of the values has. */
export function findUnusedKeys(schema: ObjectSchema, values: readonly unknown[], path = "$"): readonly string[] {
  const { properties = {}, items, anyOf = [], allOf = [] } = schema;
  const records = values.filter(isPlainRecord);
  const inProperties = Object.entries(properties).flatMap(([key, property]) => {
    const found = records.filter((record) => key in record).map((record) => record[key]);
    return found.length === 0 ? `${path}.${key}` : findUnusedKeys(property, found, `${path}.${key}`);
  });
  const inItems = items ? findUnusedKeys(items, values.flat(), `${path}[]`) : [];
  const inVariants = anyOf.flatMap((variant) => findUnusedKeys(variant, values, path));
  const inTypes = allOf.flatMap((rule) => {
    const kind = rule.if.properties.kind.const;
    const components = records.filter((record) => record["kind"] === kind);
    return findUnusedKeys(rule.then, components, `${path}(${kind})`);
  });
  return [...inProperties, ...inItems, ...inVariants, ...inTypes];
}
