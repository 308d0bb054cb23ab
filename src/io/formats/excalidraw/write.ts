import type { Box } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { palettes } from "../../svg/palette.ts";
import { buildExportCanvas, type ExportShape } from "../export-canvas.ts";
import type { ExportInput } from "../formats.ts";

/** Each element lists all its groups, so without a limit, file size would be quadratic in the nesting depth. */
const maxGroupDepth = 32;

const lineHeight = 1.25;
/** Excalidraw's handwriting font is wider than the font used to measure text. */
const fontWidthFactor = 1.1;
/** Excalidraw's padding around text in a shape. */
const padding = 5;

/** Writes an Excalidraw scene. Labels and connections are bound to their shapes, so they follow when a shape moves. */
export function writeExcalidraw(input: ExportInput): string {
  const { shapes, arrows, rest } = buildExportCanvas(input);
  const parents = new Map(shapes.map(({ key, parent }) => [key, parent]));
  const groupsOf = (key: string | undefined, depth = maxGroupDepth): string[] =>
    key === undefined || depth === 0 ? [] : [`group-${key}`, ...groupsOf(parents.get(key), depth - 1)];
  const bound = new Map(shapes.map(({ key }): [string, object[]] => [key, []]));
  for (const { key, source, target } of arrows)
    for (const end of new Set([source, target])) bound.get(end)?.push({ id: key, type: "arrow" });
  // Excalidraw has no file-level custom data, so the rest of the design file is stored on the first client's shape.
  // Deleting that shape loses the data, but the design then has no traffic anyway.
  const fileDataShape = shapes.find(({ form }) => form === "person") ?? shapes[0];
  const elements = [
    ...shapes.flatMap((shape) => {
      const { key, name, form, parent, box, fill, record } = shape;
      const groupIds = groupsOf(form === "zone" ? key : parent);
      const texts = buildTextElements(key, name, box, form).map((text) => ({ ...text, groupIds }));
      const shapeElement = {
        ...element(key, form === "person" || form === "external" ? "ellipse" : "rectangle", box),
        backgroundColor: fill,
        roundness: form === "note" || form === "zone" ? null : { type: 3 },
        groupIds,
        boundElements: [...texts.map(({ id, type }) => ({ id, type })), ...(bound.get(key) ?? [])],
        customData: { plimsoll: record, ...(shape === fileDataShape && { plimsollFile: rest }) },
      };
      return [shapeElement, ...texts];
    }),
    ...arrows.flatMap(({ key, edge, source, target, mode, points }) => {
      const [start = { x: 0, y: 0 }] = points;
      const bounds = boundingBoxOf(points.map((point) => ({ ...point, width: 0, height: 0 })));
      const texts = buildTextElements(key, edge.name ?? "", bounds, "arrow");
      const shapeElement = {
        ...element(key, "arrow", { ...bounds, ...start }),
        points: points.map(({ x, y }) => [x - start.x, y - start.y]),
        strokeStyle: mode === "asynchronous" ? "dashed" : "solid",
        strokeWidth: mode === "replication" ? 2 : 1,
        startBinding: { elementId: source, focus: 0, gap: 1 },
        endBinding: { elementId: target, focus: 0, gap: 1 },
        startArrowhead: null,
        endArrowhead: "arrow",
        boundElements: texts.map(({ id, type }) => ({ id, type })),
        customData: { plimsoll: edge },
      };
      return [shapeElement, ...texts];
    }),
  ];
  return `${JSON.stringify({ type: "excalidraw", version: 2, source: "Plimsoll", elements, appState: { viewBackgroundColor: "#ffffff" }, files: {} }, null, 2)}\n`;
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
  const fontSize = form === "note" || form === "arrow" ? 12 : 16;
  const widthOf = (line: string) => textWidth(line, fontSize) * fontWidthFactor;
  const maxWidth = form === "arrow" ? 130 : box.width - 2 * padding;
  const lines = originalText.split("\n").flatMap((paragraph) => {
    const wrapped: string[] = [];
    for (const word of paragraph.split(" ")) {
      const fits = wrapped.length > 0 && widthOf(`${wrapped.at(-1)} ${word}`) <= maxWidth;
      wrapped.push(fits ? `${wrapped.pop()} ${word}` : word);
    }
    return wrapped;
  });
  const [width, height] = [Math.ceil(Math.max(...lines.map(widthOf))), lines.length * fontSize * lineHeight];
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
