import { appendTo } from "#src/core/util/collections.ts";
import type { PinnedSegment, Position } from "../document.ts";
import type { Box } from "./box.ts";

export interface EdgeEnds {
  readonly id: string;
  readonly source: string;
  readonly target: string;
  readonly route?: readonly PinnedSegment[];
}

export type Side = "left" | "right" | "top" | "bottom";

/** An edge with its source and target boxes and the sides that it attaches to. */
export interface SidedEdge {
  readonly edge: EdgeEnds;
  readonly source: Box;
  readonly target: Box;
  readonly from: Side;
  readonly to: Side;
}

export interface EdgePorts {
  readonly start: Position;
  readonly end: Position;
}

interface Port {
  readonly position: Position;
  /** True if no other edge attaches to this side of the box, or none attaches nearby. */
  readonly isOnlyPort: boolean;
}

interface PortRequest {
  readonly key: string;
  readonly box: Box;
  readonly side: Side;
  /** Offset of the other box's center from this box's center, measured along the side. */
  readonly toward: number;
}

const gapForFacingSides = 28;
const maxPortSpacing = 18;
/**
 * Spacing of edge attachment points on a box's left and top sides. It exceeds the right and bottom spacing by the gap
 * between parallel edges, so edges that swap rows don't overlap.
 */
const staggeredSpacing = 26;
const minPortSpacing = 10;
/** Minimum distance between an edge's attachment point and a corner of the box. */
const cornerMargin = 8;
const maxJogToStraighten = 26;
/** Only the sides of an expanded database are this long. */
const minLongSide = 240;

/** Assigns facing sides to each edge. Skips an edge if either box is missing. */
export function assignSides(boxes: ReadonlyMap<string, Box>, edges: readonly EdgeEnds[]): readonly SidedEdge[] {
  return edges.flatMap((edge) => {
    const source = boxes.get(edge.source);
    const target = boxes.get(edge.target);
    if (source === undefined || target === undefined) return [];
    return [{ edge, source, target, ...facingSides(source, target, edge.source === edge.target) }];
  });
}

/**
 * Computes where each edge attaches to its boxes (its ports). Ports on a side are sorted by the position of the edge's
 * other end, so adjacent edges don't cross.
 */
export function edgePorts(edges: readonly SidedEdge[]): ReadonlyMap<string, EdgePorts> {
  const ports = portsOf(edges);
  straighten(edges, ports);
  const found = new Map<string, EdgePorts>();
  for (const { edge } of edges) {
    const start = ports.get(`${edge.id}>`);
    const end = ports.get(`>${edge.id}`);
    if (start !== undefined && end !== undefined) found.set(edge.id, { start: start.position, end: end.position });
  }
  return found;
}

/**
 * Chooses the sides for an edge. Prefers left to right if there is space, and right to left only if that gap is at
 * least the vertical gap.
 */
export function facingSides(source: Box, target: Box, isSelfLoop = false): { readonly from: Side; readonly to: Side } {
  if (isSelfLoop) return { from: "right", to: "top" };
  const right = target.x - (source.x + source.width);
  const left = source.x - (target.x + target.width);
  const below = target.y - (source.y + source.height);
  const above = source.y - (target.y + target.height);
  const verticalGap = Math.max(below, above);
  if (right >= gapForFacingSides) return { from: "right", to: "left" };
  if (left >= gapForFacingSides && left >= verticalGap) return { from: "left", to: "right" };
  if (below >= gapForFacingSides) return { from: "bottom", to: "top" };
  if (above >= gapForFacingSides) return { from: "top", to: "bottom" };
  if (left >= gapForFacingSides) return { from: "left", to: "right" };
  // The boxes are close together, so use the widest gap to avoid crossing either one.
  if (verticalGap > Math.max(right, left, 0)) {
    return below > above ? { from: "bottom", to: "top" } : { from: "top", to: "bottom" };
  }
  return left > Math.max(right, 0) ? { from: "left", to: "right" } : { from: "right", to: "left" };
}

