import { palettes } from "#src/core/appearance/palette.ts";
import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { escapeXml, num } from "../../svg/svg-text.ts";
import { anchorOf, buildExportCanvas, type ExportShape } from "../export-canvas.ts";
import type { ExportInput } from "../formats.ts";

const styles: Readonly<Record<ExportShape["form"], string>> = {
  person: "ellipse;",
  external: "ellipse;dashed=1;",
  service: "rounded=1;",
  data: "shape=cylinder3;boundedLbl=1;size=10;",
  cache: "shape=hexagon;perimeter=hexagonPerimeter2;fixedSize=1;size=16;",
  messaging: "shape=process;",
  zone: "container=1;collapsible=0;verticalAlign=top;align=left;spacingLeft=10;",
  note: "shape=note;size=12;verticalAlign=top;align=left;spacing=8;",
};

const edgeTypes = {
  solid: { style: "", description: "Sync call" },
  dashed: { style: "dashed=1;", description: "Async call" },
  double: { style: "shape=link;", description: "Replication" },
  dotted: { style: "dashed=1;dashPattern=1 3;", description: "Connection without traffic" },
} as const;

/** `html=0` stops draw.io from interpreting names as markup. */
const commonStyle = `html=0;whiteSpace=wrap;strokeColor=${palettes.light.edge};fontColor=${palettes.light.ink};`;

const escapeAttribute = (text: string): string =>
  escapeXml(text).replace(/[\n\r\t]/g, (char) => `&#${char.charCodeAt(0)};`);

/** Without a tooltip, draw.io shows the record's JSON on hover. It reads a tooltip as HTML, so that's escaped twice. */
const object = (id: string, label: string, tooltip: string, record: object, cell: string): string =>
  `<object id="${id}" label="${escapeAttribute(label)}" tooltip="${escapeAttribute(escapeXml(tooltip))}" plimsoll="${escapeAttribute(JSON.stringify(record))}">${cell}</object>`;

/**
 * Writes an uncompressed draw.io file. Routes are explicit, because draw.io would otherwise route connections through
 * components.
 */
export function writeDrawio(input: ExportInput): string {
  const { shapes, arrows, rest } = buildExportCanvas(input);
  const boxes = new Map(shapes.map(({ key, box }) => [key, box]));
  return [
    `<mxfile host="Plimsoll"><diagram id="design" name="${escapeAttribute(input.design.name)}"><mxGraphModel page="0"><root>`,
    object("0", "", "", rest, "<mxCell/>"),
    '<mxCell id="1" parent="0"/>',
    ...shapes.map(({ key, label, description, form, parent = "1", box, fill, record }) => {
      const origin = boxes.get(parent) ?? { x: 0, y: 0 };
      const geometry = `<mxGeometry x="${box.x - origin.x}" y="${box.y - origin.y}" width="${box.width}" height="${box.height}" as="geometry"/>`;
      return object(
        key,
        label,
        description,
        record,
        `<mxCell style="${styles[form]}${commonStyle}fillColor=${fill};" vertex="1" parent="${parent}">${geometry}</mxCell>`,
      );
    }),
    ...arrows.map(({ key, label, record, source, target, strokeStyle, points }) => {
      const ends =
        anchorStyle("exit", points[0], boxes.get(source)) + anchorStyle("entry", points.at(-1), boxes.get(target));
      const waypoints = points.slice(1, -1).map(({ x, y }) => `<mxPoint x="${num(x)}" y="${num(y)}"/>`);
      const geometry = `<mxGeometry relative="1" as="geometry"><Array as="points">${waypoints.join("")}</Array></mxGeometry>`;
      const style = `edgeStyle=orthogonalEdgeStyle;rounded=1;${edgeTypes[strokeStyle].style}${ends}${commonStyle}`;
      return object(
        key,
        label,
        edgeTypes[strokeStyle].description,
        record,
        `<mxCell style="${style}" edge="1" parent="1" source="${source}" target="${target}">${geometry}</mxCell>`,
      );
    }),
    "</root></mxGraphModel></diagram></mxfile>\n",
  ].join("\n");
}

function anchorStyle(end: "exit" | "entry", point: Position | undefined, box: Box | undefined): string {
  if (point === undefined || box === undefined) return "";
  const [x, y] = anchorOf(point, box);
  return `${end}X=${x};${end}Y=${y};${end}Perimeter=0;`;
}
