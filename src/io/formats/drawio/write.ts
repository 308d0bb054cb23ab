import { palettes, swatchOf } from "#src/analysis/appearance/palette.ts";
import type { Design, Position } from "#src/core/design/document.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import { type Box, type BoxesById, zeroPoint } from "#src/core/design/geometry/box.ts";
import type { Side } from "#src/core/design/style/style.ts";
import { parseNote } from "#src/core/design/text/markdown.ts";
import { linkedViewId, parseWebLink } from "#src/core/design/text/parse-link.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { allDiagrams } from "../../all-diagrams.ts";
import { catchReadError } from "../../import/read-error.ts";
import { escapeXml, num } from "../../svg/svg-text.ts";
import { diagramName } from "../../svg/view-labels.ts";
import { recordOf } from "../apply-style-edits.ts";
import { type DrawnStyle, toNative } from "../drawing/drawn-style.ts";
import { anchorOf, buildExportCanvas, type ExportArrow, sidesOf } from "../export-canvas.ts";
import { describeExportLosses, hasFormatting } from "../export-losses.ts";
import { type ExportShape, fillOf, inkOf, splitText } from "../export-shapes.ts";
import { pieceRecord } from "../exported-piece.ts";
import type { ExportInput } from "../formats.ts";
import { withEmbeddedDesign } from "../with-embedded-design.ts";
import { layoutAttribute, layoutChecksum } from "./layout-checksum.ts";
import { toNoteHtml, toRunsHtml } from "./note-html.ts";
import { parsePages } from "./parse-pages.ts";
import { baseSpacing } from "./place-label.ts";
import { toStrokeStyle } from "./read-stroke.ts";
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
  image: "shape=image;imageAspect=0;",
  stroke: "shape=mxgraph.basic.polygon;polyline=1;pointerEvents=0;",
};

const lineDescriptions = {
  solid: "Sync call",
  dashed: "Async call",
  double: "Replication",
  dotted: "Connection without traffic",
} as const;

/** The only angle that draw.io can give a label without turning its shape. */
const verticalAngle = -90;

const outsideLabels: Readonly<Record<Side, object>> = {
  top: { verticalLabelPosition: "top", verticalAlign: "bottom" },
  right: { labelPosition: "right", align: "left" },
  bottom: { verticalLabelPosition: "bottom", verticalAlign: "top" },
  left: { labelPosition: "left", align: "right" },
};

/** `html=0` stops draw.io from interpreting names as markup. */
function formatStyle(style: DrawnStyle, overrides: object = {}): string {
  const { strokeColor = inkOf(style, palettes.light.edge), textColor: fontColor = inkOf(style) } = style;
  const exact = definedFields({ strokeColor, fontColor, fontSize: style.fontSize, strokeWidth: style.strokeWidth });
  const whiteSpace = style.noWrap ? "nowrap" : "wrap";
  const properties = { ...toNative(styleTable, style), html: 0, whiteSpace, ...exact, ...overrides };
  return Object.entries(properties)
    .map(([name, value]) => `${name}=${value};`)
    .join("");
}

const escapeAttribute = (text: string): string =>
  escapeXml(text).replace(/[\n\r\t]/g, (char) => `&#${char.charCodeAt(0)};`);

/** Without a tooltip, draw.io shows the record's JSON on hover. It reads a tooltip as HTML, so that's escaped twice. */
function object(
  id: string,
  label: string,
  tooltip: string,
  data: string | undefined,
  cell: string,
  link?: string,
): string {
  const values = definedFields({ id, label, tooltip: escapeXml(tooltip), link, plimsoll: data });
  const attributes = Object.entries(values).map(([name, value]) => `${name}="${escapeAttribute(value)}"`);
  return `<object ${attributes.join(" ")}>${cell}</object>`;
}

const pageId = (index: number): string => `design${index || ""}`;

/** Returns a link as draw.io stores it, or undefined if it leads to a view that isn't one of the pages. */
function toPageLink(link: string | undefined, pages: readonly Design[]): string | undefined {
  const viewId = linkedViewId(link);
  if (viewId === undefined) return link;
  const index = pages.findIndex(({ shown }) => (shown?.view.id ?? null) === viewId);
  return index < 0 ? undefined : `data:page/id,${pageId(index)}`;
}

export function describeDrawioLosses({ design, diagrams = allDiagrams(design) }: ExportInput): string[] {
  return describeExportLosses(diagrams[0] ?? design, [
    {
      noun: "rotated label",
      outcome: "exported level",
      applies: ({ item }) =>
        "textAngle" in item && item.textAngle !== 0 && (item.textAngle !== verticalAngle || !("size" in item)),
    },
    {
      noun: "link",
      outcome: "left out, because the file has no page for the view",
      applies: ({ item }) => "link" in item && toPageLink(item.link, diagrams) === undefined,
    },
  ]);
}

