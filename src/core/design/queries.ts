import { appendTo } from "#src/core/util/collections.ts";
import type { Annotation, Design, DesignEdge, DesignNode, Position } from "./document.ts";

/** Returns a container's direct children in file order. Pass null for the top level. */
export function childrenOf(design: Design, container: string | null): DesignNode[] {
  const children: DesignNode[] = [];
  for (const node of design.nodes.values()) {
    if ((node.parent ?? null) === container) children.push(node);
  }
  return children;
}

/** Returns the IDs of a container's descendants in breadth-first order. */
export function descendantsOf(design: Design, container: string): string[] {
  const byParent = new Map<string, string[]>();
  for (const node of design.nodes.values()) {
    if (node.parent === undefined) continue;
    appendTo(byParent, node.parent, node.id);
  }
  const found: string[] = [];
  const seen = new Set([container]);
  let level = [container];
  while (level.length > 0) {
    const next: string[] = [];
    for (const parent of level) {
      for (const child of byParent.get(parent) ?? []) {
        if (seen.has(child)) continue;
        seen.add(child);
        next.push(child);
      }
    }
    found.push(...next);
    level = next;
  }
  return found;
}

/** Returns the IDs of a node's ancestors, innermost first. */
export function ancestorsOf(design: Design, node: string): string[] {
  const ancestors: string[] = [];
  let parent = design.nodes.get(node)?.parent;
  while (parent !== undefined && !ancestors.includes(parent)) {
    ancestors.push(parent);
    parent = design.nodes.get(parent)?.parent;
  }
  return ancestors;
}

/** Returns a node's outgoing edges in file order, which is the default call order. */
export function edgesFrom(design: Design, source: string): DesignEdge[] {
  return [...design.edges.values()].filter((edge) => edge.source === source);
}

/** Returns a node's outgoing edges in file order, excluding `drawnOnly` edges. */
export function callsFrom(design: Design, source: string): DesignEdge[] {
  return edgesFrom(design, source).filter(({ drawnOnly }) => drawnOnly !== true);
}

/** Returns a node's incoming edges in file order. */
export function edgesTo(design: Design, target: string): DesignEdge[] {
  return [...design.edges.values()].filter((edge) => edge.target === target);
}

/**
 * Returns the ID of the node that an item's position is relative to: its container, or the node that it's pinned to.
 */
export function anchorIdOf(item: { readonly parent?: string; readonly pinnedTo?: string }): string | undefined {
  return item.pinnedTo ?? item.parent;
}

/**
 * Returns the absolute position of a node or annotation, in canvas units. Returns null if the item or an ancestor has
 * no position yet. An arrow's position defaults to (0, 0).
 */
export function absolutePosition(design: Design, id: string): Position | null {
  let item: DesignNode | Annotation | undefined = design.nodes.get(id) ?? design.annotations.get(id);
  let x = 0;
  let y = 0;
  const seen = new Set<string>();
  while (item !== undefined && !seen.has(item.id)) {
    const position: Position | undefined = item.position ?? ("ends" in item ? { x: 0, y: 0 } : undefined);
    if (position === undefined) return null;
    seen.add(item.id);
    x += position.x;
    y += position.y;
    const anchorId = anchorIdOf(item);
    if (anchorId === undefined) return { x, y };
    item = design.nodes.get(anchorId);
  }
  return null;
}

export function needsLayout(design: Design): boolean {
  for (const node of design.nodes.values()) {
    if (node.position === undefined) return true;
  }
  return false;
}

/**
 * Returns an edge's endpoints in layout order. A `drawnOnly` edge is reversed, because a push or reply points back
 * upstream.
 */
export function endpointsInLayoutOrder({
  source,
  target,
  drawnOnly,
}: DesignEdge): readonly [first: string, second: string] {
  return drawnOnly === true ? [target, source] : [source, target];
}

export function isLocked({ nodes, annotations }: Design, id: string): boolean {
  return (nodes.get(id) ?? annotations.get(id))?.locked === true;
}

/** Returns the IDs of the items that the user can't delete: locked items, and the groups that contain them. */
export function undeletableItems(design: Design): ReadonlySet<string> {
  const ids = new Set<string>();
  for (const item of [...design.nodes.values(), ...design.annotations.values()]) {
    if (item.locked !== true) continue;
    ids.add(item.id);
    const anchor = anchorIdOf(item);
    if (anchor === undefined) continue;
    // Deleting a component only unpins its notes, but deleting its group deletes them.
    if (item.parent !== undefined) ids.add(anchor);
    for (const ancestor of ancestorsOf(design, anchor)) ids.add(ancestor);
  }
  return ids;
}

/** Returns undefined if the node doesn't exist or its type is unknown. */
export function kindOfNode<Kind>(
  { nodes }: Pick<Design, "nodes">,
  catalog: ReadonlyMap<string, Kind>,
  id: string,
): Kind | undefined {
  return catalog.get(nodes.get(id)?.kind ?? "");
}

/** Whether a task scheduler starts the journey, so that no user waits for it. */
export function isScheduledJourney({ nodes, journeys }: Design, id: string): boolean {
  return nodes.get(journeys.get(id)?.source ?? "")?.kind === "task-scheduler";
}
