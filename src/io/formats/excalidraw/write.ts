import type { Position } from "#src/core/design/document.ts";
import { type Box, type BoxesById, containsBox, pointBox, zeroPoint } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { outlinePolygons } from "#src/core/design/geometry/shape-outline.ts";
import { parseWebLink } from "#src/core/design/text/parse-link.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { definedFields, filterKeys } from "#src/core/util/collections.ts";
import { asRecord, asString, type JsonRecord } from "../../import/json-source.ts";
import { recordOf } from "../apply-style-edits.ts";
import { toNative } from "../drawing/drawn-style.ts";
import { anchorOf, buildExportCanvas, type ExportArrow, sidesOf } from "../export-canvas.ts";
import { type ExportShape, fillOf } from "../export-shapes.ts";
import { pieceRecord } from "../exported-piece.ts";
import type { ExportInput } from "../formats.ts";
import { withEmbeddedDesign } from "../with-embedded-design.ts";
import { buildExactTexts, buildTexts, element, toPaint } from "./build-texts.ts";
import { toStrokeFields } from "./read-line-stroke.ts";
import { readStyle, styleTable } from "./style-table.ts";

/**
 * Writes an Excalidraw scene. Labels and connections are bound to their shapes or grouped with them, so they follow
 * when a shape moves. Frames can't be nested or styled, so only plain outermost zones become frames.
 */
export function writeExcalidraw(requested: ExportInput): string {
  const input = withEmbeddedDesign(requested);
  const { shapes, boxes, arrows, rest } = buildExportCanvas(input);
  const bound = new Map(shapes.map(({ key }): [string, object[]] => [key, []]));
  for (const { key, source, target } of arrows)
    for (const end of new Set([source, target])) bound.get(end)?.push({ id: key, type: "arrow" });
  const frames = new Map(shapes.filter(isFrame).map((frame): [ExportShape, object[]] => [frame, []]));
  const unframed: object[] = [];
  // A frame clips its elements, so it gets only those that are entirely inside it.
  const add = (added: readonly Box[], box: Box): void => {
    const [frame, members = unframed] = [...frames].find(([{ box: outer }]) => containsBox(outer, box)) ?? [];
    members.push(...added.map((each) => ({ ...each, frameId: frame?.key ?? null })));
  };
  for (const shape of shapes.filter((each) => !isFrame(each))) {
    const box = boundingBoxOf([shape.box, shape.badge?.box ?? shape.box, shape.text?.area ?? shape.box]);
    add(buildShapeElements(shape, bound.get(shape.key) ?? []), box);
  }
  for (const arrow of arrows) {
    const bounds = boundingBoxOf(arrow.points.map(pointBox));
    add(buildArrowElements(arrow, bounds, boxes), bounds);
  }
  const drawn = [
    // Excalidraw expects a frame right after its elements.
    ...[...frames].flatMap(([frame, members]) => [
      ...members,
      {
        ...element(frame.key, "frame", frame.box, {}),
        name: frame.label,
        roughness: 0,
        customData: { plimsoll: frame.record },
      },
    ]),
    ...unframed,
  ];
  const elements = input.embedDesign ? withFileData(drawn, boxes, rest) : drawn.map(withoutCustomData);
  const urls = shapes.flatMap(({ url, badge }) => url ?? badge?.url ?? []);
  const files = Object.fromEntries(urls.map(toFile).map((file) => [file.id, file]));
  const appState = { viewBackgroundColor: "#ffffff" };
  return `${JSON.stringify({ type: "excalidraw", version: 2, source: "Plimsoll", elements, appState, files }, null, 2)}\n`;
}

/**
 * Excalidraw has no file-level custom data, so the rest of the design file is stored on two shapes, and survives the
 * deletion of either. The first and the last are in different frames if any two shapes are.
 */
function withFileData(drawn: readonly object[], boxes: BoxesById, plimsollFile: object): readonly object[] {
  const elements = drawn.map(asRecord);
  const shapes = elements.filter(({ id }) => boxes.has(asString(id)));
  const carriers = [shapes[0], shapes.at(-1)];
  return elements.map((each) =>
    carriers.includes(each) ? { ...each, customData: { ...asRecord(each["customData"]), plimsollFile } } : each,
  );
}

function withoutCustomData(drawn: object): object {
  return filterKeys({ ...drawn }, (key) => key !== "customData");
}

const isFrame = ({ form, parent, style, badge }: ExportShape): boolean =>
  form === "zone" &&
  (parent ?? badge ?? style.color ?? style.dash ?? style.shape ?? style.strokeColor ?? style.link) === undefined;

function toFile(dataURL: string) {
  return { id: checksum(dataURL), mimeType: dataURL.slice("data:".length, dataURL.indexOf(";")), dataURL, created: 0 };
}

function imageElement(id: string, box: Box, url: string) {
  const fields = { fileId: checksum(url), status: "saved", scale: [1, 1], strokeColor: "transparent" };
  return { ...element(id, "image", box, {}), ...fields };
}

function pathOf(points: readonly Position[]) {
  const [start = zeroPoint] = points;
  const { width, height } = boundingBoxOf(points.map(pointBox));
  return { x: start.x, y: start.y, width, height, points: points.map(({ x, y }) => [x - start.x, y - start.y]) };
}

