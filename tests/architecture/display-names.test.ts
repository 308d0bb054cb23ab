// Only inference and `findSets` interpret a display name. Other analysis code can print one, but must decide by types, settings, and
// traits.

import { expect, test } from "vitest";
import { isTest } from "./layers.ts";
import { readProjectFile, sourceFiles } from "./project-files.ts";
import { dottedName, lineAt, literalText, nodeAt, nodesAt, parse, type SyntaxNode, walk } from "./syntax.ts";

const judge = "src/features/interview/model/evaluation/";
const checkedFolders = [
  "component-library/",
  "src/core/component-api/rules/",
  ...["advice", "compile", "editing", "planning", "risks", "remedies", "report", "transient", "what-if"].map(
    (folder) => `src/analysis/${folder}/`,
  ),
  "src/features/guide/model/experiments/",
  "src/features/interview/model/follow-ups/",
  judge,
];

const nameReaders = /\/(?:(?:inference|component-api)\/names\/|util\/(?:words|search-|closest-match))/;
const nameFunction = /(?:^|\.)(?:nodeName|journey(?:Name|Label|Phrase)|namesOf|nameOf)$/;
/** An ID comes from the name that its record was created with. */
const recordId = /(?:^|\.)(?:node|edge|journey|definition|from|to)\.id$/;
/** Settings and metrics have a `name` too, but it's a fixed key. */
const keyOwner = /(?:fields?|metric(?:Change)?|\bform\b|metricOf\(\w+\))(?:\??\.\w+)?$/i;
const searches = new Set(["includes", "startsWith", "endsWith", "indexOf", "match", "matchAll", "search", "split"]);
const conversions = new Set([
  "toLowerCase",
  "toUpperCase",
  "trim",
  "slice",
  "at",
  "replace",
  "replaceAll",
  "normalize",
]);
const wrappers = new Set(["ChainExpression", "ParenthesizedExpression", "TSAsExpression"]);

