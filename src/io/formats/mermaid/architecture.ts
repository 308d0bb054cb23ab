import { catalog } from "#library/catalog.ts";
import type { Role } from "#src/core/component-api/visit-context.ts";
import { recognizeName } from "#src/core/inference/names/recognize-name.ts";
import type { TextRange } from "../../text-syntax/parsed-text.ts";
import { Chart, type ChartNode, splitLines } from "./chart.ts";
import { parseLabelLines } from "./label.ts";

// The two patterns below run in linear time, because input lines have no consecutive spaces and IDs have no consecutive
// hyphens.

/** Matches a declaration such as "service db(database)[Orders] in api". The label can be quoted. */
const declarationPattern =
  /^(group|service|junction)\s+(\w+(?:-\w+)*)\s*(?:\(([^()]*)\))?\s*(?:\[("[^"]*"|[^[\]]*)\])?\s*(?:in\s+(\w+(?:-\w+)*))?\s*$/;

/**
 * Matches an edge such as "web:R --> L:api", with an optional "-[label]-" and "{group}" modifier. The sides (L, R, T,
 * B) only affect layout.
 */
const edgePattern =
  /^(\w+(?:-\w+)*)(?:\{group\})?(?:\s*:\s*[LRTB])?\s*(<)?-(?:-|\[("[^"]*"|[^[\]]*)\]-)(>)?\s*(?:[LRTB]\s*:\s*)?(\w+(?:-\w+)*)(?:\{group\})?\s*$/;

/** Ranks component roles to give an undirected edge a direction: the end with the lower rank is the caller. */
const callRanks: Readonly<Record<Role, number>> = {
  source: 0,
  router: 1,
  server: 2,
  external: 3,
  broker: 3,
  cache: 4,
  store: 5,
  replica: 5,
  container: 6,
};

/** Whether an endpoint sends requests, receives them, or is undirected. */
type Direction = "from" | "to" | "either";

interface Endpoint {
  readonly id: string;
  readonly direction: Direction;
}

/** Parses the body of a Mermaid architecture diagram. */
export function readArchitecture(text: string, at: TextRange): Chart {
  const chart = new Chart();
  const junctions = new Map<string, Endpoint[]>();
  const hubs = new Map<string, string>();
  for (const { at: from, row } of splitLines(text, at)) {
    const normalized = row.replace(/\s+/g, " ");
    const declared = declarationPattern.exec(normalized);
    if (declared !== null) {
      const [, keyword, id = "", icon = "", label = "", groupId] = declared;
      if (keyword === "junction") {
        junctions.set(id, []);
        continue;
      }
      const component = chart.component(id, from + row.indexOf(id, keyword?.length));
      component.isGroup = keyword === "group";
      chart.label(component, label.replace(/^"(.*)"$/, "$1"));
      const kind = recognizeName(icon.replace(/[:_-]+/g, " ")).kind;
      // The internet icon is only a fallback type, because diagrams also use it for users.
      if (icon === "internet") component.fallbackKind = "internet-gateway";
      else if (kind !== null) component.shapeKind = kind;
      if (groupId !== undefined) chart.setParent(component, declareGroup(chart, groupId, from));
      continue;
    }
    const edgeMatch = edgePattern.exec(normalized);
    if (edgeMatch === null) continue;
    const [, first = "", leftHead, label = "", rightHead, second = ""] = edgeMatch;
    const direction: Direction = leftHead === rightHead ? "either" : rightHead === undefined ? "to" : "from";
    const [one, other] = [
      { id: first, direction },
      { id: second, direction: opposite[direction] },
    ];
    const [hub, otherHub] = [junctions.get(first), junctions.get(second)];
    if (hub !== undefined && otherHub !== undefined) hubs.set(rootOf(hubs, first), rootOf(hubs, second));
    else if (hub !== undefined) hub.push(other);
    else if (otherHub !== undefined) otherHub.push(one);
    else connectEndpoints(chart, { from, to: from + row.length }, [one, other], label);
  }
  const joined = new Map<string, Endpoint[]>();
  for (const [id, ends] of junctions) {
    const root = rootOf(hubs, id);
    joined.set(root, [...(joined.get(root) ?? []), ...ends]);
  }
  for (const ends of joined.values()) connectEndpoints(chart, { from: at.from, to: at.from }, ends, "");
  return chart;
}

const opposite: Readonly<Record<Direction, Direction>> = { from: "to", to: "from", either: "either" };

/** Returns the ID that represents a set of connected Mermaid junctions (their union-find root). */
function rootOf(hubs: ReadonlyMap<string, string>, id: string): string {
  let root = id;
  for (let next = hubs.get(root); next !== undefined && next !== root; next = hubs.get(root)) root = next;
  return root;
}

function declareGroup(chart: Chart, id: string, at: number): string {
  chart.component(id, at).isGroup = true;
  return id;
}

/**
 * Connects each caller to each callee. For an undirected edge, the components' roles decide which end is the caller
 * (`callRanks`).
 */
function connectEndpoints(chart: Chart, at: TextRange, ends: readonly Endpoint[], label: string): void {
  const known = ends.filter(({ id }) => chart.nodes.has(id));
  const idsOf = (direction: Direction) => known.filter((end) => end.direction === direction).map(({ id }) => id);
  const [callers, callees, undirected] = [idsOf("from"), idsOf("to"), idsOf("either")];
  const rank = (id: string) => rankOf(chart.nodes.get(id));
  const first = Math.min(...undirected.map(rank));
  const isCaller = (id: string) =>
    callees.length > 0 && callers.length === 0
      ? true
      : callers.length === 0 &&
        (undirected.every((other) => rank(other) === first) ? id === undirected[0] : rank(id) === first);
  const from = [...callers, ...undirected.filter(isCaller)];
  const to = [...callees, ...undirected.filter((id) => !isCaller(id))];
  if (from.length === 0 || to.length === 0) return;
  chart.arrows.push({
    at,
    meaning: "calls",
    from,
    to,
    label: parseLabelLines(label.replace(/^"(.*)"$/, "$1")).join(" "),
  });
}

function rankOf(component: ChartNode | undefined): number {
  const kind = recognizeName(component?.name ?? "").kind ?? component?.shapeKind ?? component?.fallbackKind ?? "";
  return callRanks[catalog.get(kind)?.role ?? "server"] + (kind === "block-storage" ? 1 : 0);
}
