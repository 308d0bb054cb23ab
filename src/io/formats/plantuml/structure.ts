import { unique } from "#src/core/util/collections.ts";
import type { SourceLocation } from "../../import/imported-graph.ts";
import { applyC4Macro, type Macro, parseMacro, warnAboutUndeclared } from "../chart/c4-macros.ts";
import { type Chart, type ChartConnection, type ChartNode, setLabel, setPlainShape } from "../chart/chart.ts";
import { parseLabel, removeQuotes } from "../chart/label.ts";
import type { SourceLine } from "../chart/source-lines.ts";
import {
  type Arrow,
  type Declaration,
  describeNode,
  findLink,
  parseArrow,
  parseDeclaration,
  unwrap,
  withoutCreole,
} from "./statements.ts";

const styleMacro = /^\$?(?:Lay|Update|Add|Set|Show|Hide|Without|Legend|Index|Increment|Default|AWSEntityColoring|Rel)/i;

/** Parses a component, deployment, or C4 diagram. */
export function readStructure(chart: Chart, lines: readonly SourceLine[]): void {
  /** Keys by label, because an arrow can name a component by either. */
  const keys = new Map<string, string>();
  const interfaces = new Set<string>();
  /** The component that each port or interface belongs to. */
  const owners = new Map<string, string>();
  const notes = new Set<string>();

  /** Reads one statement, and returns the number of following lines that belong to it. */
  function readStatement(index: number): number {
    const line = lines[index];
    if (line === undefined) return 0;
    const { text, at } = line;
    const opensBlock = text.endsWith("{") || lines[index + 1]?.text === "{";
    const [macro, arrow] = [parseMacro(text), parseArrow(text)];
    const declaration = arrow === null ? parseDeclaration(text) : null;
    if (text === "}") chart.close();
    else if (/^note /i.test(text)) notes.add(/ as (\w+)/.exec(text)?.[1] ?? "");
    else if (/^url (?:of|for) /i.test(text)) readUrl(text);
    else if (arrow !== null) connect(arrow, at);
    else if (declaration !== null) {
      const isLong = declaration.rest.endsWith("[");
      let end = index;
      while (isLong && end < lines.length - 1 && lines[end]?.text.endsWith("]") !== true) end += 1;
      const body = lines.slice(index + 1, end + 1).map((next) => next.text);
      const label = isLong ? body.join("\n").slice(0, -1) : declaration.label;
      declare({ ...declaration, label }, opensBlock, at);
      return end - index;
    } else if (macro !== null) applyMacro({ ...macro, opensBlock }, at);
    else if (opensBlock && text !== "{") chart.open(null, at);
    else if (/--|->|\.\.|^\w+\(/.test(text) && !/^(?:title|skinparam|caption|header|footer) /i.test(text))
      chart.warn("This line was skipped because it isn't a declaration or an arrow.", at);
    return 0;
  }

  /** Parses `url of api is [[https://example.com]]`. */
  function readUrl(text: string): void {
    const name = unwrap(/^\w+ \w+ (.{1,200}?) (?:is )?\[\[/.exec(text)?.[1] ?? "");
    const node = chart.nodes.get(name) ?? chart.nodes.get(keys.get(name) ?? "");
    if (node !== undefined) node.link = findLink(text);
  }

  function declare(declaration: Declaration, opensBlock: boolean, at: SourceLocation): void {
    const { keyword, key, label } = declaration;
    const node = chart.declare(key.trim() || `group ${chart.nodes.size}`, at);
    if (opensBlock) chart.open(node, at);
    node.at = at;
    describeNode(node, declaration);
    if (keyword === "label" && !opensBlock) setPlainShape(node);
    if (!keys.has(label)) keys.set(label, node.key);
    if (keyword === "interface" || keyword === "circle") interfaces.add(key);
    if (keyword.startsWith("port") && node.parent !== undefined) owners.set(key, node.parent);
  }

  /** The macros of icon sets take an alias, a label, and a technology, as in `Lambda(resize, "Resizer", "Node.js")`. */
  function applyMacro(macro: Macro, at: SourceLocation): void {
    const { name, args, opensBlock } = macro;
    const texts = args.map(withoutCreole);
    if (applyC4Macro(chart, { ...macro, args: texts }, at)) return;
    const [key = "", label = "", technology = ""] = texts;
    if (styleMacro.test(name) || !/^[\p{L}\p{N}_.]+$/u.test(key)) {
      if (opensBlock) chart.open(null, at);
      return;
    }
    const node: ChartNode = chart.declare(key, at);
    setLabel(node, label);
    if (opensBlock) chart.open(node, at);
    node.icon = name.replaceAll("_", " ");
    node.technology = technology === label ? "" : parseLabel(technology);
  }

  function connect({ left, right, leftHead, rightHead, line, label }: Arrow, at: SourceLocation): void {
    const [first = "", second = ""] = [left, right].map((end) => resolve(end, at));
    if (line.includes("hidden")) return;
    const [isForward, isBackward] = [/[>(]/.test(rightHead), /[<)]/.test(leftHead)];
    const [source, target] = isBackward && !isForward ? [second, first] : [first, second];
    const isUndirected = isForward === isBackward;
    // A plain line joins an interface to the component that provides it.
    const provided = isUndirected && !line.includes(".") ? [first, second].filter((key) => interfaces.has(key)) : [];
    const [only] = provided;
    if (only !== undefined && provided.length === 1 && !owners.has(only))
      owners.set(only, only === first ? second : first);
    const text = parseLabel(withoutCreole(removeQuotes(label))).replace(/^[<>] | [<>]$/, "");
    // In UML, a dotted arrow is a dependency, so only an explicit style suggests an async call.
    const isDashed = /dashed|dotted/.test(line);
    chart.draw({ source, target, at, label: text, isUndirected, isDashed });
  }

  /** Returns the key of an arrow's end, and declares it if it's new. */
  function resolve(end: string, at: SourceLocation): string {
    const name = unwrap(end);
    const key = chart.nodes.has(name) ? name : (keys.get(name) ?? name);
    if (chart.nodes.has(key)) return key;
    describeNode(
      chart.declare(key, at),
      parseDeclaration(end) ?? { keyword: "", key, label: name, stereotypes: [], rest: "" },
    );
    return key;
  }

  function finish(): void {
    const { connections, nodes } = chart;
    warnAboutUndeclared(chart);
    // A port stands for the member that it's wired to, if it has one.
    for (const { source, target } of connections) {
      for (const [port = "", member = ""] of [
        [source, target],
        [target, source],
      ])
        if (owners.has(port) && owners.get(port) === nodes.get(member)?.parent) owners.set(port, member);
    }
    const isOwnerLine = ({ source, target }: ChartConnection): boolean =>
      owners.get(source) === target || owners.get(target) === source;
    const used = new Set(connections.flatMap((each) => (isOwnerLine(each) ? [] : [each.source, each.target])));
    // A call through a port or an interface shows its name. One that nothing uses has no call to show it on.
    for (const key of owners.keys()) {
      const node = nodes.get(key);
      if (node === undefined || node.isGroup || used.has(key)) continue;
      setPlainShape(node, "ellipse");
      owners.delete(key);
    }
    for (const [index, { source, target, label, ...connection }] of connections.entries()) {
      const ports = [source, target].flatMap((key) => (owners.has(key) ? (nodes.get(key)?.name ?? []) : []));
      const via = unique(ports)
        .filter((name) => !label?.includes(name))
        .join(", ");
      connections[index] = {
        ...connection,
        source: owners.get(source) ?? source,
        target: owners.get(target) ?? target,
        label: label && via ? `${label} (${via})` : label || via,
      };
    }
    for (const key of [...owners.keys(), ...notes]) if (nodes.get(key)?.isGroup === false) nodes.delete(key);
  }

  for (let index = 0; index < lines.length; index += 1) index += readStatement(index);
  finish();
}
