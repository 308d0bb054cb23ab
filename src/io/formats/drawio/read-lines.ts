import { omit } from "#src/core/design/commands/command-result.ts";
import type { Position } from "#src/core/design/document.ts";
import {
  type Box,
  boxAround,
  centerOf,
  expandBox,
  pointBox,
  translate,
  zeroPoint,
} from "#src/core/design/geometry/box.ts";
import { pointAt } from "#src/core/design/geometry/polyline.ts";
import { rotate, turnBox } from "#src/core/design/geometry/turn-box.ts";
import { type Side, sides } from "#src/core/design/style/style.ts";
import { definedFields, nonEmpty, unique } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { type Line, type LineEnd, type LineText, toCoordinate } from "../drawing/drawing.ts";
import { toExactColor } from "../drawing/exact-color.ts";
import { sideAt, turnPoint } from "../drawing/rotation.ts";
import { isMarker } from "../drawing/split-label.ts";
import type { Cell } from "./parse-cells.ts";
import { childrenOf } from "./parse-pages.ts";
import { findPoint, type Placements, pointOf } from "./place-cells.ts";
import { displayedText, fontStyleOf, placeLabel } from "./place-label.ts";
import { styleOf } from "./read-shape.ts";
import { markerOf, readBlockArrowStroke, readStroke } from "./read-stroke.ts";
import { routeLine } from "./route-line.ts";
import { type CellStyle, directionOf, isArrowhead, outlineOf, readStyle, rotationOf } from "./style-table.ts";
import { pointToward, type Terminal } from "./terminal.ts";

export interface PlacedCells {
  readonly byKey: ReadonlyMap<string, Cell>;
  readonly placements: Placements;
  /** How many lines end on the one that's being read, in a chain. */
  readonly depth?: number;
}

export const isLineLabel = (cell: Cell, byKey: PlacedCells["byKey"]): boolean =>
  cell.isVertex && byKey.get(cell.parent)?.isEdge === true;

/** Lines can end on each other in a cycle. */
const maxLineDepth = 2;

/** @param labels the line's own text and the labels that are attached to it, except empty ones */
export function readLine(cell: Cell, labels: readonly Cell[], cells: PlacedCells): Line {
  const { key, line, record, style, geometry } = cell;
  const source = cells.byKey.get(cell.source ?? "");
  const target = cells.byKey.get(cell.target ?? "");
  const origin = cells.placements.get(cell)?.box ?? zeroPoint;
  // The stored route of a line to a collapsed container leads to its collapsed box.
  const hasRoute = cells.placements.get(source)?.collapsedIn === cells.placements.get(target)?.collapsedIn;
  const start = readEnd(cell, "source", cells, hasRoute);
  const end = readEnd(cell, "target", cells, hasRoute);
  const points = hasRoute ? childrenOf(childrenOf(geometry, "Array")[0], "mxPoint") : [];
  const waypoints = points.map((point) => translate(pointOf(point), origin));
  const isLoop = source !== undefined && source === target;
  const corners =
    start.terminal && end.terminal
      ? routeLine({ source: start.terminal, target: end.terminal, waypoints, style, isLoop })
      : [];
  const main = record === undefined ? (labels.find(({ label }) => !isMarker(label)) ?? labels[0] ?? cell) : cell;
  const { fontSize, textColor } = fontStyleOf(main);
  const placement = {
    labelAt: fractionOf(main),
    ...definedFields({ sourceSide: start.side, targetSide: end.side }),
  };
  const isC4 = cell.c4Type !== undefined || source?.c4Type !== undefined;
  return {
    key,
    line,
    label: (record !== undefined && cell.label) || joinLabels(labels),
    ...(record === undefined && labels.length > 0 && { texts: unique([main, ...labels]).map(readLineText) }),
    record,
    style: isC4 ? undefined : styleOf(cell, placement),
    appearance: { ...readStyle(asDisplayed(style), true), ...placement, ...definedFields({ fontSize, textColor }) },
    start: { key: start.key, point: start.point, hasArrowhead: isArrowhead(markerOf(style, "start")) },
    end: { key: end.key, point: end.point, hasArrowhead: isArrowhead(markerOf(style, "end")) },
    waypoints,
    corners,
    cutsCorners: true,
    stroke: readStroke(style),
    // Every C4 relationship is dashed.
    isDashed: style.get("dashed") === "1" && !isC4,
  };
}

