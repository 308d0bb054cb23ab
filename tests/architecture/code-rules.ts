import type { Violation } from "./import-rules.ts";
import { isTest, locate } from "./layers.ts";
import { dottedName, lineAt, nodeAt, nodesAt, parse, type SyntaxNode, walk } from "./syntax.ts";

export interface CodeRule {
  readonly name: string;
  readonly appliesTo: (path: string) => boolean;
  readonly check: (path: string, text: string) => readonly Violation[];
}

const maxLines = 400;

const isCode = (path: string): boolean => /\.(?:ts|tsx|mjs|js)$/.test(path);
const isProductCode = (path: string): boolean => isCode(path) && /^(?:src|component-library|public)\//.test(path);
const isPure = (path: string): boolean => isProductCode(path) && !isTest(path) && locate(path)?.layer.isPure === true;

const clockMessage = "this reads the clock; pass in the time";
const randomMessage = "this isn't reproducible; pass in a seeded Random from src/core/util";

const impureMembers: ReadonlyMap<string | null, string> = new Map([
  ["Math.random", randomMessage],
  ["crypto.getRandomValues", randomMessage],
  ["crypto.randomUUID", "this isn't reproducible; pass in the ID"],
  ["performance.now", clockMessage],
  ["Date.now", clockMessage],
  ["Temporal.Now", clockMessage],
]);

const localeMethods = new Set([
  "localeCompare",
  "toLocaleString",
  "toLocaleDateString",
  "toLocaleTimeString",
  "toLocaleLowerCase",
  "toLocaleUpperCase",
]);

const globalObjects = new Set(["globalThis", "window", "self", "process"]);

/** Finds uses of the clock, random numbers, and the system locale. `src/tsconfig.pure.json` catches DOM globals. */
function findImpurity(node: SyntaxNode, parent: SyntaxNode | null): string | null {
  const memberMessage = node.type === "MemberExpression" ? impureMembers.get(dottedName(node)) : undefined;
  if (memberMessage !== undefined) return memberMessage;
  if (node.type === "VariableDeclarator" && nodeAt(node, "id")?.type === "ObjectPattern") {
    const source = dottedName(nodeAt(node, "init"));
    if (source === "Math" || source === "Date" || source === "crypto")
      return `don't destructure ${source}; it hides impure calls`;
  }
  const callee = dottedName(nodeAt(node, "callee"));
  const argumentCount = nodesAt(node, "arguments").length;
  if (callee === "Date" && (node.type === "CallExpression" || argumentCount === 0)) {
    return clockMessage;
  }
  if (node.type === "CallExpression") {
    const method = nodeAt(nodeAt(node, "callee") ?? node, "property")?.["name"];
    const localeIndex = method === "localeCompare" ? 1 : 0;
    if (typeof method === "string" && localeMethods.has(method) && argumentCount <= localeIndex) {
      return `${method} uses the system locale; pass a locale`;
    }
  }
  if (callee?.startsWith("Intl.") && argumentCount === 0) {
    return `${callee} uses the system locale; pass a locale`;
  }
  if (node.type === "Identifier" && globalObjects.has(String(node["name"])) && isReference(node, parent)) {
    return `${node["name"]} exposes the environment; pass in the value`;
  }
  return null;
}

/** Returns true if an identifier refers to a variable, not to a property, object key, or type member. */
function isReference(node: SyntaxNode, parent: SyntaxNode | null): boolean {
  if (parent === null) return true;
  const isProperty = parent.type === "MemberExpression" && parent["computed"] !== true && parent["property"] === node;
  const isKey = parent["key"] === node && parent["computed"] !== true && parent["shorthand"] !== true;
  return !isProperty && !isKey;
}

const htmlProperties = new Set(["innerHTML", "outerHTML", "srcdoc"]);
const htmlMethods = new Set(["insertAdjacentHTML", "setHTMLUnsafe", "createContextualFragment"]);
const codeCalls = new Set(["eval", "Function", "document.write", "document.writeln"]);

/** Design files are untrusted, so their text must never be parsed as HTML or code. */
function findInjectionSink(node: SyntaxNode): string | null {
  if (node.type === "AssignmentExpression") {
    const field = nodeAt(nodeAt(node, "left") ?? node, "property")?.["name"];
    if (typeof field === "string" && htmlProperties.has(field)) return `${field} parses text as HTML`;
  }
  if (node.type === "CallExpression" || node.type === "NewExpression") {
    const callee = nodeAt(node, "callee");
    const method = callee === null ? undefined : nodeAt(callee, "property")?.["name"];
    if (typeof method === "string" && htmlMethods.has(method)) return `${method} parses text as HTML`;
    const name = dottedName(callee);
    if (name !== null && codeCalls.has(name)) return `${name} parses text as code or HTML`;
  }
  const isHtmlAttribute =
    node.type === "JSXAttribute" && /^(?:dangerouslySetInnerHTML|srcDoc)$/.test(String(nodeAt(node, "name")?.["name"]));
  return isHtmlAttribute ? "this attribute parses text as HTML" : null;
}

const searchMethods = /^(?:startsWith|endsWith|includes|indexOf|replace|replaceAll|split|match|matchAll)$/;
const sentenceFields = /(?:^|\.)(?:message|reason|impact|prevention|found|(?:accuracy|exactness)\.model)$/;
/** Elsewhere, a title or a text is often the user's. */
const findingFolders = /^src\/analysis\/(?:advice|comparison|risks)\//;