/**
 * Writes an uncompressed draw.io file. Routes are explicit, because draw.io would otherwise route connections through
 * components.
 */
export function writeDrawio(requested: ExportInput): string {
  const input = withEmbeddedDesign(requested);
  const diagrams = input.diagrams ?? allDiagrams(input.design);
  const pages = diagrams.map((design, index) => writePage({ ...input, design }, index, diagrams));
  return `<mxfile host="Plimsoll">${pages.join("\n")}</mxfile>\n`;
}

interface Page {
  readonly boxes: BoxesById;
  /** The diagrams of all pages. */
  readonly pages: readonly Design[];
  /** Returns an element's record as JSON, unless the file doesn't embed the design. */
  readonly dataOf: (record: object) => string | undefined;
}

/** The first page's root has the data to import. A view's shapes are only a part of the design, so it has all of it. */
function writePage(input: ExportInput, index: number, pages: readonly Design[]): string {
  const { shown, views, name } = input.design;
  const { shapes, boxes, arrows, rest } = buildExportCanvas(input);
  const title = views.size > 0 ? diagramName(input.design) : name;
  const page: Page = { boxes, pages, dataOf: (record) => (input.embedDesign ? JSON.stringify(record) : undefined) };
  const rootData = index === 0 ? page.dataOf(shown ? { design: designToValue(shown.main) } : rest) : undefined;
  const xml = [
    `<diagram id="${pageId(index)}" name="${escapeAttribute(title)}"><mxGraphModel page="0"><root>`,
    input.embedDesign ? object("0", "", "", rootData, "<mxCell/>") : '<mxCell id="0"/>',
    '<mxCell id="1" parent="0"/>',
    ...shapes.flatMap((shape) => [writeShape(shape, page), ...writeBadge(shape, page)]),
    ...arrows.map((arrow) => writeArrow(arrow, page)),
    "</root></mxGraphModel></diagram>",
  ].join("\n");
  return input.embedDesign && shown ? withLayoutChecksum(xml) : xml;
}

/** A page that's too large to parse can't be imported either, so it needs no checksum. */
function withLayoutChecksum(xml: string): string {
  const [page] = valueOrNull(catchReadError(() => parsePages(`<mxfile>${xml}</mxfile>`))) ?? [];
  return page ? xml.replace('<object id="0"', `$& ${layoutAttribute}="${layoutChecksum(page)}"`) : xml;
}

function writeVertex(style: string, parent: string, { x, y, width, height }: Box, origin: Position): string {
  const geometry = `<mxGeometry x="${x - origin.x}" y="${y - origin.y}" width="${width}" height="${height}" as="geometry"/>`;
  return `<mxCell style="${style}" vertex="1" parent="${parent}">${geometry}</mxCell>`;
}

/** A semicolon would end the value in a style. */
const toImageValue = (url: string): string => url.replace(";base64", "");

function writeBadge({ key, badge, box }: ExportShape, { dataOf }: Page): string[] {
  if (badge === undefined) return [];
  const style = `${styles.image}connectable=0;movable=0;resizable=0;image=${toImageValue(badge.url)};`;
  return [object(`${key}-icon`, "", "Icon", dataOf(pieceRecord), writeVertex(style, key, badge.box, box))];
}

function writeShape(shape: ExportShape, { boxes, pages, dataOf }: Page): string {
  const { key, description, form, parent = "1" } = shape;
  // draw.io doesn't draw a shape without an area, such as a level stroke.
  const box = { ...shape.box, width: shape.box.width || 1, height: shape.box.height || 1 };
  const { link, shape: outline, cornerRadius, bold = shape.style.textSize === "large" } = shape.style;
  const html = htmlLabelOf(shape);
  const style =
    // An outline replaces the shape of a component's category.
    (outline && form !== "zone" ? "" : styles[form]) +
    (outline ? outlines[outline].style : "") +
    formatStyle(shape.style, {
      html: Number(html !== undefined),
      fillColor: fillOf(shape),
      ...(bold && { fontStyle: 1 }),
      ...(cornerRadius && (outline ?? "rectangle") === "rectangle" && roundedBy(cornerRadius)),
      ...(cornerRadius && outline === "cylinder" && { size: cornerRadius }),
      ...placeText(shape),
      ...artworkOf(shape),
    });
  const read = { ...readStyle(parseStyle(style)), ...definedFields({ link: parseWebLink(link) }) };
  const cell = writeVertex(style, parent, box, boxes.get(parent) ?? zeroPoint);
  const data = dataOf(recordOf(shape, box, read));
  return object(key, html ?? shape.label, description, data, cell, toPageLink(link, pages));
}

