import type { Size } from "#src/core/design/geometry/box.ts";
import type { Arrowhead, ExactStroke } from "#src/core/design/style/exact-stroke.ts";
import { definedFields, nonEmpty } from "#src/core/util/collections.ts";
import { toCoordinate } from "../drawing/drawing.ts";
import { toExactColor } from "../drawing/exact-color.ts";
import type { Cell } from "./parse-cells.ts";
import { type CellStyle, opacityOf } from "./style-table.ts";

type End = "start" | "end";

/** For each symbol, the marker that's written, and the markers that are read as it. */
const markers: Readonly<Record<Arrowhead["shape"], { readonly name: string; readonly names: RegExp }>> = {
  notched: { name: "classic", names: /^classic/ },
  triangle: { name: "block", names: /^(?:block|async|doubleBlock)/ },
  open: { name: "open", names: /^open/ },
  diamond: { name: "diamond", names: /^diamond/ },
  circle: { name: "oval", names: /^(?:oval|circle)/ },
  bar: { name: "ERone", names: /^(?:dash|baseDash|ERone|ERmandOne|ERzeroToOne)$/ },
  fork: { name: "ERmany", names: /^ER\w*[mM]any$/ },
};

const numberOf = (style: CellStyle, name: string, fallback: number): number =>
  Math.max(0, toCoordinate(style.get(name) ?? fallback));

/** A link is a double line, which shows no markers. */
export function markerOf(style: CellStyle, end: End): string {
  if (style.get("shape") === "link") return "none";
  return style.get(`${end}Arrow`) ?? (end === "end" ? "classic" : "none");
}

/** Returns how draw.io draws a line. */
export function readStroke(style: CellStyle): ExactStroke {
  const width = numberOf(style, "strokeWidth", 1);
  const radius = style.get("rounded") === "0" ? 0 : numberOf(style, "arcSize", 20) / 2;
  const band = readBand(style, width);
  const headAt = (end: End): Arrowhead | undefined =>
    band ? readBandHead(style, end, band.width) : readHead(style, end, width);
  return {
    width,
    ...(style.get("curved") !== "1" && { cornerRadius: radius }),
    ...definedFields({ dashes: readDashes(style, width), start: headAt("start"), end: headAt("end"), band }),
  };
}

function readDashes(style: CellStyle, width: number): readonly number[] | undefined {
  // An animated line is dashed, even in a still image.
  if (style.get("dashed") !== "1") return style.get("flowAnimation") === "1" ? [8, 8] : undefined;
  const unit = style.get("fixDash") === "1" ? 1 : width;
  const lengths = (style.get("dashPattern") ?? "3 3").trim().split(/\s+/, 8).map(toCoordinate);
  return nonEmpty(lengths.filter((length) => length > 0).map((length) => length * unit));
}

function readHead(style: CellStyle, end: End, strokeWidth: number): Arrowhead | undefined {
  const name = markerOf(style, end);
  const shape = (Object.keys(markers) as Arrowhead["shape"][]).find((each) => markers[each].names.test(name));
  if (shape === undefined) return undefined;
  const size = numberOf(style, `${end}Size`, 6) + (name === "oval" ? 0 : strokeWidth);
  const thinness = shape === "diamond" ? 0.6 : 2 / 3;
  return {
    shape,
    length: shape === "bar" ? size / 2 : size,
    width: name.endsWith("Thin") ? thinness * size : size,
    ...((style.get(`${end}Fill`) === "0" || name.startsWith("circle")) && { hollow: true }),
  };
}

function readBand(style: CellStyle, strokeWidth: number): ExactStroke["band"] {
  const shape = style.get("shape") ?? "";
  const extra = Math.max(0, strokeWidth - 1);
  if (shape === "link") return { width: numberOf(style, "width", 4) + extra };
  if (shape !== "flexArrow" && shape !== "arrow") return undefined;
  return { width: numberOf(style, "width", 10) + extra, ...fillOf(style, "none") };
}

function fillOf(style: CellStyle, fallback: string): { readonly fillColor?: string } {
  const fillColor = toExactColor(style.get("fillColor") ?? fallback, opacityOf(style, "fill")) ?? fallback;
  return fillColor === "none" ? {} : { fillColor };
}

function readBandHead(style: CellStyle, end: End, bandWidth: number): Arrowhead | undefined {
  if (markerOf(style, end) === "none") return undefined;
  const length = 3 * numberOf(style, `${end}Size`, 6) + numberOf(style, "strokeWidth", 1);
  return { shape: "triangle", length, width: bandWidth + numberOf(style, `${end}Width`, 20) };
}

/** @param size the arrow's size while it points east */
export function readBlockArrowStroke({ style, shape }: Cell, size: Size, hasTwoHeads: boolean): ExactStroke {
  const isStencil = shape.startsWith("mxgraph.");
  const length = isStencil ? numberOf(style, "dx", 40) : numberOf(style, "arrowSize", 0.2) * size.width;
  const thickness = isStencil ? Math.max(0, 1 - numberOf(style, "dy", 0.6)) : numberOf(style, "arrowWidth", 0.3);
  const head = { shape: "triangle", length: Math.min(length, size.width), width: size.height } as const;
  return {
    width: style.get("strokeColor") === "none" ? 0 : numberOf(style, "strokeWidth", 1),
    band: { width: thickness * size.height, ...fillOf(style, "#ffffff") },
    end: head,
    ...(hasTwoHeads && { start: head }),
  };
}

/** Returns the style properties that make draw.io draw a stroke. */
export function toStrokeStyle({ width, cornerRadius, dashes, start, end, band }: ExactStroke): object {
  const isLink = (start ?? end) === undefined;
  const headStyle = (name: End, head: Arrowhead | undefined): object => {
    if (head === undefined) return { [`${name}Arrow`]: "none" };
    return {
      [`${name}Arrow`]: markers[head.shape].name,
      [`${name}Fill`]: Number(!head.hollow),
      [`${name}Size`]: Math.max(0, band ? (head.length - width) / 3 : head.length - width),
      ...(band && { [`${name}Width`]: head.width - band.width }),
    };
  };
  return {
    strokeWidth: width,
    ...(cornerRadius !== undefined && { rounded: Number(cornerRadius > 0) }),
    ...(dashes && { dashed: 1, fixDash: 1, dashPattern: dashes.join(" ") }),
    ...(band && { shape: isLink ? "link" : "flexArrow", width: band.width, fillColor: band.fillColor ?? "none" }),
    ...headStyle("start", start),
    ...headStyle("end", end),
  };
}
