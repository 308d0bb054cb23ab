import { catalog } from "#library/catalog.ts";
import type { JsonSchema } from "#src/io/schema/to-json-schema.ts";
import { formatTable, inlineCode } from "./pages.ts";

export interface DesignFileKey {
  /** Path from the root of the file, such as `journeys[].source`. */
  readonly path: string;
  readonly type: string;
  /** The default value, or "required". */
  readonly defaultValue: unknown;
  readonly description: string;
}

/** Text for each JSON Schema constraint. `#` is a placeholder for the constraint's value. */
const constraintLabels = {
  minimum: "≥ #",
  exclusiveMinimum: "> #",
  maximum: "≤ #",
  exclusiveMaximum: "< #",
  maxLength: "(max # characters)",
  maxItems: "(max # items)",
};

/** Names for the common string lengths. docs/reference/design-file.md defines them above the tables. */
const stringTypes: ReadonlyMap<unknown, string> = new Map([
  [64, "ID"],
  [200, "string"],
  [10_000, "text"],
]);

function formatType(schema: JsonSchema, isNested = false): string {
  const { anyOf, enum: choices, type = "any", properties } = schema;
  if (anyOf !== undefined) return anyOf.map((variant) => formatType(variant, true)).join(" or ");
  if (Array.isArray(choices))
    return choices.length === catalog.size ? "[type ID](components.md)" : choices.map(inlineCode).join(", ");
  if (isNested && properties !== undefined)
    return `{ ${Object.entries(properties)
      .map(([key, property]) => `${key}: ${formatType(property, true)}`)
      .join("; ")} }`;
  const stringType = stringTypes.get(schema["maxLength"]);
  if (stringType !== undefined) return stringType;
  const constraints = Object.entries(constraintLabels).flatMap(([keyword, label]) => {
    const value = schema[keyword];
    return typeof value === "number" ? label.replace("#", value.toLocaleString("en-US")) : [];
  });
  return `${type} ${constraints.join(" and ").replace(/^≥ (\S+) and ≤/, "$1 to")}`.trimEnd();
}

/** Lists a schema's keys, depth first. Sibling keys with identical schemas, such as `x` and `y`, share their parent's entry. */
export function listKeys({ items, properties = {}, required = [] }: JsonSchema, parent = ""): readonly DesignFileKey[] {
  if (items !== undefined) return listKeys(items, `${parent}[]`);
  return Object.entries(properties).flatMap(([key, schema]) => {
    const path = parent === "" ? key : `${parent}.${key}`;
    const children = Object.entries(schema.properties ?? {});
    const isUniform = children.length > 1 && new Set(children.map(([, child]) => JSON.stringify(child))).size === 1;
    const type = isUniform
      ? `${children.map(([name]) => inlineCode(name)).join(", ")}: ${formatType(children[0]?.[1] ?? {})}`
      : formatType(schema);
    // A description can end with its default, which belongs in a separate column.
    const [description = "", describedDefault] = String(schema["description"] ?? "").split(/ Default: (.*)\.$/);
    const defaultValue = required.includes(key) ? "required" : (schema["default"] ?? describedDefault);
    // The records in a view repeat the keys of the design's own.
    return [
      { path, type, defaultValue, description },
      ...(isUniform || parent === "views[]" ? [] : listKeys(schema, path)),
    ];
  });
}

function describeKey({ defaultValue, description }: DesignFileKey): string {
  if (defaultValue === "required") return `Required. ${description}`;
  return defaultValue === undefined || defaultValue === null ? description : `${description} Default: ${defaultValue}.`;
}

/** Formats one table per top-level key. A key that several records share is described only once. */
export function formatKeyTables(keys: readonly DesignFileKey[]): string {
  const split = (path: string) => /^(\w+)(?:\[\])?\.(.*)/.exec(path)?.slice(1) ?? ["", path];
  const rowOf = (key: DesignFileKey) => [inlineCode(split(key.path)[1]), key.type, describeKey(key)];
  const uses = Map.groupBy(keys, (key) => rowOf(key).join());
  const isShared = (key: DesignFileKey) => uses.get(rowOf(key).join())?.length !== 1;
  const tableOf = (rows: readonly DesignFileKey[]) => formatTable(["Key", "Type", "Description"], rows.map(rowOf));
  const sections = [...Map.groupBy(keys, ({ path }) => split(path)[0])].flatMap(([parent, children]) => {
    const shared = children
      .filter(isShared)
      .map((key) => rowOf(key)[0])
      .filter((name) => !name?.includes("."));
    return [
      `### ${parent === "" ? "Top level" : inlineCode(parent)}`,
      tableOf(children.filter((key) => !isShared(key))),
      ...(shared.length === 0 ? [] : [`[Shared keys](#shared-keys): ${shared.join(", ")}.`]),
    ];
  });
  return [...sections, "### Shared keys", tableOf([...uses.values()].flatMap((same) => same.slice(1, 2)))].join("\n\n");
}
