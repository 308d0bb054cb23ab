import { appendTo } from "#src/core/util/collections.ts";
import type { Annotation, Design, DesignEdge, DesignNode } from "../document.ts";
import { ancestorsOf } from "../queries.ts";
import { visibleSubset } from "../views/view.ts";

/** Size of a collapsed group's card, in canvas units. It's as wide as a component's card. */
export const collapsedSize = { width: 194, height: 124 } as const;

/** The part of a design that a diagram shows while groups are collapsed, or lines end at groups. */
export interface CollapsedView {
  /** Only for drawing: it lacks the hidden items, and its connections and arrows end at the cards. */
  readonly design: Design;
  /** Maps each hidden item to its card, and each connection to a group to the one that's drawn for it. */
  readonly shownAs: ReadonlyMap<string, string>;
  /** The nodes that each card hides, at any depth. */
  readonly members: ReadonlyMap<string, readonly DesignNode[]>;
  /** The connections that each drawn connection to a group stands for, starting with the one whose ID it has. */
  readonly merged: ReadonlyMap<string, readonly DesignEdge[]>;
}

const nothingCollapsed: Omit<CollapsedView, "design"> = {
  shownAs: new Map(),
  members: new Map(),
  merged: new Map(),
};

const views = new WeakMap<Design, CollapsedView>();

/** Decides what every diagram shows. If nothing is hidden, the result's design is the same object. */
export function collapsedViewOf(design: Design): CollapsedView {
  return views.getOrInsertComputed(design, () => buildView(visibleSubset(design)));
}

/** Gives each hidden item the geometry of the card or line that stands for it. */
export function withHidden<Value>(
  drawn: ReadonlyMap<string, Value>,
  { shownAs }: Pick<CollapsedView, "shownAs">,
): ReadonlyMap<string, Value> {
  if (shownAs.size === 0) return drawn;
  const all = new Map(drawn);
  for (const [id, shown] of shownAs) {
    const value = drawn.get(shown);
    if (value !== undefined) all.set(id, value);
  }
  return all;
}

/** Returns the ID of the component or group that a connection's line ends at while all groups are expanded. */
function drawnEnd(design: Design, edge: DesignEdge, end: "source" | "target"): string {
  if (edge.groupEnds === undefined) return edge[end];
  const other = end === "source" ? edge.target : edge.source;
  const [around, aroundOther] = [ancestorsOf(design, edge[end]), [other, ...ancestorsOf(design, other)]];
  return edge.groupEnds.find((id) => around.includes(id) && !aroundOther.includes(id)) ?? edge[end];
}

function buildView(design: Design): CollapsedView {
  const all = [...design.nodes.values()];
  const hasGroupEnds = [...design.edges.values()].some(({ groupEnds }) => groupEnds !== undefined);
  if (!hasGroupEnds && !all.some(({ collapsed }) => collapsed === true)) return { ...nothingCollapsed, design };
  const shownAs = new Map<string, string>();
  const members = new Map<string, DesignNode[]>();
  const nodes = new Map<string, DesignNode>();
  const children = Map.groupBy(all, (node) => node.parent);
  const cardInside = (id = ""): string | undefined => (members.has(id) ? id : shownAs.get(id));
  // The loop also visits the nodes that it appends, so parents come before their children.
  const queue = children.get(undefined) ?? [];
  for (const node of queue) {
    const card = cardInside(node.parent);
    if (card !== undefined) {
      shownAs.set(node.id, card);
      appendTo(members, card, node);
    } else if (node.collapsed === true) members.set(node.id, []);
    queue.push(...(children.get(node.id) ?? []));
  }
  for (const node of all) if (!shownAs.has(node.id)) nodes.set(node.id, node);

  for (const item of design.annotations.values()) {
    // A note that's pinned to the group itself stays with its card.
    const card = item.pinnedTo === undefined ? cardInside(item.parent) : shownAs.get(item.pinnedTo);
    if (card !== undefined) shownAs.set(item.id, card);
  }
  const annotations = new Map<string, Annotation>();
  for (const item of design.annotations.values()) {
    const [from, to] = (item.ends ?? []).map((end) => ("at" in end ? shownAs.get(end.at) : undefined));
    if (from !== undefined && from === to) shownAs.set(item.id, from);
    if (shownAs.has(item.id)) continue;
    const ends = item.ends?.map((end) => ("at" in end ? { at: shownAs.get(end.at) ?? end.at } : end)) ?? [];
    annotations.set(item.id, (from ?? to) === undefined ? item : { ...item, ends });
  }

  const edges = new Map<string, DesignEdge>();
  const merged = new Map<string, DesignEdge[]>();
  const drawnByEnds = new Map<string, string>();
  for (const edge of design.edges.values()) {
    const { route: _, ...unrouted } = edge;
    const [from, to] = [drawnEnd(design, edge, "source"), drawnEnd(design, edge, "target")];
    const [source = from, target = to] = [shownAs.get(from), shownAs.get(to)];
    if (source === edge.source && target === edge.target) edges.set(edge.id, edge);
    else if (source === target) shownAs.set(edge.id, source);
    else {
      // Display-only connections carry no traffic, so they don't merge with calls.
      const isAsDrawn = ![edge.source, edge.target].some((end) => shownAs.has(end));
      const name = isAsDrawn ? `${edge.name ?? ""} ${edge.course?.points}` : "";
      const ends = `${source} ${target} ${edge.drawnOnly === true} ${name}`;
      const id = drawnByEnds.getOrInsertComputed(ends, () => edge.id);
      shownAs.set(edge.id, id);
      appendTo(merged, id, edge);
      if (id === edge.id) edges.set(id, { ...(isAsDrawn ? edge : unrouted), source, target });
    }
  }
  return { design: { ...design, nodes, edges, annotations }, shownAs, members, merged };
}