/** Finds a search for words in a sentence that Plimsoll wrote. Searches for punctuation are fine. */
function findWordingSearch(node: SyntaxNode, path: string): string | null {
  const callee = node.type === "CallExpression" ? nodeAt(node, "callee") : null;
  if (callee?.type !== "MemberExpression") return null;
  const method = dottedName(nodeAt(callee, "property")) ?? "";
  const isRegexCall = method === "test" || method === "exec";
  if (!isRegexCall && !searchMethods.test(method)) return null;
  const argument = nodesAt(node, "arguments")[0] ?? null;
  const pattern = isRegexCall ? nodeAt(callee, "object") : argument;
  const field = dottedName(isRegexCall ? argument : nodeAt(callee, "object")) ?? "";
  const isFindingText = findingFolders.test(path) && /(?:^|\.)(?:title|text)$/.test(field);
  if (pattern?.type !== "Literal" || !(isFindingText || sentenceFields.test(field))) return null;
  const hasText = /[a-z]{2}|[A-Z]/.test(String(pattern["value"]).replace(/\\.|\[.*?\]/g, ""));
  return hasText ? `this depends on the wording of ${field}; use a field` : null;
}

const testModifier = /^(?:it|test|describe|suite|bench)(?:\.\w+)*\.(?:only|skip|todo|fails|fixme|skipIf|runIf)$/;
const testModifierAliases = new Set(["fit", "fdescribe", "xit", "xtest", "xdescribe"]);

function findDisabledTest(node: SyntaxNode): string | null {
  const name = node.type === "CallExpression" ? dottedName(nodeAt(node, "callee")) : null;
  if (name === null || !(testModifier.test(name) || testModifierAliases.has(name))) return null;
  return `${name} disables tests`;
}

function findTaskComments(path: string, text: string): readonly Violation[] {
  return parse(path, text)
    .comments.filter((comment) => /\b(?:TODO|FIXME|XXX|HACK)\b/.test(comment.text))
    .map(({ start }) => ({ line: lineAt(text, start), message: "finish the work or document the limitation" }));
}

/** Brackets such as `roo[t]` stop these patterns from matching their own source text. */
const localReference = new RegExp(
  [
    /(?<![\w.])\/(?:roo[t]|home\/\w+|Users\/\w+|wor[k])\//,
    /\b[A-Z]:\\Users\\/,
    /https?:\/\/[\w.-]*(?:npmjs|npm|registry|artifactory|nexus|verdaccio|yarnpkg)\b[\w.-]*\.\w+/,
    /"resolve[d]":\s*"https?:/,
  ]
    .map(({ source }) => source)
    .join("|"),
);

function checkNodes(find: (node: SyntaxNode, parent: SyntaxNode | null) => string | null): CodeRule["check"] {
  return (path, text) => {
    const violations: Violation[] = [];
    walk(parse(path, text).program, (node, parent) => {
      const message = find(node, parent);
      if (message !== null) violations.push({ line: lineAt(text, node.start), message });
    });
    return violations;
  };
}

function checkLines(find: (line: string) => string | null): CodeRule["check"] {
  return (_path, text) =>
    text.split("\n").flatMap((line, index) => {
      const message = find(line);
      return message === null ? [] : [{ line: index + 1, message }];
    });
}

export const codeRules: readonly CodeRule[] = [
  { name: "has deterministic pure layers", appliesTo: isPure, check: checkNodes(findImpurity) },
  { name: "has no injection sinks", appliesTo: isProductCode, check: checkNodes(findInjectionSink) },
  {
    name: "doesn't search its own sentences",
    // The importers parse the text of other tools.
    appliesTo: (path) => isProductCode(path) && !isTest(path) && !/^src\/io\/(?:formats|load-tests)\//.test(path),
    check: (path, text) => checkNodes((node) => findWordingSearch(node, path))(path, text),
  },
  { name: "has no skipped or focused tests", appliesTo: isCode, check: checkNodes(findDisabledTest) },
  { name: "has no task comments", appliesTo: isCode, check: findTaskComments },
  {
    name: `has no file over ${maxLines} lines`,
    appliesTo: (path) => isCode(path) || path.endsWith(".css"),
    check: (_path, text) => {
      const lines = text.replace(/\n$/, "").split("\n").length;
      return lines > maxLines ? [{ line: maxLines + 1, message: `the file has ${lines} lines; split it` }] : [];
    },
  },
  {
    // light-dark() follows only the browser's color scheme, and the contrast tests can't parse it.
    name: "doesn't use light-dark()",
    appliesTo: (path) => path.endsWith(".css"),
    check: checkLines((line) =>
      line.includes("light-dark(") ? "use var(--in-light, …) var(--in-dark, …), as in tokens.css" : null,
    ),
  },
  {
    name: "has no local paths or registry URLs",
    appliesTo: (path) => !/\.(?:png|gif|woff2|ico|jpg|webp)$/.test(path),
    check: checkLines((line) => {
      const match = localReference.exec(line)?.[0];
      return match === undefined ? null : `"${match}" is specific to one machine or registry`;
    }),
  },
];
