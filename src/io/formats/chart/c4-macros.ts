import type { SourceLocation } from "../../import/imported-graph.ts";
import { type Chart, type ChartNode, setLabel, setShape } from "./chart.ts";
import { parseLabel, removeQuotes } from "./label.ts";

/** A call such as `Container(api, "API", $techn="Go") {`. */
export interface Macro {
  readonly name: string;
  readonly args: readonly string[];
  readonly namedArgs: ReadonlyMap<string, string>;
  /** True if the line ends with an opening brace. */
  readonly opensBlock: boolean;
}

const element = /^(Person|System|Container|Component)(Db|Queue)?(_Ext)?$/;
const boundary = /^(?:(?:Enterprise|System|Container)_)?Boundary$|^(?:Deployment_)?Node(?:_[LR])?$/;
const relation = /^(Bi)?Rel(Index)?(_Back)?(?:_\w+)?$/;

export function parseMacro(text: string): Macro | null {
  const name = /^\$?\w+(?= ?\()/.exec(text)?.[0];
  if (name === undefined) return null;
  const args: string[] = [];
  const namedArgs = new Map<string, string>();
  let [start, depth] = [text.indexOf("(") + 1, 0];
  for (const { 0: token, index } of text.matchAll(/"[^"]*"|[(),]/g)) {
    if (token === "(") depth += 1;
    else if (token === ")") depth -= 1;
    if (depth > 0 && (token !== "," || depth > 1)) continue;
    const arg = text.slice(start, index).trim();
    const key = /^\$(\w+) ?=/.exec(arg);
    if (key === null) args.push(removeQuotes(arg));
    else namedArgs.set(key[1] ?? "", removeQuotes(arg.slice(key[0].length)));
    start = index + 1;
    if (depth === 0) return { name, args, namedArgs, opensBlock: text.endsWith("{") };
  }
  return null;
}

/** Applies a C4 element, boundary, or relationship, in Mermaid or PlantUML. Returns false for any other macro. */
export function applyC4Macro(chart: Chart, macro: Macro, at: SourceLocation): boolean {
  const { name, args, namedArgs } = macro;
  const related = relation.exec(name);
  if (related !== null) {
    const [, isTwoWay, hasIndex, isBackward] = related;
    const [first = "", second = "", label = namedArgs.get("label") ?? ""] = hasIndex ? args.slice(1) : args;
    const [source, target] = isBackward ? [second, first] : [first, second];
    chart.draw({ source, target, at, label: parseLabel(label), ...(isTwoWay && { isUndirected: true }) });
    return true;
  }
  if (!boundary.test(name) && !element.test(name)) return false;
  const [key = "", label = namedArgs.get("label") ?? key] = args;
  const node = chart.declare(key, at);
  if (macro.opensBlock) chart.open(node, at);
  setLabel(node, label);
  node.link = namedArgs.get("link");
  if (element.test(name)) describeElement(node, macro);
  else node.isGroup = true;
  return true;
}

function describeElement(node: ChartNode, { name, args, namedArgs, opensBlock }: Macro): void {
  const [, level, shape = "", external] = element.exec(name) ?? [];
  const hasTechnology = level === "Container" || level === "Component";
  const [technology, description, sprite, tags, link] = hasTechnology ? args.slice(2) : [undefined, ...args.slice(2)];
  const allTags = namedArgs.get("tags") ?? tags ?? "";
  node.technology = parseLabel(namedArgs.get("techn") ?? namedArgs.get("type") ?? technology ?? "") || node.technology;
  node.description = parseLabel(namedArgs.get("descr") ?? description ?? "");
  node.tags = [...(node.tags ?? []).slice(0, 5), namedArgs.get("sprite") ?? sprite ?? "", ...allTags.split("+", 10)];
  node.link ??= link;
  node.isExternal = external !== undefined || /external/i.test(allTags);
  node.fallbackKind = "service";
  if (level === "Person" && !opensBlock) node.kind = "client";
  setShape(node, shape.toLowerCase());
}

/** Warns about connections to components that the chart doesn't declare. They're left out of the graph. */
export function warnAboutUndeclared(chart: Chart): void {
  for (const { source, target, at } of chart.connections) {
    const missing = [source, target].find((key) => !chart.nodes.has(key));
    if (missing !== undefined && at !== undefined)
      chart.warn(`“${parseLabel(missing).slice(0, 60)}” isn't declared, so its connection was skipped.`, at);
  }
}