/** Returns the element that has a shape's record, and then those that draw what it can't. */
function buildBody(shape: ExportShape) {
  const { key, form, box, style, url, points } = shape;
  if (url !== undefined) return { body: imageElement(key, box, url), polygons: [] };
  const isRound = style.cornerRadius === undefined ? form !== "note" && form !== "zone" : style.cornerRadius > 0;
  const painted = {
    ...element(key, form === "person" ? "ellipse" : "rectangle", box, style),
    backgroundColor: toPaint(fillOf(shape)),
    strokeStyle: form === "external" || form === "zone" ? "dashed" : "solid",
    roundness: isRound ? { type: 3, ...definedFields({ value: style.cornerRadius }) } : null,
    ...toNative(styleTable, style),
    ...definedFields({ strokeWidth: style.strokeWidth }),
  };
  const lineAlong = (path: readonly Position[]) => ({ ...painted, type: "line", roundness: null, ...pathOf(path) });
  if (points !== undefined) return { body: lineAlong(points), polygons: [] };
  const { shape: outline = "rectangle" } = style;
  if (outline === "rectangle" || outline === "ellipse" || outline === "diamond") return { body: painted, polygons: [] };
  // Arrows and text can't be bound to a line, so an invisible rectangle stands for the shape.
  const contours = outlinePolygons(outline, box, style.cornerRadius);
  const polygons = contours.map((polygon) => lineAlong([...polygon, ...polygon.slice(0, 1)]));
  return { body: { ...painted, strokeColor: "transparent", backgroundColor: "transparent" }, polygons };
}

/** Excalidraw puts bound text at its own position, and grows a shape around it. */
function canBindText({ form, text, style, box, badge }: ExportShape): boolean {
  if (text === undefined) return !(form === "zone" && badge !== undefined);
  return form !== "image" && (style.textOffset ?? text.angle) === undefined && containsBox(box, text.area);
}

function buildShapeElements(shape: ExportShape, arrows: readonly object[]): readonly Box[] {
  const { key, form, box, style, badge } = shape;
  const texts = shape.text ? buildExactTexts(shape) : buildTexts(shape, box, form);
  const [text] = texts;
  const { body, polygons } = buildBody(shape);
  const isBare =
    form === "text" &&
    !shape.text?.angle &&
    text !== undefined &&
    texts.length === 1 &&
    body.backgroundColor === "transparent";
  const bareBox = shape.text || !text ? {} : { ...box, width: Math.max(box.width, text.width) };
  const main = isBare ? { ...text, ...bareBox, id: key, containerId: null, autoResize: false } : body;
  const isBound = !isBare && texts.length === 1 && canBindText(shape);
  const captionData = { plimsoll: { ...pieceRecord, labelOf: key } };
  const toCaption = (each: Box) => ({ ...each, containerId: null, autoResize: false, customData: captionData });
  const labels = isBare ? [] : isBound ? texts : texts.map(toCaption);
  const toPiece = (piece: Box, id: string) => ({ ...piece, id, customData: { plimsoll: pieceRecord } });
  const link = parseWebLink(style.link);
  const plimsoll = recordOf(shape, shape.points ? box : main, { ...readStyle(main, text), ...definedFields({ link }) });
  const boundElements = [...(isBound ? texts : []).map(({ id, type }) => ({ id, type })), ...arrows];
  const elements = [
    ...polygons.map((polygon, index) => toPiece(polygon, `${key}-outline${index}`)),
    { ...main, ...definedFields({ link }), boundElements, customData: { plimsoll } },
    ...labels,
    ...(badge ? [toPiece(imageElement(`${key}-icon`, badge.box, badge.url), `${key}-icon`)] : []),
  ];
  const isGrouped = elements.length > (isBound ? 2 : 1);
  return isGrouped ? elements.map((each) => ({ ...each, groupIds: [`${key}-group`] })) : elements;
}

function buildArrowElements(arrow: ExportArrow, bounds: Box, boxes: BoxesById): readonly Box[] {
  const { key, style, record, source, target, strokeStyle, points } = arrow;
  const [start = zeroPoint] = points;
  // Excalidraw unbinds an elbow arrow that has no `fixedPoint`.
  const bindingOf = (elementId: string, point: Position): JsonRecord | null => {
    const box = boxes.get(elementId);
    return box === undefined ? null : { elementId, focus: 0, gap: 1, fixedPoint: anchorOf(point, box) };
  };
  const texts = buildTexts(arrow, bounds, "arrow");
  const arrowElement = {
    ...element(key, "arrow", bounds, style),
    ...pathOf(points),
    elbowed: false,
    fixedSegments: null,
    strokeWidth: strokeStyle === "double" ? 2 : 1,
    startBinding: bindingOf(source, start),
    endBinding: bindingOf(target, points.at(-1) ?? start),
    startArrowhead: null,
    ...toNative(styleTable, style),
    ...(style.exactStroke && toStrokeFields(style.exactStroke)),
    boundElements: texts.map(({ id, type }) => ({ id, type })),
  };
  const plimsoll = { ...record, exportedStyle: { ...readStyle(arrowElement, texts[0]), ...sidesOf(arrow, boxes) } };
  const withRecord = { ...arrowElement, customData: { plimsoll } };
  return [withRecord, ...texts];
}
