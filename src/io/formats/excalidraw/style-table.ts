import { verticalAligns } from "#src/core/design/style/style.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { asString, type JsonRecord } from "../../import/json-source.ts";
import { toCoordinate } from "../drawing/drawing.ts";
import { type DrawnStyle, fontSizes, fromNative, type StyleTable, toFontSize } from "../drawing/drawn-style.ts";
import { toExactColor } from "../drawing/exact-color.ts";
import { shapeColor } from "../drawing/nearest-color.ts";

const curve = { type: 2 };

export const styleTable: StyleTable = {
  textSize: fontSizes,
  align: { left: { textAlign: "left" }, center: { textAlign: "center" }, right: { textAlign: "right" } },
  line: { elbow: { elbowed: true }, straight: { roundness: null }, curved: { roundness: curve } },
  dash: { solid: { strokeStyle: "solid" }, dashed: { strokeStyle: "dashed" }, dotted: { strokeStyle: "dotted" } },
  weight: { thin: { strokeWidth: 1 }, medium: { strokeWidth: 2 }, thick: { strokeWidth: 4 } },
  heads: {
    both: { startArrowhead: "arrow", endArrowhead: "arrow" },
    end: { endArrowhead: "arrow" },
    none: { endArrowhead: null },
  },
  shape: { rectangle: { type: "rectangle" }, ellipse: { type: "ellipse" }, diamond: { type: "diamond" } },
};

/** The text size, weight, and line shape of a new element in Excalidraw. */
export const toolDefaults: readonly string[] = ["medium", "curved"];

export const isArrowhead = (value: unknown): boolean => /^(?:arrow|triangle)/.test(asString(value));

export const isHatched = ({ backgroundColor, fillStyle }: JsonRecord): boolean =>
  backgroundColor !== "transparent" && /hachure|cross-hatch|zigzag/.test(asString(fillStyle));

/** Returns from 0 to 1. Lines of hatching cover only a part of their area. */
export function fillOpacityOf(element: JsonRecord): number {
  return opacityOf(element) * (isHatched(element) ? 0.35 : 1);
}

const opacityOf = (element: JsonRecord): number => toCoordinate(element["opacity"] ?? 100) / 100;

const inkOf = (element: JsonRecord): string =>
  toExactColor(element["strokeColor"] ?? "#1e1e1e", opacityOf(element)) ?? "#1e1e1e";

export const fontSizeOf = (text: JsonRecord): number => toFontSize(toCoordinate(text["fontSize"]) || 20);

/** Returns the colors and the line of a shape or a closed stroke. */
export function readPaint(element: JsonRecord): DrawnStyle {
  return {
    strokeColor: inkOf(element),
    strokeWidth: clamp(toCoordinate(element["strokeWidth"] ?? 2), 0, 100),
    fillColor: toExactColor(element["backgroundColor"], fillOpacityOf(element)) ?? "none",
  };
}

/** @param text the element's bound text, or the element itself */
export function readStyle(element: JsonRecord, text: JsonRecord = element): DrawnStyle {
  const { type, backgroundColor, strokeColor, roundness, startArrowhead, endArrowhead = type } = element;
  const headCount = [startArrowhead, endArrowhead].filter(isArrowhead).length;
  // Text and lines store the current background color, but don't show it.
  const isFilled = !/text|arrow|line/.test(asString(type));
  const verticalAlign = verticalAligns.find((value) => value === text["verticalAlign"]);
  return {
    ...fromNative(styleTable, {
      ...element,
      fontSize: toCoordinate(text["fontSize"]),
      textAlign: text["textAlign"],
      roundness: roundness ? curve : null,
      startArrowhead: headCount > 1 && "arrow",
      endArrowhead: headCount > 0 ? "arrow" : null,
    }),
    fontSize: fontSizeOf(text),
    textColor: inkOf(text),
    ...(isFilled ? readPaint(element) : type !== "text" && { strokeColor: inkOf(element) }),
    ...definedFields({ color: shapeColor(isFilled && backgroundColor, strokeColor), verticalAlign }),
  };
}
