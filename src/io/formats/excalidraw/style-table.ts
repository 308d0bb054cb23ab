import { definedFields } from "#src/core/util/collections.ts";
import { asList, asRecord, asString, type JsonRecord } from "../../import/json-source.ts";
import { toCoordinate } from "../drawing/drawing.ts";
import { type DrawnStyle, fontSizes, fromNative, type StyleTable, sideAt } from "../drawing/drawn-style.ts";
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

/** @param text the element's bound text, or the element itself */
export function readStyle(element: JsonRecord, text: JsonRecord = element): DrawnStyle {
  const { type, backgroundColor, strokeColor, roundness, startArrowhead, endArrowhead = type } = element;
  const headCount = [startArrowhead, endArrowhead].filter(isArrowhead).length;
  const sideOf = (binding: string) => sideAt(asList(asRecord(element[binding])["fixedPoint"]).map(toCoordinate));
  // Text and lines store the current background color, but don't show it.
  const isFilled = !/text|arrow|line/.test(asString(type));
  return {
    ...fromNative(styleTable, {
      ...element,
      fontSize: toCoordinate(text["fontSize"]),
      textAlign: text["textAlign"],
      roundness: roundness ? curve : null,
      startArrowhead: headCount > 1 && "arrow",
      endArrowhead: headCount > 0 ? "arrow" : null,
    }),
    ...definedFields({
      color: shapeColor(isFilled && backgroundColor, strokeColor),
      sourceSide: sideOf("startBinding"),
      targetSide: sideOf("endBinding"),
    }),
  };
}
