import type { Box } from "#src/core/design/geometry/box.ts";
import { areaOf, centerOf, pointBox } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { descending, keyBy } from "#src/core/util/collections.ts";
import { spend } from "#src/core/util/work-budget.ts";
import type { Shape } from "./drawing.ts";
import { findCheapest, gapX, gapY, indexByBox } from "./geometry.ts";

/** A thing that a person sees in a drawing. It only records what a shape means, and never changes how it looks. */
export interface Visual {
  readonly shape: Shape;
  /** The shape's area, with its label or caption if that's outside. */
  box: Box;
  role: "component" | "group" | "text" | "note" | "junction" | "legend" | "decoration";
  /** The words that name and describe it, including those of its pieces. */
  label: string;
  icon: string | undefined;
  parent: Visual | undefined;
  children: Visual[];
  depth: number;
  /** True if the shape is drawn around others that have another parent, such as a frame that crosses it. */
  isAroundOthers: boolean;
  isConnected: boolean;
  /** The visual that this one only names or decorates. A line to the piece connects that visual. */
  pieceOf: Visual | undefined;
}

export const isExported = ({ shape }: Visual): boolean => shape.record !== undefined;

/** Returns true if the visual has one of the roles, isn't a piece of another, and wasn't exported by Plimsoll. */
export const isDrawn = (visual: Visual, ...roles: readonly Visual["role"][]): boolean =>
  roles.includes(visual.role) && visual.pieceOf === undefined && !isExported(visual);

export function addPiece(whole: Visual, piece: Visual): void {
  piece.pieceOf = whole;
  whole.isConnected ||= piece.isConnected;
}

/** Returns the visual that this one is a piece of, or the visual itself. */
export function wholeOf(visual: Visual): Visual {
  let whole = visual;
  while (whole.pieceOf !== undefined) whole = whole.pieceOf;
  if (whole !== visual) visual.pieceOf = whole;
  return whole;
}

/** An image with sides this long can be the background of a group. */
const minBackgroundSide = 200;

function canEnclose({ form, box, record }: Shape): boolean {
  if (record !== undefined) return form === "frame";
  return (
    form === "box" || form === "frame" || (form === "icon" && Math.min(box.width, box.height) >= minBackgroundSide)
  );
}

/** A shape that's this much wider or taller than a frame crosses it. */
const maxOverhang = 1.1;

/** A small shape, such as a gateway icon, belongs to a frame even if it sits on the border. */
function encloses(outer: Box, { box: inner, form }: Shape): boolean {
  const isLarger = inner.width > maxOverhang * outer.width || inner.height > maxOverhang * outer.height;
  // A text's box can be larger than its letters.
  if (isLarger && form !== "text") return false;
  const overlap = Math.max(0, -gapX(outer, inner)) * Math.max(0, -gapY(outer, inner));
  return areaOf(outer) > 0 && overlap >= areaOf(inner) * (areaOf(inner) * 3 <= areaOf(outer) ? 0.45 : 0.7);
}

/**
 * Creates a visual for each shape and gives it the parent that it's drawn in. Returns them in the order of the shapes.
 * If frames cross, as tiers and availability zones often do, the most deeply nested one is the parent.
 */
export function nestShapes(shapes: readonly Shape[]): Visual[] {
  const visuals = shapes.map(
    (shape): Visual => ({
      shape,
      box: shape.labelBox && shape.labelSide ? boundingBoxOf([shape.box, shape.labelBox]) : shape.box,
      role: shape.form === "text" || shape.form === "note" || shape.form === "junction" ? shape.form : "component",
      label: shape.label,
      icon: shape.icon,
      parent: undefined,
      children: [],
      depth: -1,
      isAroundOthers: false,
      isConnected: false,
      pieceOf: undefined,
    }),
  );
  const byKey = keyBy(visuals, (visual) => visual.shape.key);
  const findNear = indexByBox(
    visuals.filter(({ shape }) => canEnclose(shape)),
    1,
  );
  const zOrder = new Map(visuals.map((visual, index) => [visual, index]));
  // Where two boxes cross, only a filled one in front is visible.
  const covers = (front: Visual, back: Visual): boolean =>
    front.depth === back.depth &&
    front.shape.form === "box" &&
    front.shape.isUnfilled === false &&
    (zOrder.get(front) ?? 0) > (zOrder.get(back) ?? 0);
  // Larger shapes come first, and only a shape that already has a depth can be a parent, which rules out cycles.
  for (const visual of visuals.toSorted(descending((item) => areaOf(item.shape.box)))) {
    const { box, owner = "", form, label } = visual.shape;
    const outers = findNear(pointBox(centerOf(box)), 4).filter(
      (outer) => outer.depth >= 0 && encloses(outer.shape.box, visual.shape),
    );

    spend(outers.length ** 2);
    const inFile = byKey.get(owner);
    if (inFile !== undefined && inFile.depth >= 0 && inFile.role === "component") outers.push(inFile);
    const uncovered = outers.filter((outer) => !outers.some((other) => covers(other, outer)));
    // The second term is below 1, so the area only breaks ties.
    visual.parent = findCheapest(uncovered, (outer) => -outer.depth - 1 / (2 + areaOf(outer.shape.box)));
    visual.depth = (visual.parent?.depth ?? -1) + 1;
    if (form !== "text" && label !== "") for (const outer of outers) outer.isAroundOthers ||= outer !== visual.parent;
  }
  for (const visual of visuals) visual.parent?.children.push(visual);
  return visuals;
}
