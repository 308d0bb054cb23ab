import { definedFields, nonEmpty, sameEntries } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { Design, DesignEdge, DesignNode } from "../document.ts";
import { userSettings } from "../guesses.ts";
import { nodeSize } from "../node-sizes.ts";
import { journeySources } from "../queries.ts";
import { withoutBrokenCalls } from "../route.ts";
import type { Shape } from "./style.ts";

export function isShape(node: DesignNode | undefined): boolean {
  return node?.shape !== undefined;
}

/** A shape in the icon style shows its icon and name instead of an outline. It never shows metrics. */
export function isOutlinedShape(node: DesignNode): boolean {
  return isShape(node) && node.cardStyle !== "icon";
}

/** Returns the plain shape that a node is drawn as, whether or not it has a type. Undefined for a card or an icon. */
export function outlineOf(node: DesignNode | undefined): Shape | undefined {
  return node?.cardStyle === "icon" || node?.collapsed === true ? undefined : (node?.shape ?? node?.outline);
}

/** A shape's connection is stored as display-only, but it looks like an ordinary one. */
export function touchesShape({ nodes }: Pick<Design, "nodes">, edge: Pick<DesignEdge, "source" | "target">): boolean {
  return isShape(nodes.get(edge.source)) || isShape(nodes.get(edge.target));
}

/** Returns the design without its shapes and their connections. It's the input object if there are none. */
export const withoutShapes = memoize((design: Design): Design => {
  const nodes = [...design.nodes].filter(([, node]) => !isShape(node));
  if (nodes.length === design.nodes.size) return design;
  const edges = [...design.edges].filter(([, edge]) => !touchesShape(design, edge));
  return { ...design, nodes: new Map(nodes), edges: new Map(edges) };
});

/**
 * Keeps traffic away from shapes: they have no guesses, and their connections are display-only. A shape that got a type
 * or a journey becomes a component, and inference then decides what its connections carry.
 * @param plainBoxId A shape that becomes a component even if it keeps the type of a plain box.
 */
export function settleShapes(design: Design, plainBoxId?: string): Design {
  const shapes = [...design.nodes.values()].filter(isShape);
  if (shapes.length === 0) return design;
  const liveIds = new Set([plainBoxId, ...journeySources(design)]);
  const nodes = new Map(design.nodes);
  for (const node of shapes) {
    const { guessed, ...unguessed } = node;
    if (node.kind !== "undecided" || liveIds.has(node.id)) nodes.set(node.id, asComponent(node));
    else if (guessed !== undefined) nodes.set(node.id, unguessed);
  }
  const edges = new Map(design.edges);
  for (const edge of design.edges.values())
    if (touchesShape(design, edge)) edges.set(edge.id, touchesShape({ nodes }, edge) ? asIdle(edge) : asLive(edge));
  const isSame = sameEntries(nodes, design.nodes) && sameEntries(edges, design.edges);
  return isSame ? design : withoutBrokenCalls({ ...design, nodes, edges });
}

/** An imported shape keeps its style. Any other becomes a card with the same center, and at least the default size. */
function asComponent(node: DesignNode): DesignNode {
  if (node.fontSize !== undefined) {
    const { shape: _, ...look } = node;
    return { guessed: {}, ...look, ...definedFields({ outline: outlineOf(node) }) };
  }
  const { shape: _shape, textSize: _textSize, align: _align, dash: _dash, size: before = nodeSize, ...rest } = node;
  const size = { width: Math.max(before.width, nodeSize.width), height: Math.max(before.height, nodeSize.height) };
  const position = node.position && {
    x: node.position.x - (size.width - before.width) / 2,
    y: node.position.y - (size.height - before.height) / 2,
  };
  return { guessed: {}, ...rest, size, ...definedFields({ position }) };
}

function asIdle(edge: DesignEdge): DesignEdge {
  const { guessed, settings: _, ...bare } = edge;
  if (edge.drawnOnly === true && guessed === undefined) return edge;
  return { ...bare, ...definedFields({ settings: nonEmpty(userSettings(edge)) }), drawnOnly: true };
}

/** Hands a connection that no longer touches a shape over to inference, like one that was just drawn. */
export function asLive({ drawnOnly: _, ...edge }: DesignEdge): DesignEdge {
  return { guessed: {}, ...edge };
}
