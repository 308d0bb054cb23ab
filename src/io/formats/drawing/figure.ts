import type { Box } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import type { Shape } from "./drawing.ts";
import { areaOf, boxAt, centerOf, findCheapest, gapX, gapY, indexByBox } from "./geometry.ts";

/** A thing that a person sees in a drawing. It starts as one shape, and absorbs its caption and other pieces. */
export interface Figure {
  readonly shape: Shape;
  /** The shape's area, with its label or caption if that's outside. */
  box: Box;
  role: "component" | "group" | "text" | "note" | "junction" | "legend" | "decoration";
  label: string;
  icon: string | undefined;
  parent: Figure | undefined;
  children: Figure[];
  depth: number;
  /** True if the shape is drawn around others that have another parent, such as a frame that crosses it. */
  isAroundOthers: boolean;
  isConnected: boolean;
  absorbedBy: Figure | undefined;
}

export const isExported = ({ shape }: Figure): boolean => shape.record !== undefined;

export function absorb(whole: Figure, piece: Figure): void {
  piece.absorbedBy = whole;
  whole.isConnected ||= piece.isConnected;
}

/** Returns the figure that this one is a piece of, or the figure itself. */
export function wholeOf(figure: Figure): Figure {
  let whole = figure;
  while (whole.absorbedBy !== undefined) whole = whole.absorbedBy;
  if (whole !== figure) figure.absorbedBy = whole;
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

/** A small shape, such as a gateway icon, belongs to a frame even if it sits on the border. */
function encloses(outer: Box, inner: Box): boolean {
  const overlap = Math.max(0, -gapX(outer, inner)) * Math.max(0, -gapY(outer, inner));
  return areaOf(outer) > 0 && overlap >= areaOf(inner) * (areaOf(inner) * 3 <= areaOf(outer) ? 0.45 : 0.7);
}

/**
 * Creates a figure for each shape and gives it the parent that it's drawn in. Returns them in the order of the shapes.
 * If frames cross, as tiers and availability zones often do, the most deeply nested one is the parent.
 */
export function nestShapes(shapes: readonly Shape[]): Figure[] {
  const figures = shapes.map(
    (shape): Figure => ({
      shape,
      box: shape.labelBox === undefined ? shape.box : boundingBoxOf([shape.box, shape.labelBox]),
      role: shape.form === "text" || shape.form === "note" || shape.form === "junction" ? shape.form : "component",
      label: shape.label,
      icon: shape.icon,
      parent: undefined,
      children: [],
      depth: -1,
      isAroundOthers: false,
      isConnected: false,
      absorbedBy: undefined,
    }),
  );
  const byKey = new Map(figures.map((figure) => [figure.shape.key, figure]));
  const findNear = indexByBox(
    figures.filter(({ shape }) => canEnclose(shape)),
    1,
  );
  // Larger shapes come first, and only a shape that already has a depth can be a parent, which rules out cycles.
  for (const figure of figures.toSorted((a, b) => areaOf(b.shape.box) - areaOf(a.shape.box))) {
    const { box, owner = "", form, label } = figure.shape;
    const outers = findNear(boxAt(centerOf(box)), 4).filter(
      (outer) => outer.depth >= 0 && encloses(outer.shape.box, box),
    );

    const stated = byKey.get(owner);
    if (stated !== undefined && stated.depth >= 0 && stated.role === "component") outers.push(stated);
    // The second term is below 1, so the area only breaks ties.
    figure.parent = findCheapest(outers, (outer) => -outer.depth - 1 / (2 + areaOf(outer.shape.box)));
    figure.depth = (figure.parent?.depth ?? -1) + 1;
    if (form !== "text" && label !== "") for (const outer of outers) outer.isAroundOthers ||= outer !== figure.parent;
  }
  for (const figure of figures) figure.parent?.children.push(figure);
  return figures;
}
