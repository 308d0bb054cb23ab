import { type Box, centerOf, expandBox } from "#src/core/design/geometry/box.ts";
import { findIconId } from "../../logos/find-icon-id.ts";
import { cornerIconBoxOf } from "../drawing/draw-shape.ts";
import { type Shape, type Stroke, toCoordinate } from "../drawing/drawing.ts";
import type { DrawnStyle } from "../drawing/drawn-style.ts";
import { isTilted } from "../drawing/rotation.ts";
import { findStencilIcon, isLinkedImage } from "./find-stencil-icon.ts";
import { badges, findGlyph, glyphs } from "./glyphs.ts";
import { stencilNameOf } from "./icon-words.ts";
import type { Cell } from "./parse-cells.ts";
import { findPictogram } from "./shape-pictograms.ts";
import { outlineOf, rotationOf } from "./style-table.ts";
import { fitPictogram, type Pictogram, placePictogram, rect, tracePictogram } from "./trace-pictogram.ts";

type Artwork = Pick<Shape, "iconId" | "artwork" | "parts">;

/** A stencil with a longer side is a background, which a neutral glyph would clutter. */
const maxGlyphSide = 200;

const white = "#ffffff";
const neutral: DrawnStyle = { fillColor: "#e8ecf0", strokeColor: "#4b5563" };
/** The images in draw.io's own libraries have no colors in their styles, and most are blue. */
const libraryBlue: DrawnStyle = { fillColor: "#3b82d6" };

/**
 * Returns what depicts a cell, besides its outline: an icon of Plimsoll's sets, or strokes.
 * @param stored the cell's box before its rotation
 */
export function readArtwork(cell: Cell, stored: Box, shape: Shape): Artwork {
  const { key, style } = cell;
  const { form, appearance = {} } = shape;
  const iconId = findStencilIcon(style);
  if (cell.record !== undefined) return { iconId };
  if (cell.shape === "label" && style.has("image")) return readLabelImage(cell, shape, iconId);
  if (isEmbedded(cell)) return { iconId };
  if (form === "frame" && style.has("grIcon")) return readGroupIcon(cell, shape, iconId);
  if (cell.shape.endsWith(".productIcon")) return readProductIcon(cell, shape, iconId);

  const trace = (layer: "body" | "details"): readonly Stroke[] | undefined => {
    const draw = findPictogram(style, layer);
    return draw && tracePictogram(key, placePictogram(draw, stored, style), appearance);
  };
  const hasOutline = !style.has("image") && outlineOf(style) !== undefined;
  const isTiltedBox = form === "box" && !shape.isInvisible && isTilted(rotationOf(style));
  const body = hasOutline && !isTiltedBox ? undefined : trace("body");
  if (body !== undefined) return { artwork: body };
  const details = trace("details");
  if (details !== undefined) return { parts: [insetOf(shape, { artwork: details })] };
  if (hasOutline) return { iconId: iconId ?? findLabelIcon(shape) };
  return iconId === undefined ? findStandIn(cell, shape) : { iconId };
}

const isEmbedded = ({ style }: Cell): boolean => style.get("image")?.startsWith("data:") === true;

const alignments: ReadonlyMap<string | undefined, number> = new Map(
  Object.entries({ left: 0, top: 0, center: 0.5, middle: 0.5, right: 1, bottom: 1 }),
);
/** The space between a label shape's border and its image, in pixels. */
const imageMargin = 7;

function readLabelImage(cell: Cell, shape: Shape, iconId: string | undefined): Artwork {
  const { style } = cell;
  const side = style.get("") === "label" ? 42 : 24;
  const width = Math.abs(toCoordinate(style.get("imageWidth") ?? side));
  const height = Math.abs(toCoordinate(style.get("imageHeight") ?? side));
  const area = expandBox(shape.box, -imageMargin);
  const x = area.x + (alignments.get(style.get("imageAlign")) ?? 0) * (area.width - width);
  const y = area.y + (alignments.get(style.get("imageVerticalAlign")) ?? 0.5) * (area.height - height);
  const inset = insetOf(shape, { box: { x, y, width, height }, iconId });
  const needsStandIn = iconId === undefined && !isEmbedded(cell);
  return { parts: [needsStandIn ? { ...inset, ...findStandIn(cell, { ...inset, labelSide: "right" }) } : inset] };
}