const roundedBy = (radius: number): object => ({ rounded: 1, absoluteArcSize: 1, arcSize: 2 * radius });

/** Returns undefined if plain text can show the label. */
function htmlLabelOf(shape: ExportShape): string | undefined {
  const { form, label, text } = shape;
  if (text === undefined) return form === "note" || form === "text" ? toNoteHtml(parseNote(label)) : undefined;
  if (text.drawn && hasFormatting(text.drawn.layout)) return toRunsHtml(text.drawn);
  const blocks = splitText(shape);
  const { fontSize, bold = false } = shape.style;
  if (blocks.every(({ size, isBold }) => size === fontSize && isBold === bold)) return undefined;
  const divs = blocks.map(({ source, size, isBold }) => {
    const font = `font-size:${size}px;font-weight:${isBold ? "bold" : "normal"}`;
    return `<div style="${font}">${escapeXml(source).replaceAll("\n", "<br>")}</div>`;
  });
  return divs.join("");
}

/** Returns the properties that put a label where the canvas has it. */
function placeText({ form, text, style }: ExportShape): object {
  const { nameSide = "none", align, verticalAlign, textOffset } = style;
  // Text fits its box exactly, so a wider font needs extra space.
  if (text === undefined && form === "text") return { spacingRight: align === "left" ? -40 : 0 };
  if (text === undefined) return definedFields({ verticalAlign, spacingLeft: textOffset?.x });
  const { x, y } = textOffset ?? zeroPoint;
  const placed = { verticalAlign: verticalAlign ?? "middle", ...(nameSide !== "none" && outsideLabels[nameSide]) };
  const base = baseSpacing[placed.verticalAlign];
  const spacing = { spacing: 2, spacingLeft: x, spacingRight: -x, spacingTop: y - base, spacingBottom: -y - base };
  return { ...placed, ...spacing, ...(text.angle === verticalAngle && { horizontal: 0 }) };
}

function artworkOf({ url, points, box, style: { color } }: ExportShape): object {
  if (points !== undefined) return { polyCoords: JSON.stringify(points.map((point) => anchorOf(point, box))) };
  if (url === undefined) return {};
  const swatch = color && swatchOf(color, palettes.light);
  return { ...(swatch && { imageBorder: swatch.ink, labelBackgroundColor: swatch.fill }), image: toImageValue(url) };
}

function writeArrow(arrow: ExportArrow, { boxes, dataOf }: Page): string {
  const { key, label, record, source, target, strokeStyle, points } = arrow;
  const [first, last] = [points[0], points.at(-1)];
  const anchors = anchorStyle("exit", first, boxes.get(source)) + anchorStyle("entry", last, boxes.get(target));
  const exact = arrow.style.exactStroke && toStrokeStyle(arrow.style.exactStroke);
  const style = `rounded=${Number(arrow.style.line === "elbow")};labelBackgroundColor=${arrow.style.fillColor ?? "#ffffff"};${strokeStyle === "double" ? "shape=link;" : ""}${anchors}${formatStyle({ ...arrow.style, noWrap: arrow.style.fontSize !== undefined }, exact)}`;
  const waypoints = points.slice(1, -1).map(({ x, y }) => `<mxPoint x="${num(x)}" y="${num(y)}"/>`);
  const ends = Object.entries({ sourcePoint: first, targetPoint: last }).map(
    ([name, point]) => point && `<mxPoint x="${point.x}" y="${point.y}" as="${name}"/>`,
  );
  // A label's position runs from -1 to 1.
  const labelX = 2 * (arrow.style.labelAt ?? 0.5) - 1;
  const { labelOffset } = arrow;
  const offset = labelOffset ? `<mxPoint x="${labelOffset.x}" y="${labelOffset.y}" as="offset"/>` : "";
  const geometry = `<mxGeometry x="${labelX}" relative="1" as="geometry">${ends.join("")}${offset}<Array as="points">${waypoints.join("")}</Array></mxGeometry>`;
  return object(
    key,
    label,
    strokeStyle === undefined ? "Arrow" : lineDescriptions[strokeStyle],
    dataOf({
      ...record,
      exportedStyle: { ...readStyle(parseStyle(style), true), ...sidesOf(arrow, boxes), labelAt: (labelX + 1) / 2 },
    }),
    `<mxCell style="${style}" edge="1" parent="1"${source && ` source="${source}"`}${target && ` target="${target}"`}>${geometry}</mxCell>`,
  );
}

function anchorStyle(end: "exit" | "entry", point: Position | undefined, box: Box | undefined): string {
  if (point === undefined || box === undefined) return "";
  const [x, y] = anchorOf(point, box);
  return `${end}X=${x};${end}Y=${y};${end}Perimeter=0;`;
}
