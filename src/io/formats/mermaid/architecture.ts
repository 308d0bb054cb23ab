import { tierOf } from "#src/analysis/inference/orient-lines.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { findIslands, type Tie } from "../../import/find-islands.ts";
import type { SourceLocation } from "../../import/imported-graph.ts";
import { resolveKind } from "../../import/resolve-kind.ts";
import { type Chart, type ChartNode, checkCount, setLabel } from "../chart/chart.ts";
import { parseLabel, removeQuotes } from "../chart/label.ts";
import { parseIconName } from "../chart/parse-icon-name.ts";
import type { SourceLine } from "../chart/source-lines.ts";

// The two patterns below run in linear time, because input lines have no consecutive spaces and IDs have no consecutive
// hyphens.

/** Matches a declaration such as "service db(database)[Orders] in api". The label can be quoted. */
const declarationPattern =
  /^(group|service|junction) (\w+(?:-\w+)*) ?(?:\(([^()]*)\)|"[^"]*")? ?(?:\[("[^"]*"|[^[\]]*)\])? ?(?:in (\w+(?:-\w+)*))?$/;

/**
 * Matches an edge such as "web:R --> L:api", with an optional "-[label]-" and "{group}" modifier. The sides (L, R, T,
 * B) only affect layout.
 */
const edgePattern =
  /^(\w+(?:-\w+)*)(?:\{group\})?(?: ?: ?[LRTB])? ?(<)?-(?:-|\[("[^"]*"|[^[\]]*)\]-)(>)? ?(?:[LRTB] ?: ?)?(\w+(?:-\w+)*)(?:\{group\})?$/;

/** A component at a junction, and whether it sends requests, receives them, or is undirected. */
interface Endpoint {
  readonly key: string;
  readonly direction: "from" | "to" | "either";
  readonly at: SourceLocation;
}

/** Parses the body of a Mermaid architecture diagram. */
export function readArchitecture(chart: Chart, lines: readonly SourceLine[]): void {
  const junctions = new Map<string, Endpoint[]>();
  const edges: (readonly [match: RegExpExecArray, at: SourceLocation])[] = [];
  for (const { text, at } of lines) {
    const line = (text.split("%%")[0] ?? "").replace(/\s+/g, " ").trim();
    const [declared, edge] = [declarationPattern.exec(line), edgePattern.exec(line)];
    if (declared?.[1] === "junction") junctions.set(declared[2] ?? "", []);
    else if (declared !== null) declare(chart, declared, at);
    else if (edge !== null) checkCount(edges.push([edge, at]), "connections", at);
    else if (line.startsWith("title ")) chart.title = parseLabel(line.slice("title ".length));
    else if (/^(?:group|service) |--/.test(line))
      chart.warn("This line was skipped because it isn't valid Mermaid.", at);
  }
  const ties: Tie<string>[] = [];
  for (const [[, first = "", leftHead, label = "", rightHead, second = ""], at] of edges) {
    const isUndirected = (leftHead === undefined) === (rightHead === undefined);
    const [source, target] = isUndirected || rightHead !== undefined ? [first, second] : [second, first];
    for (const key of [source, target]) if (!junctions.has(key)) chart.component(key, at);
    if (junctions.has(source) && junctions.has(target)) ties.push([source, target]);
    else if (junctions.has(source) || junctions.has(target)) {
      junctions.get(source)?.push({ key: target, direction: isUndirected ? "either" : "to", at });
      junctions.get(target)?.push({ key: source, direction: isUndirected ? "either" : "from", at });
    } else
      chart.connect({
        source,
        target,
        at,
        label: parseLabel(removeQuotes(label)),
        isUndirected,
      });
  }
  for (const joined of findIslands(junctions.keys(), ties)) connectEndpoints(chart, lookUpAll(junctions, joined));
}

function declare(
  chart: Chart,
  [, keyword, key = "", icon = "", label = "", group]: RegExpExecArray,
  at: SourceLocation,
): void {
  const node = chart.component(key, at);
  node.isGroup ||= keyword === "group";
  if (label !== "") setLabel(node, removeQuotes(label));
  if (group !== undefined) {
    chart.component(group, at).isGroup = true;
    chart.setParent(node, group);
  }
  if (node.isGroup) return;
  // The built-in icons are few, so diagrams use them loosely.
  if (icon === "database") node.shapeKind = "relational-database";
  else if (icon === "internet") node.fallbackKind = "internet-gateway";
  else if (/aws|azure|gcp|google/.test(icon)) node.icon = icon;
  else node.tags = [...(node.tags ?? []).slice(0, 5), parseIconName(icon)];
}

/** Connects each caller at a junction to each callee. */
function connectEndpoints(chart: Chart, ends: readonly Endpoint[]): void {
  const { from = [], to = [], either = [] } = Object.fromEntries(Map.groupBy(ends, ({ direction }) => direction));
  const ranks = Map.groupBy(either, ({ key, at }) => rankOf(chart.component(key, at)));
  const leaders = (ranks.size > 1 && ranks.get(Math.min(...ranks.keys()))) || either.slice(0, 1);
  const callers = new Set(from.length > 0 ? from : to.length > 0 ? either : leaders);
  const callees = [...to, ...either].filter((end) => !callers.has(end));
  for (const { key: source } of callers)
    for (const { key: target, at } of callees) chart.connect({ source, target, at });
}

/** At a junction without arrowheads, the ends with the lowest rank call the others. */
function rankOf(node: ChartNode): number {
  const { kind } = resolveKind({
    key: node.key,
    name: node.name,
    clues: { ...node, icon: parseIconName(node.icon ?? "") },
  });
  return tierOf(kind) + (kind === "block-storage" ? 1 : 0);
}
