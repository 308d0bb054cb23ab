import { type Box, boxAround, centerOf } from "#src/core/design/geometry/box.ts";
import { exactFont } from "#src/core/design/geometry/exact-text.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { rotate, turnBox } from "#src/core/design/geometry/turn-box.ts";
import { parseNote } from "#src/core/design/text/markdown.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { type DrawnStyle, toNative } from "../drawing/drawn-style.ts";
import { type ExportElement, type ExportShape, inkOf, splitText } from "../export-shapes.ts";
import { toNoteText } from "../note-text.ts";
import { styleTable } from "./style-table.ts";

const lineHeight = 1.25;
/** Excalidraw's handwriting font is wider than the font used to measure text. */
const fontWidthFactor = 1.1;
/** Excalidraw's padding around text in a shape. */
const padding = 5;
/** Excalidraw's code font. The width is in ems. */
const monospace = { family: 8, charWidth: 0.6 } as const;
const handwriting = 5;
/** The canvas spaces exact text to be as wide as this font. */
const helvetica = 2;

export const toPaint = (color: string): string => (color === "none" ? "transparent" : color);

/** Returns the fields that every element has. An item with exact styles isn't sketched, so it keeps its outline. */
export function element(id: string, type: string, { x, y, width, height }: Box, style: DrawnStyle) {
  return {
    id,
    type,
    x,
    y,
    width,
    height,
    angle: 0,
    strokeColor: toPaint((type === "text" ? style.textColor : style.strokeColor) ?? inkOf(style)),
    backgroundColor: "transparent",
    fillStyle: "solid",
    strokeWidth: 1,
    strokeStyle: "solid",
    roughness: (style.fontSize ?? style.strokeWidth) === undefined ? 1 : 0,
    opacity: 100,
    roundness: null,
    groupIds: [],
    seed: Number.parseInt(checksum(id).slice(-7), 16),
    version: 1,
    isDeleted: false,
  };
}

/** Returns an element for each font of a shape's exact text. */
export function buildExactTexts(shape: ExportShape) {
  const { key, style, text } = shape;
  if (text === undefined) return [];
  const { angle: degrees = 0 } = text;
  const angle = (((degrees + 360) % 360) * Math.PI) / 180;
  const area = turnBox(text.area, degrees);
  let y = area.y;
  return splitText(shape).map(({ source, lines, size }, index) => {
    const level = { ...area, y, height: lines.length * size * exactFont.lineHeight };
    const box = angle === 0 ? level : boxAround(rotate(centerOf(level), centerOf(area), angle), level);
    y += box.height;
    return {
      ...element(`${key}-text${index || ""}`, "text", box, style),
      angle,
      text: lines.join("\n"),
      originalText: source,
      containerId: key,
      fontSize: size,
      fontFamily: helvetica,
      lineHeight: exactFont.lineHeight,
      textAlign: ["left", "center", "right"][2 * text.alignment],
      verticalAlign: style.verticalAlign ?? "middle",
    };
  });
}

/** Returns no elements for empty text. Wraps lines, because Excalidraw only wraps text when the user edits it. */
export function buildTexts({ key, label, style }: ExportElement, box: Box, form: ExportShape["form"] | "arrow") {
  if (label === "") return [];
  const blocks = form === "note" || form === "text" ? parseNote(label) : null;
  const originalText = blocks === null ? label : toNoteText(blocks);
  const hasTable = blocks?.some(({ type }) => type === "table") === true;
  const { fontSize: size = blocks !== null || form === "arrow" ? 12 : 14, textAlign = "center" } = toNative(
    styleTable,
    style,
  );
  const fontSize = style.fontSize ?? Number(size);
  const widthOf = (line: string) =>
    hasTable ? line.length * fontSize * monospace.charWidth : textWidth(line, fontSize) * fontWidthFactor;
  const maxWidths: Partial<Record<typeof form, number>> = {
    arrow: (style.fontSize === undefined ? 11 : 30) * fontSize,
    person: box.width * Math.SQRT1_2 - 2 * padding,
    text: box.width * (hasTable ? 2 : fontWidthFactor),
  };
  const maxWidth = maxWidths[form] ?? box.width - 2 * padding;
  const lines = originalText.split("\n").flatMap((paragraph) => {
    const wrapped: string[] = [];
    // A count stays on the line of its noun.
    for (const word of paragraph.split(/(?<![\d%]) | (?![a-z])/)) {
      const fits = wrapped.length > 0 && widthOf(`${wrapped.at(-1)} ${word}`) <= maxWidth;
      wrapped.push(fits ? `${wrapped.pop()} ${word}` : word);
    }
    return wrapped;
  });
  const width = Math.ceil(maxOf(lines, widthOf));
  const height = lines.length * fontSize * lineHeight;
  const isAtTop = blocks !== null || form === "zone" || form === "frame";
  const left = { left: padding, center: (box.width - width) / 2, right: box.width - width - padding }[
    style.align ?? "center"
  ];
  const top = isAtTop ? padding : (box.height - height) / 2;
  return [
    {
      ...element(
        `${key}-text`,
        "text",
        { x: box.x + left + (style.textOffset?.x ?? 0), y: box.y + top, width, height },
        style,
      ),
      text: lines.join("\n"),
      originalText,
      containerId: key,
      fontSize,
      fontFamily: hasTable ? monospace.family : style.fontSize === undefined ? handwriting : helvetica,
      lineHeight,
      textAlign,
      verticalAlign: isAtTop ? "top" : "middle",
    },
  ];
}
