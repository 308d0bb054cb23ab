import { omit } from "#src/core/design/commands/command-result.ts";
import {
  type Box,
  bottomRightOf,
  boxAround,
  centerOf,
  expandBox,
  moveBox,
  pointBox,
} from "#src/core/design/geometry/box.ts";
import { outsidePlacements } from "#src/core/design/geometry/exact-text.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { boxStyleFields } from "#src/core/design/style/style-schema.ts";
import { definedFields, filterKeys } from "#src/core/util/collections.ts";
import type { DrawnAppearance, DrawnBoxStyle, DrawnStroke } from "../../import/original/drawn-items.ts";
import type { Shape, Stroke } from "./drawing.ts";
import { distanceBetween } from "./geometry.ts";
import { textOffsetTo, textPadding } from "./text-offset.ts";

interface DrawnShape {
  readonly appearance: DrawnAppearance;
  /** The pieces that the shape's own item can't show, from back to front. They're in front of that item. */
  readonly extras: readonly (DrawnAppearance | DrawnStroke)[];
}

const unpainted: DrawnBoxStyle = { fillColor: "none", strokeColor: "none" };

/**
 * Returns how a shape looks, whatever it means.
 * @param isGroup true for a group, whose own item can't be an icon
 */
export function drawShape(shape: Shape, isGroup = false): DrawnShape {
  const whole = appearanceOf(shape);
  const { key, text, style } = whole;
  const strokes = strokesOf(shape).map(drawStroke);
  const parts = (shape.parts ?? []).flatMap((inset) => {
    const drawn = drawShape(inset);
    const isBlank = drawn.appearance.type === "text" && drawn.appearance.text === "";
    return isBlank ? drawn.extras : [drawn.appearance, ...drawn.extras];
  });
  const onlyText: DrawnAppearance = {
    ...whole,
    type: "text",
    style: { ...style, ...unpainted },
    isIcon: false,
    iconId: undefined,
    image: undefined,
  };
  const hasArtwork = whole.isIcon && (whole.iconId ?? whole.image) !== undefined;
  const hasOwnBody = strokes.length === 0 && shape.artwork === undefined && shape.isInvisible !== true;
  const body = hasOwnBody && !(isGroup && hasArtwork) ? whole : onlyText;
  const icon: DrawnAppearance = { ...whole, key: `${key}:icon`, text: "", isIcon: true };
  const isPlainFrame = shape.form === "frame" && whole.iconId !== undefined && !isGroup;
  const extras = [
    ...(isGroup && hasArtwork ? [icon] : []),
    // Only a group shows an icon in its corner.
    ...(isPlainFrame ? [{ ...icon, box: cornerIconBoxOf(shape.box), style: { fontSize: style.fontSize } }] : []),
    ...strokes,
    ...parts,
  ];
  const { labelBox } = shape;
  const coversText = ({ box }: { readonly box: Box }): boolean =>
    labelBox === undefined || distanceBetween(box, labelBox) === 0;
  // An icon's name is always outside it.
  const isTextCovered = text !== "" && shape.labelSide === undefined && (extras.some(coversText) || whole.isIcon);
  if (!isTextCovered) return { appearance: body, extras };
  const ownText = { ...trimText(onlyText, shape.labelBox), key: `${key}:text` };
  return { appearance: { ...body, text: "" }, extras: [...extras, ownText] };
}

/** Returns the box of the icon in the corner of an AWS group. */
export const cornerIconBoxOf = ({ x, y }: Box): Box => ({ x, y, width: 25, height: 25 });

/** A text with its shape's whole box would take the clicks on that shape, and on its members. */
function trimText(text: DrawnAppearance, letters: Box | undefined): DrawnAppearance {
  return letters ? { ...text, box: expandBox(letters, textPadding), style: omit(text.style, "textOffset") } : text;
}

function appearanceOf(shape: Shape): DrawnAppearance {
  const { key, form, box, label, text = label, labelSide, image, iconId, link, collapsedBox, fontSize } = shape;
  const style = { ...(shape.isUnfilled && { fillColor: "none" }), ...boxStyleOf(shape), fontSize };
  const isWritten = form === "text" || form === "note";
  // A stencil without artwork shows its text inside a plain outline, if that's where it is.
  const canBeIcon = (iconId ?? image ?? labelSide) !== undefined || text === "";
  return {
    key,
    type: isWritten ? form : image === undefined ? "shape" : "image",
    box,
    text,
    style: {
      ...(form === "text" && unpainted),
      ...(isWritten ? { align: "left", verticalAlign: "top" } : { align: "center", verticalAlign: "middle" }),
      ...style,
    },
    outline: shape.appearance?.shape ?? "rectangle",
    isIcon: form === "icon" && shape.artwork === undefined && canBeIcon,
    ...definedFields({ iconId, image, link, collapsedBox, textSide: labelSide, captionStyle: captionStyleOf(shape) }),
  };
}

/** A caption that's closer than this to its usual position takes that position, in pixels. */
const minCaptionOffset = 2;
/** An icon's name is this much farther from it than a shape's name is. */
const captionGap = 2;

function captionStyleOf({ box, labelBox, labelSide, labelFill, appearance }: Shape): DrawnAppearance["captionStyle"] {
  if (labelBox === undefined || labelSide === undefined) return undefined;
  const { x, y, ...usual } = outsidePlacements[labelSide];
  const ownAlign = x === 0 && appearance?.align !== "center" ? appearance?.align : undefined;
  const beside = moveBox(box, { x: x * (box.width + captionGap), y: y * (box.height + captionGap) });
  const offset = textOffsetTo(labelBox, beside, { ...definedFields({ align: ownAlign }), ...usual });
  const textOffset = offset && Math.hypot(offset.x, offset.y) >= minCaptionOffset ? offset : undefined;
  return definedFields({ align: ownAlign, textOffset, fillColor: labelFill });
}

function boxStyleOf({ appearance }: Pick<Shape, "appearance">): DrawnBoxStyle {
  const isStyleKey = (key: string): boolean => key === "color" || (key in boxStyleFields && key !== "textSize");
  return definedFields(filterKeys({ ...appearance }, isStyleKey));
}

export function drawStroke(stroke: Stroke): DrawnStroke {
  const { key, points, color, width } = stroke;
  const { fillColor, strokeColor } = boxStyleOf(stroke);
  const dash = stroke.appearance?.dash === "solid" ? undefined : stroke.appearance?.dash;
  const box = boundingBoxOf(points.map(pointBox));
  return { type: "freehand", key, box, points, width, style: definedFields({ color, fillColor, strokeColor, dash }) };
}

/** The diameter of the dot that joins lines, in pixels. */
const dotSize = 6;

function strokesOf(shape: Shape): readonly Stroke[] {
  const { key, form, artwork = [], appearance = {} } = shape;
  if (form !== "junction" || artwork.length > 0) return artwork;
  const box = visibleBoxOf(shape);
  const points = [{ x: box.x, y: box.y }, bottomRightOf(box)];
  const width = box.width + box.height === 0 ? dotSize : appearance.strokeWidth;
  return [{ key, points, width, color: appearance.color, appearance: { ...appearance, fillColor: "none" } }];
}

/** A junction is a rule along the middle of its box, or a dot at its center. */
function visibleBoxOf({ form, box }: Shape): Box {
  if (form !== "junction") return box;
  const width = box.width > box.height ? box.width : 0;
  const height = box.height > box.width ? box.height : 0;
  return boxAround(centerOf(box), { width, height });
}
