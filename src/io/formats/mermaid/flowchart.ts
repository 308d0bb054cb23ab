import { catalog } from "#library/catalog.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import { shapes } from "#src/core/design/style/style.ts";
import { keyBy } from "#src/core/util/collections.ts";
import type { SourceLocation } from "../../import/imported-graph.ts";
import { createLineCounter } from "../../import/line-counter.ts";
import { Cursor } from "../../text-syntax/cursor.ts";
import {
  type Chart,
  type ChartConnection,
  type ChartNode,
  checkDepth,
  setLabel,
  setPlainShape,
  setShape,
} from "../chart/chart.ts";
import {
  markUnconditionalCalls,
  readCaption,
  readConditions,
  splitExportedLabel,
  splitStepNumbers,
} from "../chart/exported-labels.ts";
import { parseLabel, removeQuotes } from "../chart/label.ts";
import { parseIconName } from "../chart/parse-icon-name.ts";
import type { SourceLine } from "../chart/source-lines.ts";
import { classOfKind, exportComment, sketchComment } from "./export-marks.ts";
import { type MermaidNode, takeNode } from "./node.ts";

export interface Link {
  readonly label: string;
  /** The link's line and ends without an inline label, such as "-.->". */
  readonly operator: string;
}

/** Matches a complete link. `opening` matches the start of a link with an inline label: "-- label -->". */
const completeLink = /[xo<]?(?:-{2,99}[->xo]|={2,99}[=>xo]|-\.{1,99}-[>xo]?)|~{3,99}|<--(?= *\w+ *(?:[[(;\n]|$))/y;
const opening = /^[xo<]?(--|==|-\.)/;
const closings: Readonly<Record<string, RegExp>> = {
  "--": /-{2,99}[->xo]/,
  "==": /={2,99}[=>xo]/,
  "-.": /\.{1,99}-[>xo]?/,
};
const pipeLabel = /[ \t]{0,99}\|( ?"[^"]{0,2000}" ?|[^|\n]{0,2000})\|/y;
const maxInlineLabelLength = 500;

/** Consumes the link at the cursor. Returns null if there's no link. */
function takeLink(cursor: Cursor): Link | null {
  const operator = cursor.takeSticky(completeLink)?.[0];
  if (operator !== undefined) return { operator, label: cursor.takeSticky(pipeLabel)?.[1] ?? "" };
  const opened = cursor.match(opening);
  const closing = closings[opened?.[1] ?? ""];
  if (opened === null || closing === undefined) return null;
  const from = cursor.offset + opened[0].length;
  const ahead = cursor.text.slice(from, from + maxInlineLabelLength);
  // A quoted label can contain dashes and line breaks.
  const quoted = /^ *"[^"]*"/.exec(ahead)?.[0] ?? "";
  const closed = closing.exec(ahead.slice(quoted.length).split("\n", 1)[0] ?? "");
  if (closed === null) return null;
  const label = ahead.slice(0, quoted.length + closed.index);
  cursor.offset = from + label.length + closed[0].length;
  return { label, operator: opened[0].slice(0, -1) + closed[0].slice(opened[1] === "-." ? 0 : 1) };
}

const keywordPattern =
  /(?:classDef|class|style|linkStyle|click|direction|title)(?= +[^-=&\s])|acc(?:Title|Descr)\b|subgraph\b|end(?= *(?:[;\n]|%%|$))|%%/y;

const kindsByClass: ReadonlyMap<string, string> = keyBy([...catalog.keys()], classOfKind);

/** Node lists joined by links, as in "a & b --> c --> d". */
interface Chain {
  readonly lists: readonly (readonly MermaidNode[])[];
  readonly links: readonly Link[];
}

/** Parses the body of a Mermaid flowchart. */
export function readFlowchart(chart: Chart, lines: readonly SourceLine[]): void {
  const start = lines[0]?.at;
  if (start === undefined) return;
  const cursor = new Cursor(lines.map(({ text }) => text).join("\n"));
  /** The open subgraphs, each with the nodes that it mentions. */
  const subgraphs: { readonly group: ChartNode; readonly members: Set<ChartNode> }[] = [];
  const edgeIds = new Set<string>();
  const circles = new Set<ChartNode>();
  const notes = new Set<ChartNode>();
  let at = start;

  const skippedLines: SourceLocation[] = [];

  function skip(pattern: RegExp): string {
    return cursor.takeSticky(pattern)?.[0] ?? "";
  }

  function readStatement(): void {
    const keyword = skip(keywordPattern);
    if (keyword === "") readChain();
    else if (keyword === "end") closeSubgraph();
    else if (keyword === "%%") readComment(`%%${skip(/.*/y)}`);
    else if (keyword === "subgraph") openSubgraph(skip(/(?:"[^"]{0,2000}"|[#&]\w{1,7};|[^;\n]){0,2000}/y).trim());
    else if (keyword === "class") applyClass(skip(/[^;\n]*/y));
    else if (keyword === "click") applyClick(skip(/.*/y));
    else if (keyword === "accDescr") skip(/ *\{[^}]*\}?|.*/y);
    else skip(/.*/y);
  }

  /** Parses `api href "https://example.com" _blank`, where `href` is optional. Ignores a callback. */
  function applyClick(text: string): void {
    const [, id = "", link] = /^ +(\S+) +(?:href +)?"([^"]*)"/.exec(text) ?? [];
    const node = chart.nodes.get(id);
    if (node !== undefined) node.link = link;
  }

  /** Parses `n1,n2 service`. */
  function applyClass(text: string): void {
    const words = text.trim().split(/[\s,]+/);
    const className = words.pop() ?? "";
    for (const id of words) {
      const node = chart.nodes.get(id);
      if (node !== undefined) addClass(node, className);
    }
  }

  function addClass(node: ChartNode, className: string): void {
    const shape = shapes.find((name) => name === className);
    if (chart.isExport && shape) setPlainShape(node, shape);
    else if (chart.isExport) node.kind = kindsByClass.get(className) ?? node.kind;
    else if (/^(?:note|comment|annotation)/i.test(className)) notes.add(node);
    else if (/^(?:ext|external|third_?party)(?:system|service|style)?$/i.test(className)) node.isExternal = true;
  }

  /** Parses `id [Title]` or `Title`. */
  function openSubgraph(header: string): void {
    const text = header.replace(/:::[\w-]+$/, "");
    const open = text.startsWith('"') || !text.endsWith("]") ? -1 : text.indexOf("[");
    const title = removeQuotes(open === -1 ? text : text.slice(open + 1, -1));
    const key = open === -1 ? title : text.slice(0, open).trim();
    const group = chart.component(key.trim() || `subgraph ${chart.nodes.size}`, at);
    group.isGroup = true;
    if (chart.isExport) Object.assign(group, omit(splitExportedLabel(title), "clauses"));
    else setLabel(group, title);
    subgraphs.at(-1)?.members.add(group);
    checkDepth(subgraphs.push({ group, members: new Set() }), at);
  }

  /** As in Mermaid, a node belongs to the first subgraph that ends after mentioning it, so an inner one has priority. */
  function closeSubgraph(): void {
    const subgraph = subgraphs.pop();
    for (const member of subgraph?.members ?? []) chart.setParent(member, subgraph?.group.key);
  }

  /** Adds a statement only if all of it is valid, so that the prose around a chart doesn't become components. */
  function readChain(): void {
    const chain = takeChain();
    const isComplete = cursor.matchSticky(/[ \t]*(?:[;\n]|%%|$)/y) !== null;
    const [first] = chain?.lists[0] ?? [];
    // After a sentence, a single word is a heading or a greeting.
    const isWord = chain?.links.length === 0 && first?.label === undefined && subgraphs.length === 0;
    if (chain === null || !isComplete || (isWord && skippedLines.length > 0)) {
      skip(/[^\n]*/y);
      skippedLines.push(at);
    } else if (!edgeIds.has(first?.id ?? "")) addChain(chain);
  }

  function takeChain(): Chain | null {
    const lists: (readonly MermaidNode[])[] = [];
    const links: Link[] = [];
    while (true) {
      const list = takeList();
      if (list === null) return null;
      lists.push(list);
      const end = cursor.offset;
      // A link can start on the next line.
      skip(/\s*/y);
      const edgeId = skip(/\w{1,99}@(?=[-=<ox~])/y);
      const link = takeLink(cursor);
      if (link === null) {
        cursor.offset = end;
        return { lists, links };
      }
      if (edgeId !== "") edgeIds.add(edgeId.slice(0, -1));
      links.push(link);
      skip(/\s*/y);
    }
  }

  /** Parses a node list such as `A & B`. */
  function takeList(): readonly MermaidNode[] | null {
    const nodes: MermaidNode[] = [];
    do {
      const node = takeNode(cursor);
      if (node === null) return null;
      nodes.push(node);
    } while (skip(/[ \t]*&\s*/y) !== "");
    return nodes;
  }

  function addChain({ lists, links }: Chain): void {
    for (const node of lists.flat()) addNode(node);
    for (const [index, link] of links.entries()) {
      // An invisible link only affects layout.
      if (link.operator.startsWith("~")) continue;
      const isBackward = link.operator.startsWith("<") && !link.operator.endsWith(">");
      const [sources = [], targets = []] = isBackward
        ? [lists[index + 1], lists[index]]
        : lists.slice(index, index + 2);
      const details = { ...describeLink(link), at };
      for (const { id: source } of sources)
        for (const { id: target } of targets) chart.draw({ source, target, ...details });
    }
  }

  function readComment(comment: string): void {
    chart.isExport ||= comment === exportComment;
    chart.omitsGuesses ||= comment === sketchComment;
  }

  function describeLink({ operator, label }: Link): Omit<ChartConnection, "source" | "target"> {
    if (!chart.isExport) {
      const isUndirected = /^[<xo]/.test(operator) === /[>xo]$/.test(operator);
      return { label: parseLabel(removeQuotes(label)), isDashed: operator.includes("."), isUndirected };
    }
    // Other authors use these links for emphasis, so they have a meaning only in Plimsoll's exports.
    const { name: firstLine, subtitle, clauses } = splitExportedLabel(removeQuotes(label));
    const name = `${firstLine} ${subtitle.replaceAll("\n", " ")}`.trim();
    if (operator === "-.-o") return { ...splitStepNumbers(name), isDisplayOnly: true };
    const mode = operator === "-.->" ? "asynchronous" : operator === "==>" ? "replication" : undefined;
    return { ...splitStepNumbers(name), settings: { ...(mode && { mode }), ...readConditions(clauses) } };
  }

  function addNode({ id, label, shape = "", icon, className }: MermaidNode): void {
    const node = chart.component(id, at);
    subgraphs.at(-1)?.members.add(node);
    if (className !== undefined) addClass(node, className);
    if (label !== undefined && !node.isGroup) {
      node.at = at;
      if (chart.isExport) {
        const { name, subtitle, clauses } = splitExportedLabel(label);
        Object.assign(node, { name, subtitle }, readCaption(clauses));
      } else setLabel(node, label);
    }
    if (icon !== undefined) node.tags = [parseIconName(icon), ...(node.tags ?? []).slice(0, 9)];
    setShape(node, shape);
    if (/circ/.test(shape)) circles.add(node);
    if (/^(?:text|comment|brace)/.test(shape) || /^note\d*$/i.test(id)) notes.add(node);
  }

  function finish(): void {
    if (chart.isExport) markUnconditionalCalls(chart);
    const targets = new Set(chart.connections.filter(({ isUndirected }) => !isUndirected).map(({ target }) => target));
    for (const node of circles) if (!targets.has(node.key)) node.fallbackKind = "client";
    const calls = chart.connections.filter(({ isDashed, isUndirected }) => !isDashed && !isUndirected);
    const busy = new Set(calls.flatMap(({ source, target }) => [source, target]));
    const connected = new Set(chart.connections.flatMap(({ source, target }) => [source, target]));
    for (const node of notes) {
      const { key, name, subtitle = "", isGroup } = node;
      if (isGroup || busy.has(key) || name === key) continue;
      // An annotation can't have a line.
      if (connected.has(key)) setPlainShape(node);
      else {
        chart.addNote(`${name}\n${subtitle}`);
        chart.nodes.delete(key);
      }
    }
    const { 0: first, length: count } = skippedLines;
    const subject = count === 1 ? "1 line that isn't" : `${count} lines that aren't`;
    if (first !== undefined) chart.warn(`Skipped ${subject} valid Mermaid.`, first);
  }

  const lineAt = createLineCounter(cursor.text);
  for (skip(/[\s;]*/y); !cursor.isAtEnd; skip(/[\s;]*/y)) {
    at = { file: start.file, line: start.line - 1 + lineAt(cursor.offset) };
    readStatement();
  }
  while (subgraphs.length > 0) closeSubgraph();
  finish();
}
