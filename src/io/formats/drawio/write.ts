import { palettes } from "#src/analysis/appearance/palette.ts";
import type { Position } from "#src/core/design/document.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { type BoxesById, zeroPoint } from "#src/core/design/geometry/box.ts";
import { parseNote } from "#src/core/design/text/markdown.ts";
import { allDiagrams } from "../../all-diagrams.ts";
import { outgoingDesign } from "../../outgoing-design.ts";
import { escapeXml, num } from "../../svg/svg-text.ts";
import { diagramName } from "../../svg/view-labels.ts";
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
import { toNoteHtml } from "./note-html.ts";
import { outlines, parseStyle, readStyle, styleTable } from "./style-table.ts";

const styles: Readonly<Record<ExportShape["form"], string>> = {
  person: "ellipse;",
  external: "ellipse;dashed=1;",
  service: "rounded=1;",
  data: "shape=cylinder3;boundedLbl=1;size=10;",
  cache: "shape=hexagon;perimeter=hexagonPerimeter2;fixedSize=1;size=16;",
  messaging: "shape=process;",
  zone: "container=1;collapsible=0;verticalAlign=top;spacingLeft=10;",
  shape: "",
  note: "shape=note;size=12;verticalAlign=top;spacing=8;",
  text: "text;verticalAlign=top;spacing=0;",
  frame: "verticalAlign=top;spacingLeft=8;",
};

const lineDescriptions = {
  solid: "Sync call",
  dashed: "Async call",
  double: "Replication",
  dotted: "Connection without traffic",
} as const;

/** `html=0` stops draw.io from interpreting names as markup. */
function formatStyle(style: DrawnStyle, overrides: object = {}): string {
  const colors = { strokeColor: inkOf(style, palettes.light.edge), fontColor: inkOf(style) };
  const properties = { ...toNative(styleTable, style), html: 0, whiteSpace: "wrap", ...colors, ...overrides };
  return Object.entries(properties)
    .map(([name, value]) => `${name}=${value};`)
    .join("");
}

const escapeAttribute = (text: string): string =>
  escapeXml(text).replace(/[\n\r\t]/g, (char) => `&#${char.charCodeAt(0)};`);

/** Without a tooltip, draw.io shows the record's JSON on hover. It reads a tooltip as HTML, so that's escaped twice. */
const object = (id: string, label: string, tooltip: string, record: object, cell: string): string =>
  `<object id="${id}" label="${escapeAttribute(label)}" tooltip="${escapeAttribute(escapeXml(tooltip))}" plimsoll="${escapeAttribute(JSON.stringify(record))}">${cell}</object>`;

/**
 * Writes an uncompressed draw.io file. Routes are explicit, because draw.io would otherwise route connections through
 * components.
 */
export function writeDrawio({ design, report, isSketch, diagrams = allDiagrams(design) }: ExportInput): string {
  const pages = diagrams.map((diagram, index) => writePage({ design: diagram, report, isSketch }, index));
  return `<mxfile host="Plimsoll">${pages.join("\n")}</mxfile>\n`;
}

/** The first page's root has the data to import. A view's shapes are only a part of the design, so it has all of it. */
function writePage(input: ExportInput, index: number): string {
  const { shown, views, name } = input.design;
  const { shapes, boxes, arrows, rest } = buildExportCanvas(input);
  const title = views.size > 0 ? diagramName(input.design) : name;
  const source = shown ? { design: designToValue(outgoingDesign(shown.main)) } : rest;
  return [
    `<diagram id="design${index || ""}" name="${escapeAttribute(title)}"><mxGraphModel page="0"><root>`,
    index === 0 ? object("0", "", "", source, "<mxCell/>") : '<mxCell id="0"/>',
    '<mxCell id="1" parent="0"/>',
    ...shapes.map((shape) => writeShape(shape, boxes)),
    ...arrows.map((arrow) => writeArrow(arrow, boxes)),
    "</root></mxGraphModel></diagram>",
  ].join("\n");
}

function writeShape(shape: ExportShape, boxes: BoxesById): string {
  const { key, label, description, form, parent = "1", box, record } = shape;
  const { width, height } = box;
  const origin = boxes.get(parent) ?? zeroPoint;
  const geometry = `<mxGeometry x="${box.x - origin.x}" y="${box.y - origin.y}" width="${width}" height="${height}" as="geometry"/>`;
  const isMarkdown = form === "note" || form === "text";
  const style =
    styles[form] +
    (shape.style.shape ? outlines[shape.style.shape].style : "") +
    formatStyle(shape.style, {
      html: Number(isMarkdown),
      fillColor: fillOf(shape) ?? "none",
      // Text fits its box exactly, so a wider font needs extra space.
      ...(form === "text" && { strokeColor: "none", spacingRight: shape.style.align === "left" ? -40 : 0 }),
      ...(shape.style.textSize === "large" && { fontStyle: 1 }),
    });
  return object(
    key,
    isMarkdown ? toNoteHtml(parseNote(label)) : label,
    description,
    { ...record, exportedStyle: { ...readStyle(parseStyle(style)), size: { width, height } } },
    `<mxCell style="${style}" vertex="1" parent="${parent}">${geometry}</mxCell>`,
  );
}

function writeArrow(arrow: ExportArrow, boxes: BoxesById): string {
  const { key, label, record, source, target, strokeStyle, points } = arrow;
  const [first, last] = [points[0], points.at(-1)];
  const anchors = anchorStyle("exit", first, boxes.get(source)) + anchorStyle("entry", last, boxes.get(target));
  const style = `rounded=1;labelBackgroundColor=#ffffff;${strokeStyle === "double" ? "shape=link;" : ""}${anchors}${formatStyle(arrow.style)}`;
  const waypoints = points.slice(1, -1).map(({ x, y }) => `<mxPoint x="${num(x)}" y="${num(y)}"/>`);
  const ends = Object.entries({ sourcePoint: first, targetPoint: last }).map(
    ([name, point]) => point && `<mxPoint x="${point.x}" y="${point.y}" as="${name}"/>`,
  );
  // A label's position runs from -1 to 1.
  const labelX = 2 * (arrow.style.labelAt ?? 0.5) - 1;
  const geometry = `<mxGeometry x="${labelX}" relative="1" as="geometry">${ends.join("")}<Array as="points">${waypoints.join("")}</Array></mxGeometry>`;
  return object(
    key,
    label,
    strokeStyle === undefined ? "Arrow" : lineDescriptions[strokeStyle],
    {
      ...record,
      exportedStyle: { ...readStyle(parseStyle(style), true), ...sidesOf(arrow, boxes), labelAt: (labelX + 1) / 2 },
    },
    `<mxCell style="${style}" edge="1" parent="1"${source && ` source="${source}"`}${target && ` target="${target}"`}>${geometry}</mxCell>`,
  );
}

function anchorStyle(end: "exit" | "entry", point: Position | undefined, box: Box | undefined): string {
  if (point === undefined || box === undefined) return "";
  const [x, y] = anchorOf(point, box);
  return `${end}X=${x};${end}Y=${y};${end}Perimeter=0;`;
}