function insetOf({ key, line, box, fontSize }: Shape, fields: Partial<Shape>): Shape {
  return { key: `${key}:details`, line, label: "", form: "icon", box, fontSize, ...fields };
}

function readGroupIcon(cell: Cell, shape: Shape, iconId: string | undefined): Artwork {
  const isCentered = cell.shape.endsWith(".groupCenter");
  if (iconId !== undefined && !isCentered) return { iconId };
  const corner = cornerIconBoxOf(shape.box);
  const box = isCentered ? { ...corner, x: centerOf(shape.box).x - corner.width / 2 } : corner;
  if (iconId !== undefined) return { parts: [insetOf(shape, { box, iconId })] };
  const glyph = findGlyph(stencilNameOf(cell.style), "anywhere") ?? glyphs.cube;
  const artwork = traceGlyph(cell, glyph, box, { fillColor: shape.appearance?.strokeColor ?? white });
  return { parts: [insetOf(shape, { artwork })] };
}

/** An AWS product icon is a card in the color of its border, with a square icon above its label. */
function readProductIcon(cell: Cell, shape: Shape, iconId: string | undefined): Artwork {
  const { x, y, width, height } = shape.box;
  const paint = { fillColor: shape.appearance?.strokeColor ?? white, strokeColor: "none" };
  const icon = insetOf(shape, { box: { x, y, width, height: Math.min(width, height) }, iconId });
  const standIn = iconId === undefined && findStandIn(cell, { ...shape, box: icon.box, labelSide: "bottom" });
  return { artwork: tracePictogram(cell.key, [rect(x, y, width, height)], paint), parts: [{ ...icon, ...standIn }] };
}

/** Returns a glyph or a logo for a stencil or an image that Plimsoll doesn't have. */
function findStandIn(cell: Cell, shape: Shape): Artwork {
  const { style, label } = cell;
  const { form, box, appearance = {} } = shape;
  const name = stencilNameOf(style);
  if (form !== "icon") {
    const isSymbol = form === "box" && /^mxgraph\.(?:basic|mockup)\./.test(cell.shape);
    const symbol = isSymbol ? findGlyph(name, "whole") : undefined;
    return { artwork: symbol && traceGlyph(cell, symbol, box, appearance) };
  }
  const named = findGlyph(name, "anywhere");
  const labelIcon = named === undefined || isLinkedImage(style) ? findLabelIcon(shape) : undefined;
  if (labelIcon !== undefined) return { iconId: labelIcon };
  const hasTextInside = label !== "" && shape.labelSide === undefined;
  if (named === undefined && (hasTextInside || Math.min(box.width, box.height) > maxGlyphSide)) return {};
  const generic = isLinkedImage(style) ? glyphs.image : glyphs.cube;
  const glyph = named ?? findGlyph(`${shape.icon} ${label}`, "anywhere") ?? generic;
  const imageColors = isLinkedImage(style) ? neutral : libraryBlue;
  return { artwork: traceGlyph(cell, glyph, box, style.has("image") ? imageColors : appearance) };
}

function findLabelIcon({ form, label, appearance }: Shape): string | undefined {
  return form === "icon" && appearance?.shape !== "person" ? (findIconId(label) ?? undefined) : undefined;
}

const isBlank = (color: string): boolean => color === "none" || color === white;

function glyphColorsOf({ fillColor = "none", strokeColor = "none" }: DrawnStyle): DrawnStyle {
  if (isBlank(fillColor) && isBlank(strokeColor)) return neutral;
  // A stencil without a border is solid, with its details cut out.
  return { fillColor, strokeColor: strokeColor === "none" ? white : strokeColor };
}

function traceGlyph({ key, shape, style }: Cell, glyph: Pictogram, box: Box, paint: DrawnStyle): readonly Stroke[] {
  const colors = glyphColorsOf(paint);
  const strokeWidth = Math.max(1, Math.min(box.width, box.height, 80) / 32);
  // A dark screen would hide the text on it.
  const symbol: Pictogram =
    colors.strokeColor === white
      ? glyph
      : glyph.map((each) => (each.paint === "border" ? { ...each, paint: "fill" } : each));
  const badge = badges.find(([pattern]) => pattern.test(style.get("image") ?? shape))?.[1];
  const pictogram = badge ? [badge, ...fitPictogram(symbol, { x: 26, y: 26, width: 48, height: 48 })] : symbol;
  return tracePictogram(key, fitPictogram(pictogram, box), { ...colors, strokeWidth });
}
