import { ascending } from "#src/core/util/collections.ts";
import type { Design, DesignEdge, DesignNode } from "../document.ts";
import type { IsContainer } from "../kind-directory.ts";
import { endpointsInLayoutOrder } from "./flow-direction.ts";

/**
 * A column and a row. Layout steps change cells in place. It's a class so that V8 stores the fields as integers, which
 * it can't for object literals that share their shape with positions.
 */
export class Cell {
  x = 0;
  y = 0;
}

/** A card, which takes one cell, or a group, which spans the cells of its members. */
export interface GridItem {
  readonly node: DesignNode;
  readonly parent: GridItem | null;
  /** Empty for a card. A collapsed or empty container counts as a card. */
  readonly children: GridItem[];
  /** The cards that link to this card, and the ones that it links to. */
  readonly callers: GridItem[];
  readonly callees: GridItem[];
  readonly depth: number;
  /** The top left and bottom right cells. For a card, they're the same object. */
  readonly low: Cell;
  readonly high: Cell;
}

/** All edges between two cards, in either direction. */
export interface GridLink {
  readonly source: GridItem;
  readonly target: GridItem;
  readonly edges: DesignEdge[];
}

/** Two sibling groups with matching contents, such as two availability zones, or two of their members that match. */
export interface Twins {
  readonly first: GridItem;
  readonly second: GridItem;
  /** The matching members, at any depth. */
  readonly members: readonly Twins[];
}

export interface GridGraph {
  /** Each item comes before its members. */
  readonly items: readonly GridItem[];
  readonly links: readonly GridLink[];
  /** The groups that must get the same shape. */
  readonly twins?: readonly Twins[];
  /** The links that must not lead back up. */
  readonly chains?: readonly GridLink[];
}

/** Beyond any column or row. Unlike infinity, it's an integer. */
export const farCell = 1_000_000;

export const isCard = ({ children }: GridItem): boolean => children.length === 0;

/** Returns true if the layout decides the item's size. Cards, shapes, and collapsed groups keep theirs. */
export function isOpenGroup(item: GridItem, isContainer: IsContainer): boolean {
  return !isCard(item) || (isContainer(item.node.kind) && item.node.collapsed !== true);
}

/** Returns a card's only callee if it has no other links, such as a service's own database. The two stay together. */
export function leafOf({ callees: [leaf, other], parent }: GridItem): GridItem | undefined {
  return !other && leaf?.parent === parent && leaf.callers.length === 1 && leaf.callees.length === 0 ? leaf : undefined;
}

/** Returns one graph for the top level, whose key is null, and one for the inside of each collapsed container. */
export function gridGraphsOf(design: Design): ReadonlyMap<DesignNode | null, GridGraph> {
  const childrenById = Map.groupBy(inOrderOfUse(design), (node) => node.parent);
  const graphs = new Map<DesignNode | null, { items: GridItem[]; links: GridLink[] }>();
  const itemsById = new Map<string, GridItem>();
  const ownerOf = new Map<GridItem, GridItem | null>();
  const owners: (GridItem | null)[] = [null];
  for (const owner of owners) {
    const items: GridItem[] = [];
    graphs.set(owner?.node ?? null, { items, links: [] });
    const add = (parent: GridItem | null, id: string | undefined): void => {
      for (const node of childrenById.get(id) ?? []) {
        const low = new Cell();
        const high = node.collapsed !== true && childrenById.has(node.id) ? new Cell() : low;
        const depth = (parent?.depth ?? -1) + 1;
        const item = { node, parent, children: [], callers: [], callees: [], depth, low, high };
        parent?.children.push(item);
        items.push(item);
        itemsById.set(node.id, item);
        ownerOf.set(item, owner);
      }
    };
    add(null, owner?.node.id);
    for (const item of items) {
      if (item.node.collapsed === true) owners.push(item);
      else add(item, item.node.id);
    }
  }

  /** Maps each enclosing graph's owner to the card that represents a node in that graph. */
  const cardsFor = (id: string): ReadonlyMap<GridItem | null, GridItem> => {
    const cards = new Map<GridItem | null, GridItem>();
    for (let item = itemsById.get(id) ?? null; item !== null; item = ownerOf.get(item) ?? null)
      cards.set(ownerOf.get(item) ?? null, item);
    return cards;
  };
  const linksByEnds = new Map<string, GridLink>();
  // A call decides the direction of a link, even if its reply comes first in the file.
  const edges = [...design.edges.values()].sort(ascending((item) => Number(!!item.drawnOnly)));
  for (const edge of edges) {
    const [from, to] = endpointsInLayoutOrder(design, edge);
    const targets = cardsFor(to);
    const [owner = null, source] = [...cardsFor(from)].find(([shared]) => targets.has(shared)) ?? [];
    const target = targets.get(owner);
    if (source === undefined || target === undefined || source === target) continue;
    if (!isCard(source) || !isCard(target)) continue;
    const key = [source.node.id, target.node.id].sort().join(" ");
    const link = linksByEnds.get(key) ?? { source, target, edges: [] };
    if (link.edges.push(edge) > 1) continue;
    linksByEnds.set(key, link);
    source.callees.push(target);
    target.callers.push(source);
    graphs.get(owner?.node ?? null)?.links.push(link);
  }
  return graphs;
}

/** Orders the nodes by their first connection, because formats differ in the order in which they declare nodes. */
function inOrderOfUse({ nodes, edges }: Design): ReadonlySet<DesignNode> {
  const ordered = new Set<DesignNode>();
  for (const id of [...[...edges.values()].flatMap(({ source, target }) => [source, target]), ...nodes.keys()])
    for (let node = nodes.get(id); node && !ordered.has(node); node = nodes.get(node.parent ?? "")) ordered.add(node);
  return ordered;
}

/** Splits a graph into parts that share no link or group, in file order. */
export function connectedSets({ items, links }: GridGraph): readonly GridGraph[] {
  const leaders = new Map<GridItem, GridItem>();
  const leaderOf = (item: GridItem): GridItem => {
    let leader = item;
    for (let next = leaders.get(leader); next !== undefined; next = leaders.get(leader)) leader = next;
    if (leader !== item) leaders.set(item, leader);
    return leader;
  };
  for (const item of items) if (item.parent !== null) leaders.set(item, leaderOf(item.parent));
  for (const { source, target } of links) {
    const [one, other] = [leaderOf(source), leaderOf(target)];
    if (one !== other) leaders.set(other, one);
  }
  const linksBySet = Map.groupBy(links, ({ source }) => leaderOf(source));
  return [...Map.groupBy(items, leaderOf)].map(([leader, part]) => ({
    items: part,
    links: linksBySet.get(leader) ?? [],
  }));
}

/** Recomputes the span of each group from its members. Inner groups must come first. */
export function fitGroups(groups: readonly GridItem[]): void {
  for (const { low, high, children } of groups) {
    low.x = low.y = farCell;
    high.x = high.y = -farCell;
    for (const child of children) {
      low.x = Math.min(low.x, child.low.x);
      low.y = Math.min(low.y, child.low.y);
      high.x = Math.max(high.x, child.high.x);
      high.y = Math.max(high.y, child.high.y);
    }
  }
}

/** Returns the groups, innermost first. */
export function groupsOf({ items }: GridGraph): readonly GridItem[] {
  return items.filter((item) => !isCard(item)).reverse();
}
