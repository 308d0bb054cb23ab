import { ascending, sum } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { PinnedSegment, Position } from "../document.ts";
import type { Color, LineStyle, Shape, Side } from "../style/style.ts";
import { type Box, type BoxesById, bottomOf, centerOf, moveBox, pointBox, rightOf } from "./box.ts";
import { nearestBorder } from "./nearest-border.ts";

/** Distinguishes sync calls, async calls, replication, and display-only connections without relying on color. */
export type StrokeStyle = "solid" | "dashed" | "double" | "dotted";

export interface EdgeEnds extends LineStyle {
  readonly id: string;
  readonly source: string;
  readonly target: string;
  readonly route?: readonly PinnedSegment[] | undefined;
  /** Only edges with the same style merge. An edge without one never does. */
  readonly style?: StrokeStyle;
  readonly color?: Color;
  readonly shapes?: { readonly [End in EdgeEnd]?: Shape | undefined } | undefined;
  /** The icon within the box at each end, if that's all that is visible of it. The edge ends at the icon. */
  readonly icons?: { readonly [End in EdgeEnd]?: Box | undefined } | undefined;
}

export type EdgeEnd = "source" | "target";

/** The direction in which an edge leaves each side. */
export const outward: Readonly<Record<Side, Position>> = {
  top: { x: 0, y: -1 },
  right: { x: 1, y: 0 },
  bottom: { x: 0, y: 1 },
  left: { x: -1, y: 0 },
};

export function exitAxisOf(side: Side): "x" | "y" {
  return side === "left" || side === "right" ? "x" : "y";
}

/** An edge with its source and target boxes and the sides that it attaches to. */
export interface SidedEdge {
  readonly edge: EdgeEnds;
  readonly source: Box;
  readonly target: Box;
  readonly from: Side;
  readonly to: Side;
  /** True if the user pinned an end to a side that the router wouldn't choose. */
  readonly isTurned: boolean;
}

export interface EdgePorts {
  readonly start: Position;
  readonly end: Position;
}

/** Edges that share a port at one end, and branch toward their other ends. */
export interface Trunk {
  readonly id: number;
  readonly end: EdgeEnd;
  readonly members: readonly SidedEdge[];
}