/** Sets the properties that others imply, such as a link's lack of markers. */
function asDisplayed(style: CellStyle): CellStyle {
  const displayed = new Map(style).set("startArrow", markerOf(style, "start")).set("endArrow", markerOf(style, "end"));
  return style.get("flowAnimation") === "1" ? displayed.set("dashed", "1") : displayed;
}

const fractionOf = ({ geometry }: Cell): number => clamp((pointOf(geometry).x + 1) / 2, 0, 1);

function readLineText(cell: Cell): LineText {
  const origin = pointBox(findPoint(cell, "offset") ?? zeroPoint);
  // A label on a line has no width to wrap in.
  const unboxed = new Map(cell.style).set("whiteSpace", "nowrap").set("labelBackgroundColor", "none");
  // A line's rotation doesn't apply to its own label.
  const { letters, style } = placeLabel(
    { ...cell, style: cell.isEdge ? unboxed.set("rotation", "0") : unboxed },
    origin,
  );
  const hasBackground = cell.isEdge || cell.shape === "edgeLabel" || cell.style.has("labelBackgroundColor");
  const fillColor = toExactColor(cell.style.get("labelBackgroundColor")) ?? (hasBackground ? "#ffffff" : "none");
  return {
    text: displayedText(cell),
    at: fractionOf(cell),
    distance: pointOf(cell.geometry).y,
    letters,
    appearance: { ...omit(style, "textOffset"), verticalAlign: "middle", fillColor },
  };
}

/** A step number goes first. */
function joinLabels(labels: readonly Cell[]): string {
  const texts = labels.map(({ label }) => label);
  return [...texts.filter(isMarker), ...texts.filter((text) => !isMarker(text))].join(" ").slice(0, 1000).trim();
}

interface ReadEnd extends Omit<LineEnd, "hasArrowhead"> {
  /** Set if the end is pinned. */
  readonly side?: Side | undefined;
  readonly terminal: Terminal | undefined;
}

function readEnd(line: Cell, end: "source" | "target", cells: PlacedCells, canBePinned: boolean): ReadEnd {
  const bound = cells.byKey.get(line[end] ?? "");
  const { whole, box } = cells.placements.get(bound) ?? {};
  const key = whole !== undefined && isLineLabel(whole, cells.byKey) ? whole.parent : whole?.key;
  if (bound === undefined || box === undefined || whole?.isVertex !== true || isLineLabel(whole, cells.byKey)) {
    const loose = findPoint(line, `${end}Point`);
    const stored = loose && translate(loose, cells.placements.get(line)?.box ?? zeroPoint);
    const point = (bound && pointOnLine(bound, cells)) ?? stored;
    return { key, point, terminal: point && { box: pointBox(point), fixed: point } };
  }
  const prefix = end === "source" ? "exit" : "entry";
  const anchor = (name: string): string | undefined => line.style.get(prefix + name);
  const isPinned = canBePinned && anchor("X") !== undefined && anchor("Y") !== undefined;
  if (!isPinned) {
    const spacing =
      toCoordinate(line.style.get("perimeterSpacing")) + toCoordinate(line.style.get(`${end}PerimeterSpacing`));
    const constraint = bound.style.get("portConstraint") ?? line.style.get(`${end}PortConstraint`);
    return { key, point: centerOf(box), terminal: { ...terminalOf(bound, box, spacing), sides: sidesOf(constraint) } };
  }
  const terminal = terminalOf(bound, box, 0);
  const point = anchorOn(box, bound.style, anchor);
  const side = sideAt(point, turnBox(box, rotationOf(bound.style)));
  const fixed = anchor("Perimeter") === "0" || side === undefined ? point : pointToward(terminal, point);
  return { key, point, side, terminal: { ...terminal, fixed } };
}

/** A line that's attached to another ends at its middle, or at one of its labels. */
function pointOnLine(bound: Cell, cells: PlacedCells): Position | undefined {
  const { byKey, depth = 0 } = cells;
  const other = bound.isEdge ? bound : byKey.get(bound.parent);
  if (other?.isEdge !== true || depth >= maxLineDepth) return undefined;
  const { corners } = readLine(other, [], { ...cells, depth: depth + 1 });
  if (corners.length === 0) return undefined;
  if (bound.isEdge) return pointAt(corners, 0.5);
  return translate(pointAt(corners, fractionOf(bound)), findPoint(bound, "offset") ?? zeroPoint);
}

