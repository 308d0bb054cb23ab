import { quarterTurnsOf } from "#src/core/design/geometry/turn-box.ts";
import type { Shape } from "#src/core/design/style/style.ts";
import { verticalAligns } from "#src/core/design/style/style.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { toCoordinate } from "../drawing/drawing.ts";
import { type DrawnStyle, fontSizes, fromNative, type StyleTable, toFontSize } from "../drawing/drawn-style.ts";
import { mixColors, toExactColor } from "../drawing/exact-color.ts";
import { shapeColor } from "../drawing/nearest-color.ts";
import { defaultFont, type Font } from "./html-to-text.ts";

export type CellStyle = ReadonlyMap<string, string>;

const dots = "1 3";
const elbows = "orthogonalEdgeStyle";

export const styleTable: StyleTable = {
  textSize: fontSizes,
  align: { center: { align: "center" }, left: { align: "left" }, right: { align: "right" } },
  line: { curved: { curved: "1" }, straight: { edgeStyle: "none" }, elbow: { edgeStyle: elbows } },
  dash: { solid: { dashed: "0" }, dotted: { dashed: "1", dashPattern: dots }, dashed: { dashed: "1" } },
  weight: { thin: { strokeWidth: 1 }, medium: { strokeWidth: 2 }, thick: { strokeWidth: 3.5 } },
  heads: {
    both: { startArrow: "classic", endArrow: "classic" },
    end: { endArrow: "classic" },
    none: { endArrow: "none" },
  },
};

/** For each outline, the style that's written, and the names of the shapes that are read as it. */
export const outlines: Readonly<Record<Shape, { readonly style: string; readonly names: RegExp }>> = {
  rectangle: {
    style: "shape=rectangle;perimeter=rectanglePerimeter;",
    names:
      /^(?:|text|label|edgeLabel|group|swimlane|table|ext|html)$|\brect|Rect|(?<![a-z])group|Group|\.(?:box|process|terminator)$/,
  },
  ellipse: { style: "shape=ellipse;perimeter=ellipsePerimeter;", names: /^ellipse$|\.(?:start_\d|on-page_reference)$/ },
  diamond: { style: "shape=rhombus;perimeter=rhombusPerimeter;", names: /^rhombus$|\.decision$/ },
  cylinder: { style: "shape=cylinder3;size=10;", names: /^(?:cylinder\d?|datastore)$|flowchart\.database$/ },
  cloud: { style: "shape=cloud;perimeter=ellipsePerimeter;", names: /^cloud$/ },
  hexagon: { style: "shape=hexagon;perimeter=hexagonPerimeter2;", names: /^hexagon$|\.preparation$/ },
  parallelogram: {
    style: "shape=parallelogram;perimeter=parallelogramPerimeter;",
    names: /^parallelogram$|flowchart\.data$/,
  },
  triangle: { style: "shape=triangle;direction=north;anchorPointDirection=0;", names: /^triangle$/ },
  document: { style: "shape=document;", names: /^document$|flowchart\.document2?$/ },
  person: { style: "shape=mxgraph.c4.person2;", names: /^mxgraph\.c4\.person2?$/ },
};

/** The defaults of draw.io's named styles, such as the "text" in "text;html=1". */
const baseStyles: ReadonlyMap<string, string> = new Map(
  Object.entries({
    text: "fillColor=none;strokeColor=none;align=left;verticalAlign=top",
    edgeLabel: "fillColor=none;strokeColor=none;align=left;verticalAlign=top;fontSize=11",
    group: "fillColor=none;strokeColor=none;verticalAlign=top",
    label: "fontStyle=1;align=left;spacingLeft=52;rounded=1",
    icon: "verticalLabelPosition=bottom;verticalAlign=top;rounded=1",
    image: "verticalLabelPosition=bottom;verticalAlign=top",
    swimlane: "fontStyle=1;startSize=23",
    line: "strokeWidth=4;verticalAlign=top;spacingTop=8",
  }),
);

/** The first entry without a value names a base style, such as "text" or "ellipse". Its key is the empty string. */
export function parseStyle(text: string): CellStyle {
  const entries = text.split(";", 200).filter((entry) => entry !== "");
  const base = entries.find((entry) => !entry.includes("="))?.trim();
  const style = new Map<string, string>(base === undefined ? [] : [["", base]]);
  for (const entry of [...(baseStyles.get(base ?? "")?.split(";") ?? []), ...entries]) {
    const index = entry.indexOf("=");
    if (index > 0) style.set(entry.slice(0, index).trim(), entry.slice(index + 1));
  }
  return style;
}