function portsOf(edges: readonly SidedEdge[]): Map<string, Port> {
  const bySide = new Map<string, PortRequest[]>();
  const add = (node: string, side: Side, key: string, box: Box, other: Box): void => {
    const vertical = side === "left" || side === "right";
    const toward = vertical
      ? other.y - box.y + (other.height - box.height) / 2
      : other.x - box.x + (other.width - box.width) / 2;
    appendTo(bySide, `${node}|${side}`, { key, box, side, toward });
  };
  for (const { edge, source, target, from, to } of edges) {
    add(edge.source, from, `${edge.id}>`, source, target);
    add(edge.target, to, `>${edge.id}`, target, source);
  }
  const ports = new Map<string, Port>();
  for (const list of bySide.values()) {
    // The sort is stable, so ties keep their file order.
    list.sort((first, second) => first.toward - second.toward);
    const straight = list.findIndex(({ toward }) => toward === 0);
    const isSpreadOut = canAttachOpposite(list);
    for (const [index, { key, box, side, toward }] of list.entries()) {
      const length = sideLength(box, side);
      if (isSpreadOut) {
        ports.set(key, { position: portPosition(box, side, length / 2 + toward), isOnlyPort: true });
        continue;
      }
      const isStaggered = (side === "left" || side === "top") && list[straight + 1]?.toward !== 0;
      const offset = length / 2 + portOffset(index, list.length, straight, length - 2 * cornerMargin, isStaggered);
      ports.set(key, { position: portPosition(box, side, offset), isOnlyPort: list.length === 1 });
    }
  }
  return ports;
}

function sideLength(box: Box, side: Side): number {
  return side === "left" || side === "right" ? box.height : box.width;
}

/** Returns true if a side is long enough for each edge to attach directly opposite its other end. */
function canAttachOpposite(sorted: readonly PortRequest[]): boolean {
  return sorted.every(({ box, side, toward }, index) => {
    const length = sideLength(box, side);
    const gap = toward - (sorted[index - 1]?.toward ?? Number.NEGATIVE_INFINITY);
    return length >= minLongSide && Math.abs(toward) <= length / 2 - 2 * cornerMargin && gap > 2 * maxJogToStraighten;
  });
}

/** Straightens an edge whose ports are almost aligned by moving the port that is alone on its side. */
function straighten(edges: readonly SidedEdge[], ports: Map<string, Port>): void {
  for (const { edge, source, target, from } of edges) {
    const start = ports.get(`${edge.id}>`);
    const end = ports.get(`>${edge.id}`);
    if (start === undefined || end === undefined || edge.source === edge.target) continue;
    const axis = from === "left" || from === "right" ? "y" : "x";
    const misalignment = Math.abs(start.position[axis] - end.position[axis]);
    if (misalignment === 0 || misalignment > maxJogToStraighten) continue;
    if (end.isOnlyPort && isOnSide(target, axis, start.position[axis])) {
      ports.set(`>${edge.id}`, { ...end, position: { ...end.position, [axis]: start.position[axis] } });
    } else if (start.isOnlyPort && isOnSide(source, axis, end.position[axis])) {
      ports.set(`${edge.id}>`, { ...start, position: { ...start.position, [axis]: end.position[axis] } });
    }
  }
}

function isOnSide(box: Box, axis: "x" | "y", at: number): boolean {
  const low = axis === "x" ? box.x : box.y;
  const length = axis === "x" ? box.width : box.height;
  return at >= low + 10 && at <= low + length - 10;
}

/**
 * Returns a port's offset from the center of its side. An edge to a directly opposite box gets the center, unless that
 * crowds the other ports.
 */
function portOffset(
  index: number,
  count: number,
  straight: number,
  availableLength: number,
  isStaggered: boolean,
): number {
  const spacing = straight === -1 ? 0 : availableLength / 2 / Math.max(1, straight, count - 1 - straight);
  return spacing >= minPortSpacing
    ? (index - straight) * Math.min(isStaggered ? staggeredSpacing : maxPortSpacing, spacing)
    : (index - (count - 1) / 2) * Math.min(maxPortSpacing, availableLength / count);
}

function portPosition(box: Box, side: Side, offset: number): Position {
  switch (side) {
    case "left":
      return { x: box.x, y: box.y + offset };
    case "right":
      return { x: box.x + box.width, y: box.y + offset };
    case "top":
      return { x: box.x + offset, y: box.y };
    case "bottom":
      return { x: box.x + offset, y: box.y + box.height };
  }
}
