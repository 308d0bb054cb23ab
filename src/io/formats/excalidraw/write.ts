import { palettes } from "#src/core/appearance/palette.ts";
import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { anchorOf, buildExportCanvas, type ExportArrow, type ExportShape } from "../export-canvas.ts";
import type { ExportInput } from "../formats.ts";

const lineHeight = 1.25;
/** Excalidraw's handwriting font is wider than the font used to measure text. */
const fontWidthFactor = 1.1;
/** Excalidraw's padding around text in a shape. */
const padding = 5;

/**
 * Writes an Excalidraw scene. Labels and connections are bound to their shapes, so they follow when a shape moves.
 * Frames can't be nested, so outermost zones become frames, and the zones in them become outlines.
 */
export function writeExcalidraw(input: ExportInput): string {
  const { shapes, arrows, rest } = buildExportCanvas(input);
  const boxes = new Map(shapes.map(({ key, box }) => [key, box]));
  const bound = new Map(shapes.map(({ key }): [string, object[]] => [key, []]));
  for (const { key, source, target } of arrows)
    for (const end of new Set([source, target])) bound.get(end)?.push({ id: key, type: "arrow" });
  // Excalidraw has no file-level custom data, so the rest of the design file is stored on the first client's shape.
  // Deleting that shape loses the data, but the design then has no traffic anyway.
  const fileDataShape = shapes.find(({ form }) => form === "person") ?? shapes[0];
  const customDataOf = (shape: ExportShape) => ({
    plimsoll: shape.record,
    ...(shape === fileDataShape && { plimsollFile: rest }),
  });
  const frames = new Map(shapes.filter(isFrame).map((frame): [ExportShape, object[]] => [frame, []]));
  const unframed: object[] = [];
  // A frame clips its elements, so it gets only those that are entirely inside it.
  const add = (box: Box, added: readonly object[]): void => {
    const [frame, members = unframed] = [...frames].find(([{ box: outer }]) => contains(outer, box)) ?? [];
    members.push(...added.map((each) => ({ ...each, frameId: frame?.key ?? null })));
  };
  for (const shape of shapes.filter((each) => !isFrame(each))) {
    const { key, label, form, box, fill } = shape;
    const texts = buildTextElements(key, label, box, form);
    const shapeElement = {
      ...element(key, form === "person" ? "ellipse" : "rectangle", box),
      // A filled zone would take the clicks that start a selection inside it.
      backgroundColor: form === "zone" ? "transparent" : fill,
      strokeStyle: form === "external" || form === "zone" ? "dashed" : "solid",
      roundness: form === "note" || form === "zone" ? null : { type: 3 },
      boundElements: [...texts.map(({ id, type }) => ({ id, type })), ...(bound.get(key) ?? [])],
      customData: customDataOf(shape),
    };
    add(box, [shapeElement, ...texts]);
  }
  for (const arrow of arrows) {
    const bounds = boundingBoxOf(arrow.points.map((point) => ({ ...point, width: 0, height: 0 })));
    add(bounds, buildArrowElements(arrow, bounds, boxes));
  }
  const elements = [
    // Excalidraw expects a frame right after its elements.
    ...[...frames].flatMap(([frame, members]) => [
      ...members,
      { ...element(frame.key, "frame", frame.box), name: frame.label, roughness: 0, customData: customDataOf(frame) },
    ]),
    ...unframed,
  ];
  return `${JSON.stringify({ type: "excalidraw", version: 2, source: "Plimsoll", elements, appState: { viewBackgroundColor: "#ffffff" }, files: {} }, null, 2)}\n`;
}

const isFrame = ({ form, parent }: ExportShape): boolean => form === "zone" && parent === undefined;

const contains = (outer: Box, { x, y, width, height }: Box): boolean =>
  x >= outer.x && y >= outer.y && x + width <= outer.x + outer.width && y + height <= outer.y + outer.height;

function buildArrowElements(arrow: ExportArrow, bounds: Box, boxes: ReadonlyMap<string, Box>): readonly object[] {
  const { key, label, record, source, target, strokeStyle, points } = arrow;
  const [start = { x: 0, y: 0 }] = points;
  // Excalidraw unbinds an elbow arrow that has no `fixedPoint`.
  const bindingOf = (elementId: string, point: Position) => ({
    elementId,
    focus: 0,
    gap: 1,
    fixedPoint: anchorOf(point, boxes.get(elementId) ?? bounds),
  });
  const texts = buildTextElements(key, label, bounds, "arrow");
  const arrowElement = {
    ...element(key, "arrow", { ...bounds, ...start }),
    points: points.map(({ x, y }) => [x - start.x, y - start.y]),
    elbowed: true,
    fixedSegments: null,
    strokeStyle: strokeStyle === "double" ? "solid" : strokeStyle,
    strokeWidth: strokeStyle === "double" ? 2 : 1,
    startBinding: bindingOf(source, start),
    endBinding: bindingOf(target, points.at(-1) ?? start),
    startArrowhead: null,
    endArrowhead: "arrow",
    boundElements: texts.map(({ id, type }) => ({ id, type })),
    customData: { plimsoll: record },
  };
  return [arrowElement, ...texts];
}

function element(id: string, type: string, box: Box) {
  return {
    id,
    type,
    ...box,
    angle: 0,
    strokeColor: palettes.light.ink,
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
function buildTextElements(containerId: string, originalText: string, box: Box, form: ExportShape["form"] | "arrow") {
  if (originalText === "") return [];
  const fontSize = form === "note" || form === "arrow" ? 12 : 14;
  const widthOf = (line: string) => textWidth(line, fontSize) * fontWidthFactor;
  const maxWidth = form === "arrow" ? 130 : box.width * (form === "person" ? Math.SQRT1_2 : 1) - 2 * padding;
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
  const isInCorner = form === "zone" || form === "note";
  const [left, top] = isInCorner ? [padding, padding] : [(box.width - width) / 2, (box.height - height) / 2];
  return [
    {
      ...element(`${containerId}-text`, "text", { x: box.x + left, y: box.y + top, width, height }),
      text: lines.join("\n"),
      originalText,
      containerId,
      fontSize,
      fontFamily: 5,
      lineHeight,
      textAlign: isInCorner ? "left" : "center",
      verticalAlign: isInCorner ? "top" : "middle",
    },
  ];
}