export const isArrowhead = (marker: string): boolean =>
  !/^(?:none|oval|circle|diamond|dash|cross|box|ER|$)/.test(marker);

/** In degrees, clockwise. It turns the box and the label. */
export const rotationOf = (style: CellStyle): number => toCoordinate(style.get("rotation"));

/** In degrees, clockwise from east. It turns the shape and its anchors inside an unchanged box. */
export function directionOf(style: CellStyle): number {
  return 90 * Math.max(0, ["east", "south", "west", "north"].indexOf(style.get("direction") ?? ""));
}

/** Returns how far a shape's outline is turned in all, from 0 to 3. */
export const turnsOf = (style: CellStyle): number => quarterTurnsOf(directionOf(style) + rotationOf(style));

/** Returns from 0 to 1. */
export function opacityOf(style: CellStyle, part: "fill" | "stroke" | "text"): number {
  const fractionOf = (name: string): number => clamp(toCoordinate(style.get(name) ?? 100) / 100, 0, 1);
  return fractionOf(`${part}Opacity`) * (part === "text" ? 1 : fractionOf("opacity"));
}

/** Returns undefined if a design has no such outline, or none that faces that way. */
export function outlineOf(style: CellStyle): Shape | undefined {
  const name = style.get("shape") ?? style.get("") ?? "";
  const outline = (Object.keys(outlines) as Shape[]).find((each) => outlines[each].names.test(name));
  const turns = turnsOf(style);
  if (outline === "triangle") return turns === 3 && style.get("flipV") !== "1" ? outline : undefined;
  return outline === "cylinder" && turns % 2 === 1 ? undefined : outline;
}

/** Returns the font of a label, before any HTML changes it. */
export function fontOf(style: CellStyle, isEdge: boolean): Font {
  // Its bits are bold, italic, underlined, and struck through.
  const fontStyle = toCoordinate(style.get("fontStyle"));
  const opacity = opacityOf(style, "text");
  return {
    ...defaultFont,
    size: toFontSize(toCoordinate(style.get("fontSize")) || (isEdge ? 11 : 12)),
    color: toExactColor(style.get("noLabel") === "1" ? "none" : style.get("fontColor"), opacity) ?? "#000000",
    isBold: fontStyle % 2 === 1,
    isItalic: (fontStyle & 2) !== 0,
    isUnderlined: (fontStyle & 4) !== 0,
    isStruck: (fontStyle & 8) !== 0,
    align: style.get("align") ?? "center",
    canWrap: style.get("whiteSpace") === "wrap",
    family: style.get("fontFamily") ?? "",
  };
}

export function readStyle(style: CellStyle, isEdge = false): DrawnStyle {
  const own = Object.fromEntries(style);
  const { shape = own[""], startArrow = "none", endArrow = "classic", edgeStyle = "none", dashPattern } = own;
  const { fillColor, strokeColor, fontColor, fontSize, strokeWidth = 1 } = own;
  const headCount = [startArrow, endArrow].filter(isArrowhead).length;
  const font = fontOf(style, isEdge);
  const isBlockArrow = isEdge && (shape === "flexArrow" || shape === "arrow");
  return {
    ...fromNative(styleTable, {
      ...own,
      fontSize: toCoordinate(fontSize),
      strokeWidth: isBlockArrow ? 10 : toCoordinate(strokeWidth),
      edgeStyle: edgeStyle === "none" ? "none" : elbows,
      dashPattern: dashPattern?.startsWith("1 ") && dots,
      startArrow: headCount > 1 && "classic",
      endArrow: headCount > 0 ? "classic" : "none",
    }),
    ...definedFields({
      color: shapeColor(fillColor, shape === "text" ? fontColor : strokeColor),
      fontSize: font.size,
      textColor: font.color,
      strokeColor: colorOf(style, isBlockArrow && strokeColor === "none" ? "fill" : "stroke"),
    }),
    ...(!isEdge && {
      shape: outlineOf(style) ?? "rectangle",
      bold: font.isBold,
      verticalAlign: verticalAligns.find((value) => value === own["verticalAlign"]) ?? "middle",
      fillColor: mixColors(colorOf(style, "fill"), toExactColor(own["gradientColor"]) ?? "none"),
      strokeWidth: clamp(toCoordinate(strokeWidth), 0, 100),
    }),
  };
}

function colorOf(style: CellStyle, part: "fill" | "stroke"): string {
  const color = toExactColor(style.get(`${part}Color`)) ?? (part === "fill" ? "#ffffff" : "#000000");
  return toExactColor(color, opacityOf(style, part)) ?? color;
}
