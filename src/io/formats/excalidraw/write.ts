import type { Position } from "#src/core/design/document.ts";
import { type Box, type BoxesById, containsBox, pointBox, zeroPoint } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { parseNote } from "#src/core/design/text/markdown.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { maxOf } from "#src/core/util/collections.ts";
import type { JsonRecord } from "../../import/json-source.ts";
import { type DrawnStyle, toNative } from "../drawing/drawn-style.ts";
import {
  anchorOf,
  buildExportCanvas,
  type ExportArrow,
  type ExportShape,
  fillOf,
  inkOf,
  sidesOf,
} from "../export-canvas.ts";
import type { ExportInput } from "../formats.ts";
import { toNoteText } from "../note-text.ts";
import { readStyle, styleTable } from "./style-table.ts";

const lineHeight = 1.25;
/** Excalidraw's handwriting font is wider than the font used to measure text. */
const fontWidthFactor = 1.1;
/** Excalidraw's padding around text in a shape. */
const padding = 5;
/** Excalidraw's code font. The width is in ems. */
const monospace = { family: 8, charWidth: 0.6 } as const;

/**
 * Writes an Excalidraw scene. Labels and connections are bound to their shapes, so they follow when a shape moves.
 * Frames can't be nested or styled, so only plain outermost zones become frames, and the others become outlines.
 */
export function writeExcalidraw(input: ExportInput): string {
  const { shapes, boxes, arrows, rest } = buildExportCanvas(input);
  const bound = new Map(shapes.map(({ key }): [string, object[]] => [key, []]));
  for (const { key, source, target } of arrows)
    for (const end of new Set([source, target])) bound.get(end)?.push({ id: key, type: "arrow" });
  // Excalidraw has no file-level custom data, so the rest of the design file is stored on the first client's shape.
  // Deleting that shape loses the data, but the design then has no traffic anyway.
  const fileDataShape = shapes.find(({ form }) => form === "person") ?? shapes[0];
  const fileDataOf = (shape: ExportShape): object => (shape === fileDataShape ? { plimsollFile: rest } : {});
  const frames = new Map(shapes.filter(isFrame).map((frame): [ExportShape, object[]] => [frame, []]));
  const unframed: object[] = [];
  // A frame clips its elements, so it gets only those that are entirely inside it.
  const add = (box: Box, added: readonly object[]): void => {
    const [frame, members = unframed] = [...frames].find(([{ box: outer }]) => containsBox(outer, box)) ?? [];
    members.push(...added.map((each) => ({ ...each, frameId: frame?.key ?? null })));
  };
  for (const shape of shapes.filter((each) => !isFrame(each)))
    add(shape.box, buildShapeElements(shape, bound.get(shape.key) ?? [], fileDataOf(shape)));
  for (const arrow of arrows) {
    const bounds = boundingBoxOf(arrow.points.map(pointBox));
    add(bounds, buildArrowElements(arrow, bounds, boxes));
  }
  const elements = [
    // Excalidraw expects a frame right after its elements.
    ...[...frames].flatMap(([frame, members]) => [
      ...members,
      {
        ...element(frame.key, "frame", frame.box, {}),
        name: frame.label,
        roughness: 0,
        customData: { plimsoll: frame.record, ...fileDataOf(frame) },
      },
    ]),
    ...unframed,
  ];
  return `${JSON.stringify({ type: "excalidraw", version: 2, source: "Plimsoll", elements, appState: { viewBackgroundColor: "#ffffff" }, files: {} }, null, 2)}\n`;
}

const isFrame = ({ form, parent, style }: ExportShape): boolean =>
  form === "zone" && (parent ?? style.color ?? style.dash) === undefined;