/** Follows names through the variables of one file, but not through function arguments. */
function findNameMatches(path: string, text: string): readonly string[] {
  const { program } = parse(path, text);
  const parents = new Map<SyntaxNode, SyntaxNode | null>();
  walk(program, (node, parent) => parents.set(node, parent));
  const sourceOf = (node: SyntaxNode | null): string => (node === null ? "" : text.slice(node.start, node.end));
  const scopeOf = (node: SyntaxNode): SyntaxNode =>
    /Function|Block|Program/.test(node.type) ? node : scopeOf(parents.get(node) ?? program);
  const variables: { readonly name: string; readonly scope: SyntaxNode }[] = [];
  const methodOf = (call: SyntaxNode): readonly [receiver: SyntaxNode | null, method: string] => {
    const callee = nodeAt(call, "callee") ?? call;
    return [nodeAt(callee, "object"), sourceOf(nodeAt(callee, "property"))];
  };

  function isName(node: SyntaxNode | null): boolean {
    if (node === null) return false;
    if (wrappers.has(node.type)) return isName(nodeAt(node, "expression"));
    if (node.type === "Identifier")
      return variables.some(
        ({ name, scope }) => name === node["name"] && scope.start <= node.start && node.end <= scope.end,
      );
    if (node.type === "MemberExpression")
      return (
        node["computed"] !== true &&
        sourceOf(nodeAt(node, "property")) === "name" &&
        !keyOwner.test(sourceOf(nodeAt(node, "object")))
      );
    if (node.type === "TemplateLiteral") return nodesAt(node, "expressions").some(isName);
    if (node.type === "LogicalExpression" || node["operator"] === "+")
      return isName(nodeAt(node, "left")) || isName(nodeAt(node, "right"));
    if (node.type !== "CallExpression") return false;
    const [receiver, method] = methodOf(node);
    return nameFunction.test(dottedName(nodeAt(node, "callee")) ?? "") || (conversions.has(method) && isName(receiver));
  }
  const isNameOrId = (node: SyntaxNode | null): boolean => isName(node) || recordId.test(dottedName(node) ?? "");

  function isMatch(node: SyntaxNode): boolean {
    if (node.type === "ImportDeclaration") {
      const source = literalText(nodeAt(node, "source")) ?? "";
      return nameReaders.test(source) && !(path.startsWith(judge) && source.endsWith("/role-hints.ts"));
    }
    if (node.type === "SwitchStatement") return isNameOrId(nodeAt(node, "discriminant"));
    if (node.type === "BinaryExpression" && /^[!=<>]/.test(String(node["operator"]))) {
      const sides = [nodeAt(node, "left"), nodeAt(node, "right")];
      if (sides.some((side) => ["undefined", "null", '""'].includes(sourceOf(side)))) return false;
      return sides.some(sides.some((side) => literalText(side) !== null) ? isNameOrId : isName);
    }
    if (node.type !== "CallExpression") return false;
    const [[receiver, method], args] = [methodOf(node), nodesAt(node, "arguments")];
    if (method === "test" || method === "exec") return args.some(isNameOrId);
    return (
      (searches.has(method) && isNameOrId(receiver)) || (["has", "includes"].includes(method) && args.some(isName))
    );
  }

  for (const [node, parent] of parents) {
    if (node.type === "VariableDeclarator" && isName(nodeAt(node, "init")))
      variables.push({ name: sourceOf(nodeAt(node, "id")), scope: scopeOf(node) });
    if (parent?.type !== "ObjectPattern" || sourceOf(nodeAt(node, "key")) !== "name") continue;
    const [scope, value] = [scopeOf(node), nodeAt(node, "value") ?? node];
    const owner = nodeAt(parent, "typeAnnotation") ?? nodeAt(parents.get(scope) ?? scope, "callee");
    if (!keyOwner.test(sourceOf(owner))) variables.push({ name: sourceOf(nodeAt(value, "left") ?? value), scope });
  }
  return [...parents.keys()].filter(isMatch).map((node) => `${path}:${lineAt(text, node.start)}: ${sourceOf(node)}`);
}

test.each(checkedFolders)("%s doesn't match on display names", (folder) => {
  const paths = sourceFiles.filter((path) => path.startsWith(folder) && path.endsWith(".ts") && !isTest(path));
  expect(paths).not.toEqual([]);
  const matches = paths.flatMap((path) => findNameMatches(path, readProjectFile(path)));
  expect(matches, "Add a trait in src/analysis/inference/traits/, and read it with hasTrait.").toEqual([]);
});

test.each([
  "boundedData.test(node.name)",
  '/s$/i.test(node.name ?? "")',
  `const text = \`\${product} \${node.name}\`; /redis/.exec(text)`,
  'nodes.filter(({ name: label = "" }) => label.toLowerCase().includes("lock"))',
  'function check({ name }) { return name === "Redis"; }',
  'nodeName(design, id).endsWith("s")',
  "brokers.has(call?.from.name)",
  "nodes.sort((a, b) => (a.name < b.name ? -1 : 1))",
  "switch (journey.name) {}",
  'node.id.startsWith("redis")',
  'journey.id === "checkout"',
  'import { tokenize } from "#src/core/component-api/names/tokens.ts";',
  'import { hasPurpose } from "#src/analysis/inference/names/role-hints.ts";',
])("rejects %s", (code) => {
  expect(findNameMatches("src/analysis/risks/example.ts", code)).toHaveLength(1);
});

test.each([
  `const title = \`\${node.name} is overloaded\`;`,
  'hasTrait(node.definition, "boundedKeys")',
  'kind.form.some(({ name }) => name === "standbys")',
  "edge.name === undefined || node.id === edge.source",
])("accepts %s", (code) => {
  expect(findNameMatches("src/analysis/risks/example.ts", code)).toEqual([]);
});