interface Port {
  readonly box: Box;
  readonly side: Side;
  /** True on an ellipse or a diamond, where an edge looks best in the middle of the side. */
  readonly isPointed: boolean;
  /** Offset of the other box's center from this box's center, measured along the side. */
  readonly toward: number;
  /** For a line that's level with an icon, how far its other end is. The longer of two such lines passes above. */
  readonly levelLength: number;
  /** All ports on the same side, including this one. */
  readonly siblings: readonly Port[];
  /** The canvas coordinate along the side. */
  at: number;
  /** True if moving the port would bend an edge that is straight. */
  isFixed: boolean;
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
export const cornerMargin = 8;
const maxJogToStraighten = 26;
/** Only a resized card or an expanded database has sides this long, by the axis on which edges leave them. */
const minLongSide = { x: 130, y: 240 } as const;

/** Assigns each edge its pinned sides, or else facing ones. Skips an edge if either box is missing. */
export function assignSides(boxes: BoxesById, edges: readonly EdgeEnds[]): readonly SidedEdge[] {
  return edges.flatMap((unresolved) => {
    const ends = resolveEnds(boxes, unresolved);
    if (ends === null) return [];
    const { edge, source, target } = ends;
    const facing = facingSides(source, target, edge.source === edge.target);
    const { sourceSide = facing.from, targetSide = facing.to } = edge;
    const isTurned = sourceSide !== facing.from || targetSide !== facing.to;
    if (!isTurned) return { edge, source, target, from: sourceSide, to: targetSide, isTurned };
    const from = edge.sourceSide ?? sideToward(source, target, targetSide);
    const to = edge.targetSide ?? sideToward(target, source, sourceSide);
    return { edge, source, target, from, to, isTurned };
  });
}

/** An edge between a box and an item inside it attaches to the inside of the box's border. */
function resolveEnds(boxes: BoxesById, edge: EdgeEnds): Pick<SidedEdge, "edge" | EdgeEnd> | null {
  const [source, target] = [boxes.get(edge.source), boxes.get(edge.target)];
  if (source === undefined || target === undefined) return null;
  if (source === target) return { edge, source, target };
  const ends = { edge, source, target };
  const sourceBorder = nearestBorder(source, visibleBoxOf(ends, "target"), edge.sourceSide);
  const targetBorder = nearestBorder(target, visibleBoxOf(ends, "source"), edge.targetSide);
  if (sourceBorder === null && targetBorder === null) return ends;
  const { sourceSide: _source, targetSide: _target, ...unpinned } = edge;
  return { edge: unpinned, source: sourceBorder ?? source, target: targetBorder ?? target };
}

/** Chooses the side of a box that needs the fewest turns to reach a given side of another. */
function sideToward(box: Box, other: Box, side: Side): Side {
  const axis = exitAxisOf(side);
  const port = portPosition({ box: other, side, at: sideCenter(other, side) });
  const isAhead = (centerOf(box)[axis] - port[axis]) * outward[side][axis] >= gapForFacingSides;
  const isInLine = Math.abs(sideCenter(box, side) - sideCenter(other, side)) < sideLength(other, side) / 2;
  return isAhead || isInLine ? facingSides(pointBox(port), box).to : side;
}

/**
 * Computes where each edge attaches to its boxes (its ports). Ports on a side are sorted by the position of the edge's
 * other end, so adjacent edges don't cross.
 */
export function edgePorts(
  edges: readonly SidedEdge[],
  trunks: ReadonlyMap<string, Trunk>,
): ReadonlyMap<string, EdgePorts> {
  const bySide = new Map<string, Port[]>();
  const trunkPorts = new Map<Trunk, Port>();
  const portOf = (sided: SidedEdge, end: EdgeEnd): Port => {
    const add = (members: readonly SidedEdge[]): Port => {
      const side = end === "source" ? sided.from : sided.to;
      const siblings = bySide.getOrInsertComputed(`${sided.edge[end]}|${side}`, (): Port[] => []);
      const offsets = members.map((member) => offsetOf(member, side));
      const toward = offsets.includes(0) ? 0 : ((end === "source" ? 1 : -1) * sum(offsets)) / offsets.length;
      const isPointed = (sided.edge.shapes?.[end] ?? "rectangle") !== "rectangle";
      const isLevelWithIcon = toward === 0 && exitAxisOf(side) === "x" && sided.edge.icons?.[end] !== undefined;
      const levelLength = isLevelWithIcon ? Math.abs(sided.target.x - sided.source.x) : 0;
      const box = portBoxOf(sided, end, side);
      const port = { box, side, isPointed, toward, levelLength, siblings, at: 0, isFixed: false };
      siblings.push(port);
      return port;
    };
    const trunk = trunks.get(sided.edge.id);
    return trunk?.end === end ? trunkPorts.getOrInsertComputed(trunk, () => add(trunk.members)) : add([sided]);
  };
  const pairs = edges.map((sided) => ({
    edge: sided.edge,
    start: portOf(sided, "source"),
    end: portOf(sided, "target"),
  }));
  for (const ports of bySide.values()) spreadPorts(ports);
  const misalignmentOf = ({ start, end }: (typeof pairs)[number]): number => Math.abs(start.at - end.at);
  const nearlyStraight = pairs.filter((pair) => {
    const { start, end } = pair;
    const areOpposite = start.side !== end.side && exitAxisOf(start.side) === exitAxisOf(end.side);
    const slack = Math.abs(sideLength(start.box, start.side) - sideLength(end.box, end.side)) / 2;
    const maxJog = clamp(slack + cornerMargin, maxJogToStraighten, 2 * maxJogToStraighten);
    return areOpposite && (misalignmentOf(pair) <= maxJog || (canSlide(start) && canSlide(end)));
  });
  for (const { edge, start, end } of nearlyStraight.sort(ascending(misalignmentOf))) {
    if (trunks.get(edge.id)?.end === "target" || end.isPointed || canSlide(start)) straighten(start, end);
    else straighten(end, start);
  }
  return new Map(
    pairs.map(({ edge, start, end }) => [edge.id, { start: portPosition(start), end: portPosition(end) }]),
  );
}

/**
 * Chooses the sides for an edge. Prefers left to right if there is space, and right to left only if that gap is at
 * least the vertical gap.
 */
export function facingSides(source: Box, target: Box, isSelfLoop = false): { readonly from: Side; readonly to: Side } {
  if (isSelfLoop) return { from: "right", to: "top" };
  const right = target.x - rightOf(source);
  const left = source.x - rightOf(target);
  const below = target.y - bottomOf(source);
  const above = source.y - bottomOf(target);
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

function spreadPorts(ports: Port[]): void {
  // The sort is stable, so ties keep their file order.
  ports.sort((one, other) => one.toward - other.toward || other.levelLength - one.levelLength);
  const shortest = ports.findLastIndex(({ levelLength }) => levelLength > 0);
  const straight = shortest === -1 ? ports.findIndex(({ toward }) => toward === 0) : shortest;
  for (const [index, port] of ports.entries()) {
    const { box, side } = port;
    // A step number would cover an arrowhead near the top of the left side.
    const isStaggered = (side === "top" || (side === "left" && index > straight)) && ports[straight + 1]?.toward !== 0;
    const length = sideLength(box, side) - 2 * cornerMargin;
    port.at =
      sideCenter(box, side) +
      (canSlide(port) ? oppositeOffset(port, index) : portOffset(index, ports.length, straight, length, isStaggered));
  }
}

/** Returns how far an edge's target is from being directly opposite its source. */
export function offsetOf(sided: SidedEdge, side = sided.from): number {
  return sideCenter(visibleBoxOf(sided, "target"), side) - sideCenter(visibleBoxOf(sided, "source"), side);
}

/** Returns the box that an edge visibly ends at. */
export function visibleBoxOf(sided: Pick<SidedEdge, "edge" | EdgeEnd>, end: EdgeEnd): Box {
  const icon = sided.edge.icons?.[end];
  return icon === undefined ? sided[end] : moveBox(icon, sided[end]);
}

/** Narrows the box at one end to the part of a side from which the edge can continue straight to the icon. */
function portBoxOf(sided: SidedEdge, end: EdgeEnd, side: Side): Box {
  const box = sided[end];
  const visible = visibleBoxOf(sided, end);
  if (visible === box) return box;
  return exitAxisOf(side) === "x"
    ? { ...visible, x: box.x, width: box.width }
    : { ...visible, y: box.y, height: box.height };
}

function sideCenter(box: Box, side: Side): number {
  return (side === "left" || side === "right" ? box.y : box.x) + sideLength(box, side) / 2;
}

export function isLongSide(box: Box, side: Side): boolean {
  return sideLength(box, side) >= minLongSide[exitAxisOf(side)];
}

function sideLength(box: Box, side: Side): number {
  return side === "left" || side === "right" ? box.height : box.width;
}

function canSlide({ box, side, isPointed }: Port): boolean {
  return !isPointed && isLongSide(box, side);
}

/** Places a port opposite its other end, as nearly as the earlier ports and the space for the later ones allow. */
function oppositeOffset({ box, side, toward, siblings }: Port, index: number): number {
  const reach = sideLength(box, side) / 2 - 3 * cornerMargin;
  const spacing = Math.min(maxPortSpacing, (2 * reach) / siblings.length);
  const previous = siblings[index - 1];
  const min = previous === undefined ? -reach : previous.at - sideCenter(box, side) + spacing;
  return clamp(toward, min, reach - (siblings.length - 1 - index) * spacing);
}

/** Aligns two ports by moving one that has space on its side, preferably the first. */
function straighten(first: Port, second: Port): void {
  if (canMove(first, second.at)) first.at = second.at;
  else if (canMove(second, first.at)) second.at = first.at;
  if (first.at !== second.at) return;
  first.isFixed = true;
  second.isFixed = true;
}

function canMove(port: Port, to: number): boolean {
  const { box, side, at, siblings, isFixed } = port;
  if (isFixed || Math.abs(to - sideCenter(box, side)) > sideLength(box, side) / 2 - minPortSpacing) return false;
  return siblings.every((other) => other === port || Math.sign(at - other.at) * (to - other.at) > minPortSpacing);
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

function portPosition({ box, side, at }: Pick<Port, "box" | "side" | "at">): Position {
  if (exitAxisOf(side) === "x") return { x: side === "left" ? box.x : rightOf(box), y: at };
  return { x: at, y: side === "top" ? box.y : bottomOf(box) };
}