function buildShapeElements(shape: ExportShape, arrows: readonly object[], fileData: object): readonly object[] {
  const { key, form, box, style, record } = shape;
  const [text] = buildTextElements(shape, box, form);
  const outline = {
    ...element(key, form === "person" ? "ellipse" : "rectangle", box, style),
    backgroundColor: fillOf(shape) ?? "transparent",
    strokeStyle: form === "external" || form === "zone" ? "dashed" : "solid",
    roundness: form === "note" || form === "zone" ? null : { type: 3 },
    ...toNative(styleTable, style),
  };
  const isBare = form === "text" && text !== undefined;
  const main = isBare
    ? { ...text, ...box, width: Math.max(box.width, text.width), id: key, containerId: null, autoResize: false }
    : outline;
  const labels = isBare || text === undefined ? [] : [text];
  const exportedStyle = { ...readStyle(main, text), size: { width: main.width, height: main.height } };
  const boundElements = [...labels.map(({ id, type }) => ({ id, type })), ...arrows];
  return [{ ...main, boundElements, customData: { plimsoll: { ...record, exportedStyle }, ...fileData } }, ...labels];
}

function buildArrowElements(arrow: ExportArrow, bounds: Box, boxes: BoxesById): readonly object[] {
  const { key, style, record, source, target, strokeStyle, points } = arrow;
  const [start = zeroPoint] = points;
  // Excalidraw unbinds an elbow arrow that has no `fixedPoint`.
  const bindingOf = (elementId: string, point: Position): JsonRecord | null => {
    const box = boxes.get(elementId);
    return box === undefined ? null : { elementId, focus: 0, gap: 1, fixedPoint: anchorOf(point, box) };
  };
  const texts = buildTextElements(arrow, bounds, "arrow");
  const arrowElement = {
    ...element(key, "arrow", { ...bounds, ...start }, style),
    points: points.map(({ x, y }) => [x - start.x, y - start.y]),
    elbowed: false,
    fixedSegments: null,
    strokeWidth: strokeStyle === "double" ? 2 : 1,
    startBinding: bindingOf(source, start),
    endBinding: bindingOf(target, points.at(-1) ?? start),
    startArrowhead: null,
    ...toNative(styleTable, style),
    boundElements: texts.map(({ id, type }) => ({ id, type })),
  };
  const plimsoll = { ...record, exportedStyle: { ...readStyle(arrowElement, texts[0]), ...sidesOf(arrow, boxes) } };
  return [{ ...arrowElement, customData: { plimsoll } }, ...texts];
}

function element(id: string, type: string, box: Box, style: DrawnStyle) {
  return {
    id,
    type,
    ...box,
    angle: 0,
    strokeColor: inkOf(style),
    backgroundColor: "transparent",
    fillStyle: "solid",
    strokeWidth: 1,
    strokeStyle: "solid",
    roughness: 1,
    opacity: 100,
    roundness: null,
    groupIds: [],
    seed: Number.parseInt(checksum(id).slice(-7), 16),
    version: 1,
    isDeleted: false,
  };
}

/** Returns no elements for empty text. Wraps lines, because Excalidraw only wraps text when the user edits it. */
function buildTextElements(
  { key, label, style }: ExportShape | ExportArrow,
  box: Box,
  form: ExportShape["form"] | "arrow",
) {
  if (label === "") return [];
  const blocks = form === "note" || form === "text" ? parseNote(label) : null;
  const originalText = blocks === null ? label : toNoteText(blocks);
  const hasTable = blocks?.some(({ type }) => type === "table") === true;
  const { fontSize: size = blocks !== null || form === "arrow" ? 12 : 14, textAlign = "center" } = toNative(
    styleTable,
    style,
  );
  const fontSize = Number(size);
  const widthOf = (line: string) =>
    hasTable ? line.length * fontSize * monospace.charWidth : textWidth(line, fontSize) * fontWidthFactor;
  const maxWidths: Partial<Record<typeof form, number>> = {
    arrow: 11 * fontSize,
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
  const [width, height] = [Math.ceil(maxOf(lines, widthOf)), lines.length * fontSize * lineHeight];
  const isAtTop = blocks !== null || form === "zone" || form === "frame";
  const left = { left: padding, center: (box.width - width) / 2, right: box.width - width - padding }[
    style.align ?? "center"
  ];
  const top = isAtTop ? padding : (box.height - height) / 2;
  return [
    {
      ...element(`${key}-text`, "text", { x: box.x + left, y: box.y + top, width, height }, style),
      text: lines.join("\n"),
      originalText,
      containerId: key,
      fontSize,
      fontFamily: hasTable ? monospace.family : 5,
      lineHeight,
      textAlign,
      verticalAlign: isAtTop ? "top" : "middle",
    },
  ];
}
