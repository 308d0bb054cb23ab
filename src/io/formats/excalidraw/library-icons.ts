import type { Position } from "#src/core/design/document.ts";
import { centerOf, containsPoint } from "#src/core/design/geometry/box.ts";
import type { Polyline } from "#src/core/design/geometry/polyline.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { rotate } from "#src/core/design/geometry/turn-box.ts";
import type { Arrowhead } from "#src/core/design/style/exact-stroke.ts";
import { appendTo, ascending, definedFields, maxOf } from "#src/core/util/collections.ts";
import { indexBy } from "../../import/collections.ts";
import { asString } from "../../import/json-source.ts";
import type { Shape, Stroke } from "../drawing/drawing.ts";
import { findCheapest } from "../drawing/geometry.ts";
import { sideAt } from "../drawing/rotation.ts";
import { customDataOf, type Element } from "./parse-elements.ts";
import { readLineStroke } from "./read-line-stroke.ts";
import { readShape, readStroke, readTextStyle } from "./read-shape.ts";
import { fontSizeOf, isHatched, readPaint, readStyle } from "./style-table.ts";

/** A group of strokes with a longer side is a section of the diagram, and not an icon. */
const maxIconSide = 260;
/** An icon this small can have letters in it, in addition to its caption. */
const maxLetteredIconSide = 160;

const minFontSize = 7;

/** Reads a group of strokes and its caption as one shape. */
export function readIcon(key: string, pieces: readonly Element[]): Shape {
  const texts = findReadable(pieces).sort(ascending((item) => item.box.y));
  // Letters inside an icon are artwork if it also has a caption.
  const caption = isCaptioned(pieces) ? texts.slice(-1) : texts;
  const strokes = pieces.filter(({ type }) => type !== "text");
  const box = boundingBoxOf(pieces.map((piece) => piece.box));
  const artworkBox = boundingBoxOf(strokes.map((stroke) => stroke.box));
  const [first] = caption.map((piece) => piece.label ?? piece);
  const labelBox = first && boundingBoxOf(caption.map((piece) => (piece.label ?? piece).box));
  const isOutside = labelBox !== undefined && !containsPoint(artworkBox, centerOf(labelBox));
  const lettering = pieces.filter((piece) => !caption.includes(piece)).map((piece) => piece.label ?? piece);
  const parts = lettering.filter((piece) => piece.type === "text" || piece.image !== undefined);
  return {
    key,
    line: pieces[0]?.line ?? 1,
    label: caption.map(({ text }) => text.trim()).join("\n\n"),
    text: caption.map((piece) => (asString((piece.label ?? piece).fields["text"]) || piece.text).trim()).join("\n"),
    form: "icon",
    box,
    fontSize: fontSizeOf(first?.fields ?? {}),
    icon: recognizeIcon(pieces),
    artwork: readArtwork(strokes.filter(({ type }) => type !== "image")),
    parts: parts.flatMap((piece) => readShape(piece) ?? []),
    labelBox,
    labelSide: isOutside ? sideAt(centerOf(labelBox), artworkBox) : undefined,
    link: pieces.find(({ link }) => link !== undefined)?.link,
    appearance: first && labelBox && { ...readStyle(first.fields), ...readTextStyle(first, labelBox, box) },
  };
}

/** Hatching shows what's behind it, so it adds no fill to a solid piece. */
function readArtwork(pieces: readonly Element[]): readonly Stroke[] {
  const isSolid = ({ fields }: Element): boolean => readPaint(fields).fillColor !== "none" && !isHatched(fields);
  const backIndex = pieces.findIndex(isSolid);
  return pieces.flatMap((piece, index) => {
    const back = index > backIndex ? pieces[backIndex] : undefined;
    const isOnSolid = back !== undefined && isHatched(piece.fields) && containsPoint(back.box, centerOf(piece.box));
    const shown = isOnSolid ? { ...piece, fields: { ...piece.fields, backgroundColor: "transparent" } } : piece;
    const stroke = readStroke(shown);
    return piece.type === "arrow" ? [stroke, ...traceHeads(piece, stroke)] : [stroke];
  });
}

