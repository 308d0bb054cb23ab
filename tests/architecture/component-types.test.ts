// A new component type silently misses a list of IDs outside its folder, so code derives such lists from the catalog.

import { expect, test } from "vitest";
import * as families from "#library/families.ts";
import { isTest } from "./layers.ts";
import { readProjectFile, sourceFiles } from "./project-files.ts";

/** These map products or templates to types. A type that they omit still works. */
const productTables = [
  "src/core/component-api/names/",
  "src/core/component-api/deployment/hosting-table.ts",
  "src/core/component-api/upgrade-component.ts",
  "src/analysis/comparison/guarantees/product-facts.ts",
  "src/editor/shared/components/successors-by-kind.ts",
  "src/io/formats/terraform/resource-types.ts",
  "src/io/logos/provider-services.ts",
  // Its price IDs match the IDs of the storage types.
  "src/core/design/prices.ts",
];

const { kindsWhere, ...namedFamilies } = families;
const ids = [...kindsWhere(() => true)];
/** Every family has such an ID, so this skips most files. */
const hyphenatedId = new RegExp(ids.filter((id) => id.includes("-")).join("|"));
const anyId = `(?<![\\w-])(?:${ids.join("|")})(?![\\w-])`;
/** Separates the items of an array, a string, a regular expression, or a chain of comparisons. */
const separator = /(?:["\s,|]|[\w.]+ ===)+/.source;
const idList = new RegExp(`${anyId}(?:${separator}${anyId})+`, "g");
const tableKey = new RegExp(`"${anyId}":|^ *\\["${anyId}",`, "gm");

const idsIn = (text: string): ReadonlySet<string> => new Set(text.match(new RegExp(anyId, "g")));

/** Code can single out a few databases. A longer list or table tries to cover them all. */
const maxListedDatabases = 3;

/** Returns the names of the families that the code spells out. */
function findCopiedFamilies(code: string): readonly string[] {
  if (!hyphenatedId.test(code)) return [];
  const tableKeys = (code.match(tableKey) ?? []).join(" ");
  const lists = [...(code.match(idList) ?? []), tableKeys].map(idsIn);
  const isCopied = (family: ReadonlySet<string>): boolean => {
    // One type is no list.
    if (family.size < 2) return false;
    const limit = family === families.databaseKinds ? maxListedDatabases + 1 : family.size;
    return lists.some((list) => [...family].filter((id) => list.has(id)).length >= limit);
  };
  return Object.entries(namedFamilies).flatMap(([name, family]) => (isCopied(family) ? [name] : []));
}

test("only the component library lists the types of a family", () => {
  const copies = sourceFiles
    .filter((path) => /^src\/.*\.tsx?$/.test(path) && !isTest(path))
    .filter((path) => !productTables.some((table) => path.startsWith(table)))
    .flatMap((path) => findCopiedFamilies(readProjectFile(path)).map((family) => `${path}: ${family}`));
  expect(copies, "Use a set from component-library/families.ts, or a field of the type's details.ts.").toEqual([]);
});

const quoted = (family: ReadonlySet<string>): string[] => [...family].map((id) => `"${id}"`);

test.each([
  [`new Set([${quoted(families.messageBrokerKinds).join(", ")}])`, "messageBrokerKinds"],
  [`/^(?:${[...families.fileKinds].join("|")})$/`, "fileKinds"],
  [`kind === ${quoted(families.telemetryKinds).join(" || node.kind === ")}`, "telemetryKinds"],
  ['({ "graph-database": 1, "document-store": 2, "key-value-store": 3, "search-index": 4 })', "databaseKinds"],
])("rejects %s", (code, family) => {
  expect(findCopiedFamilies(code)).toEqual([family]);
});

test("accepts code that creates one type", () => {
  expect(findCopiedFamilies('addNode(design, { kind: "search-index" })')).toEqual([]);
});

const analysisFiles = sourceFiles.filter((path) => /^src\/analysis\/.*\.ts$/.test(path) && !isTest(path));

/** Roles, remedy types, and nouns share some words with type IDs, such as "cache", so those count only beside `kind`. */
const typeReferences = [
  `"(?:${hyphenatedId.source})"`,
  `\\b(?:kind|id) [!=]== "${anyId}"`,
  `"${anyId}"\\]\\)?\\.(?:includes|has)\\([\\w.?]*\\b(?:kind|id)\\)`,
  `catalog\\.get\\("${anyId}"`,
];
const typeReference = new RegExp(typeReferences.join("|"), "g");
const createdType = new RegExp(`\\bkind: "${anyId}"`, "g");

/** Returns the code that names a type for another reason than to create a component. */
const findNamedTypes = (code: string): readonly string[] => code.replace(createdType, "").match(typeReference) ?? [];

test("remedies name a type only to create a component", () => {
  const named = analysisFiles
    .filter((path) => path.startsWith("src/analysis/remedies/"))
    .flatMap((path) => findNamedTypes(readProjectFile(path)).map((code) => `${path}: ${code}`));
  expect(named, "Use a tag, a set from component-library/families.ts, or the type's details.ts.").toEqual([]);
});

test.each([
  ['node.kind.id === "search-index"', 1],
  ['source.kind.id !== "cdn"', 1],
  ['["cdn", "dns"].includes(node.kind.id)', 1],
  ['kind.role === "cache"', 0],
  ['({ kind: "search-index", noun: "index" })', 0],
])("%s names %d types", (code, count) => {
  expect(findNamedTypes(code)).toHaveLength(count);
});

// Most of the remaining files create a component, or map names to types. Lower a limit if you remove one.
test.each([
  ["relational-database", 5],
  ["search-index", 2],
])("%s appears in at most %d analysis files", (id, limit) => {
  const files = analysisFiles.filter((path) => readProjectFile(path).includes(`"${id}"`));
  expect(files.length, files.join("\n")).toBeLessThanOrEqual(limit);
});
