import type { Size } from "#src/core/design/geometry/box.ts";
import { textSizes } from "#src/core/design/geometry/layout-text.ts";
import type { ExactBoxStyle, LineStyle, Shape, Style, StyleKey } from "#src/core/design/style/style.ts";
import { minBy, sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { JsonRecord } from "../../import/json-source.ts";

/** How an element of another tool looks, in Plimsoll's terms. */
export interface DrawnStyle extends Style, LineStyle, ExactBoxStyle {
  readonly shape?: Shape;
  readonly size?: Size;
  readonly link?: string;
}

/** Gives a tool's own properties for each value of a style. If two values match equally well, the first one is read. */
export type StyleTable = {
  readonly [Key in StyleKey | "shape"]?: Partial<Record<NonNullable<DrawnStyle[Key]>, JsonRecord>>;
};

export const fontSizes: NonNullable<StyleTable["textSize"]> = {
  small: { fontSize: textSizes.small },
  medium: { fontSize: textSizes.medium },
  large: { fontSize: textSizes.large },
};

export function toNative(table: StyleTable, style: DrawnStyle): JsonRecord {
  const properties = Object.entries<JsonRecord>(table).map(([key, values]) => values[Reflect.get(style, key)]);
  return Object.assign({}, ...properties);
}

/** Returns the values whose properties are nearest to an element's. */
export function fromNative(table: StyleTable, native: JsonRecord): DrawnStyle {
  const distanceTo = ([, properties]: [string, JsonRecord]): number =>
    sumBy(Object.entries(properties), ([name, wanted]) => {
      const found = native[name];
      if (typeof wanted === "number" && typeof found === "number") return Math.abs(wanted - found);
      return Number(wanted !== found);
    });
  const rows = Object.entries<Record<string, JsonRecord>>(table);
  return Object.fromEntries(rows.map(([key, values]) => [key, minBy(Object.entries(values), distanceTo)?.[0]]));
}

/** Returns a size that a design can store. */
export const toFontSize = (size: number): number => Math.round(10 * clamp(size, 1, 1000)) / 10;

/** Plimsoll's defaults, and values that don't suit a drawing after it gets a new layout and call directions. */
const unstyledValues: readonly unknown[] = ["small", "left", "solid", "thin", "end", "none", "elbow", "straight"];

/** Returns the styles that the author of another tool's drawing chose. */
export function chosenStyle(style: DrawnStyle, toolDefaults: readonly unknown[] = []): Style {
  const { color, textSize, align, line, dash, weight, heads } = style;
  const ignored = [undefined, ...unstyledValues, ...toolDefaults];
  const entries = Object.entries({ color, textSize, align, line, dash, weight, heads });
  return Object.fromEntries(entries.filter(([, value]) => !ignored.includes(value)));
}
