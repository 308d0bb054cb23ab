import { filterKeys } from "#src/core/util/collections.ts";
import type { ExactBoxStyle, StyleKey } from "./style.ts";

type ExactKey = keyof ExactBoxStyle;

export const exactLineKeys: readonly ExactKey[] = ["fontSize", "textColor", "strokeColor"];

export const exactIconKeys: readonly ExactKey[] = ["fontSize", "textColor", "bold"];

/** `zIndex` is a position, so it's not part of a style. */
export const exactBoxKeys: readonly ExactKey[] = [
  ...exactLineKeys,
  "verticalAlign",
  "bold",
  "descriptionSize",
  "noWrap",
  "textOffset",
  "textAngle",
  "drawnText",
  "fillColor",
  "strokeWidth",
  "cornerRadius",
];

/** The fields that outrank a style property. Choosing a value for the property removes them. */
export const overridingFields: Readonly<Partial<Record<StyleKey, readonly string[]>>> = {
  color: ["fillColor", "strokeColor", "textColor"],
  textSize: ["fontSize", "descriptionSize", "drawnText"],
  cardStyle: ["outline"],
};

export function exactStyleOf(item: ExactBoxStyle): ExactBoxStyle {
  return filterKeys({ ...item }, (key) => exactBoxKeys.some((exact) => exact === key));
}