/** Lines end at a shape's perimeter, which is its box unless its style names another. */
function terminalOf({ style, shape }: Cell, box: Box, spacing: number): Terminal {
  const perimeter = style.get("perimeter") ?? style.get("") ?? "";
  if (perimeter === "centerPerimeter" || shape === "waypoint") return { box: pointBox(centerOf(box)) };
  const bounds = turnBox(box, rotationOf(style));
  // A bar has its line in the middle of its box.
  const thickness = bounds.width > bounds.height ? { ...bounds, height: 1 } : { ...bounds, width: 1 };
  if (/^(?:line$|backbone)/.test(perimeter)) return { box: boxAround(centerOf(box), thickness) };
  const outline = /^(?:ellipse|rhombus|hexagon|parallelogram|triangle)/.test(perimeter) ? outlineOf(style) : undefined;
  const margin = Math.max(0, spacing + toCoordinate(style.get("perimeterSpacing")));
  return { box: expandBox(bounds, margin), outline: perimeter.startsWith("ellipse") ? "ellipse" : outline };
}

const compass = { top: "north", right: "east", bottom: "south", left: "west" } as const;

const sidesOf = (constraint = ""): readonly Side[] | undefined =>
  nonEmpty(sides.filter((side) => constraint.includes(compass[side])));

/**
 * An anchor is stored as fractions of the shape's size while it faces east. The shape's direction, flips, and rotation
 * then move it, in that order.
 */
function anchorOn(box: Box, shapeStyle: CellStyle, anchor: (name: string) => string | undefined): Position {
  const direction = shapeStyle.get("anchorPointDirection") === "0" ? 0 : directionOf(shapeStyle);
  const facingEast = turnBox(box, direction);
  const stored = {
    x: facingEast.x + toCoordinate(anchor("X")) * facingEast.width + toCoordinate(anchor("Dx")),
    y: facingEast.y + toCoordinate(anchor("Y")) * facingEast.height + toCoordinate(anchor("Dy")),
  };
  const { x, y } = turnPoint(stored, box, direction);
  const center = centerOf(box);
  // An anchor that's projected onto the outline ignores flips.
  const isFlipped = (axis: string): boolean => anchor("Perimeter") === "0" && shapeStyle.get(`flip${axis}`) === "1";
  const flipped = { x: isFlipped("H") ? 2 * center.x - x : x, y: isFlipped("V") ? 2 * center.y - y : y };
  return turnPoint(flipped, box, rotationOf(shapeStyle));
}

export const isBlockArrow = ({ shape }: Cell): boolean =>
  /^(?:singleArrow|doubleArrow|mxgraph\.arrows2\.(?:arrow|twoWayArrow))$/.test(shape);

/** Reads a shape that depicts an arrow as a line. */
export function readBlockArrow(cell: Cell, box: Box): Line {
  const { key, line, label, style, shape } = cell;
  const center = centerOf(box);
  const direction = directionOf(style);
  const isLevel = direction % 180 === 0;
  const isFlipped = style.get(isLevel ? "flipH" : "flipV") === "1";
  const degrees = direction + (isFlipped ? 180 : 0) + rotationOf(style);
  const half = (isLevel ? box.width : box.height) / 2;
  const corners = [-half, half].map((x) => rotate({ x: center.x + x, y: center.y }, center, (degrees * Math.PI) / 180));
  const start = { key: undefined, point: corners[0], hasArrowhead: /double|twoWay/.test(shape) };
  const chosen = { weight: "thick", heads: start.hasArrowhead ? "both" : "end" } as const;
  const { fontSize, textColor } = fontStyleOf(cell);
  const { fillColor, strokeColor } = readStyle(style);
  const color = strokeColor === "none" ? fillColor : strokeColor;
  return {
    key,
    line,
    label,
    style: chosen,
    appearance: { ...chosen, ...definedFields({ fontSize, textColor, strokeColor: color }) },
    start,
    end: { key: undefined, point: corners[1], hasArrowhead: true },
    waypoints: [],
    corners,
    stroke: readBlockArrowStroke(cell, turnBox(box, direction), start.hasArrowhead),
    isDashed: false,
  };
}