/** Draws an arrow's heads as strokes. A head that's neither a triangle nor open is drawn as an open one. */
function traceHeads(arrow: Element, stroke: Stroke): readonly Stroke[] {
  const { start, end } = readLineStroke(arrow);
  const trace = (side: string, head: Arrowhead | undefined, [tip, next]: Polyline): Stroke[] => {
    if (head === undefined || tip === undefined || next === undefined) return [];
    const angle = Math.atan2(next.y - tip.y, next.x - tip.x);
    const corner = (offset: number): Position => rotate({ x: tip.x + head.length, y: tip.y + offset }, tip, angle);
    const open = [corner(head.width / 2), tip, corner(-head.width / 2)];
    const isTriangle = head.shape === "triangle";
    const strokeColor = stroke.appearance?.strokeColor;
    const fillColor = isTriangle && !head.hollow ? strokeColor : undefined;
    const points = isTriangle ? [...open, corner(head.width / 2)] : open;
    return [{ ...stroke, key: `${stroke.key}:${side}`, points, appearance: definedFields({ strokeColor, fillColor }) }];
  };
  return [...trace("start", start, stroke.points), ...trace("end", end, stroke.points.toReversed())];
}

/** Returns the pieces of each outermost group that is one icon, by the group's key. */
export function findIcons(elements: readonly Element[]): ReadonlyMap<string, readonly Element[]> {
  const groups = indexBy(elements, (element) => element.groups);
  const iconGroups = new Set([...groups].filter(([, pieces]) => isIcon(pieces)).map(([id]) => id));
  const icons = new Map<string, Element[]>();
  for (const element of elements) {
    const id = element.groups.findLast((group) => iconGroups.has(group));
    if (id !== undefined) appendTo(icons, `group:${id}`, element);
  }
  return icons;
}

function isIcon(pieces: readonly Element[]): boolean {
  const strokes = pieces.filter(({ type }) => type !== "text");
  const keys = new Set(pieces.map(({ key }) => key));
  const isConnection = ({ ends }: Element) => ends.some((key) => key !== undefined && !keys.has(key));
  if (strokes.length < 2 || strokes.every(({ type }) => type === "arrow") || strokes.some(isConnection)) return false;
  if (pieces.some((piece) => customDataOf(piece)["plimsoll"] !== undefined)) return false;
  const { width, height } = boundingBoxOf(strokes.map(({ box }) => box));
  const texts = findReadable(pieces);
  const side = Math.max(width, height);
  if (texts.length <= 1) return side <= maxIconSide;
  if (texts.length > 3 || strokes.some(({ text }) => text !== "")) return false;
  return side <= (recognizeIcon(pieces) === "database" ? maxIconSide : maxLetteredIconSide);
}

/** Icons imitate text with tiny type, filler, and single letters. */
function findReadable(pieces: readonly Element[]): Element[] {
  const texts = pieces.filter(({ text }) => text.trim().length > 1 && !/^\s*lorem ipsum/i.test(text));
  const minSize = maxOf(texts, (text) => fontSizeOf(text.fields) / 3, minFontSize);
  return texts.filter((text) => fontSizeOf(text.fields) >= minSize);
}

function isCaptioned(pieces: readonly Element[]): boolean {
  const { y, height } = boundingBoxOf(pieces.filter(({ type }) => type !== "text").map(({ box }) => box));
  return pieces.some(({ type, box }) => type === "text" && centerOf(box).y > y + height);
}

/** A stick person has a round head above a few lines. A cylinder has a flat ellipse on top, as wide as its body. */
function recognizeIcon(pieces: readonly Element[]): string | undefined {
  const strokes = pieces.filter(({ type }) => type !== "text");
  const bounds = boundingBoxOf(strokes.map(({ box }) => box));
  const top = findCheapest(strokes, ({ type, box }) => (type === "ellipse" ? box.y : Number.POSITIVE_INFINITY));
  if (top === undefined || top.box.y > bounds.y + bounds.height / 8) return undefined;
  const { y, width, height } = top.box;
  if (width > 2 * height) return width > 0.9 * bounds.width && bounds.height > 2 * height ? "database" : undefined;
  const isBody = (stroke: Element) => stroke === top || (stroke.type === "line" && stroke.box.y >= y + 0.7 * height);
  return strokes.length > 2 && strokes.every(isBody) ? "user" : undefined;
}
