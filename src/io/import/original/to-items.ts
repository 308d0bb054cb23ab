import { kindDirectory } from "#library/catalog.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Annotation, DesignNode } from "#src/core/design/document.ts";
import { offsetBetween } from "#src/core/design/geometry/box.ts";
import { limits } from "#src/core/design/limits.ts";
import { isShape } from "#src/core/design/style/shapes.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { CanvasTransform } from "./canvas-transform.ts";
import type { DrawnAppearance, DrawnBoxStyle, DrawnStroke } from "./drawn-items.ts";

/** An annotation that has no ID or position yet. */
export type Unplaced = Omit<Annotation, "id">;

export const toLongText = (text: string): string => text.slice(0, limits.textFieldLength);

/** Draws a node as the original shows it. `imageId` is the ID of its embedded image. */
export function withAppearance(
  node: DesignNode,
  appearance: DrawnAppearance,
  imageId: string | undefined,
  canvas: CanvasTransform,
): DesignNode {
  const { text, outline, iconId, link, textSide = "bottom" } = appearance;
  const { color, ...style } = canvas.style(appearance.style);
  const { name = "", description } = node;
  const descriptionLength = description === undefined ? 0 : description.length + 1;
  const nameText = toLongText(text).slice(0, -descriptionLength || undefined);
  const drawn: DesignNode = {
    ...node,
    ...definedFields({ link, image: imageId }),
    ...(text === "" && { nameSide: "none" }),
    ...(text !== "" && nameText !== name && { drawnName: { name, text: nameText } }),
  };
  if (node.cardStyle === "icon") return { nameSide: textSide, ...drawn, ...iconStyleOf(appearance, canvas) };
  const outlined = { ...drawn, ...style, ...definedFields({ highlight: color }) };
  if (isShape(node)) return outlined;
  return { ...outlined, outline, ...(kindDirectory.isContainer(node.kind) && { icon: iconId ?? "none" }) };
}

/** An icon has its own colors, so these are for its text. */
function iconStyleOf({ style, captionStyle }: DrawnAppearance, canvas: CanvasTransform): Omit<DrawnBoxStyle, "color"> {
  const { fontSize, descriptionSize, textColor, bold, noWrap, textAngle, drawnText, zIndex } = style;
  return canvas.style({
    ...definedFields({ fontSize, descriptionSize, textColor, bold, noWrap, textAngle, drawnText, zIndex }),
    ...captionStyle,
  });
}

/** Returns null if the item shows nothing. */
export function toBoxAnnotation(
  appearance: DrawnAppearance,
  imageId: string | undefined,
  canvas: CanvasTransform,
): Unplaced | null {
  const { type, text, outline: shape, isIcon, iconId: icon, link, textSide = "bottom" } = appearance;
  const style = canvas.style(appearance.style);
  const content = { ...(text !== "" && { text: toLongText(text) }), ...definedFields({ link }) };
  if (imageId !== undefined && text === "")
    return { type: "image", image: imageId, ...content, ...definedFields({ zIndex: style.zIndex }) };
  if (isIcon && (imageId ?? icon) !== undefined) {
    const artwork = definedFields({ icon, image: imageId });
    return { type: "text", shape, nameSide: textSide, ...artwork, ...content, ...iconStyleOf(appearance, canvas) };
  }
  const styled = { ...content, ...omit(style, "color"), ...definedFields({ colour: style.color }) };
  if (type === "text") return text === "" ? null : { type, ...styled };
  return type === "note" ? { type, ...styled } : { type: "text", shape, ...styled };
}

/** The points are relative to the corner of the stroke's box. */
export function toStrokeAnnotation({ box, points, width, style }: DrawnStroke, canvas: CanvasTransform): Unplaced {
  const { color: colour, ...exact } = canvas.style(style);
  const corner = canvas.point(box);
  const offsets = points.map((point) => offsetBetween(corner, canvas.point(point)));
  const penWidth = width === undefined ? undefined : clamp(canvas.length(width), 0.25, limits.penWidth);
  return {
    type: "freehand",
    points: offsets.flatMap(({ x, y }) => [x, y]).slice(0, limits.pointNumbers),
    ...exact,
    ...definedFields({ colour, penWidth }),
  };
}
