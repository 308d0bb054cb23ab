/** The values of each style property. A style changes only how an item looks, never a result. */
export const styleValues = {
  color: ["grey", "red", "orange", "yellow", "green", "teal", "blue", "violet"],
  textSize: ["small", "medium", "large"],
  align: ["left", "center", "right"],
  line: ["straight", "elbow", "curved"],
  dash: ["solid", "dashed", "dotted"],
  weight: ["thin", "medium", "thick"],
  heads: ["none", "end", "both"],
  cardStyle: ["card", "icon"],
} as const;

export type StyleKey = keyof typeof styleValues;

export type StyleValue<Key extends StyleKey> = (typeof styleValues)[Key][number];

/** An absent property has the default for the item's type. */
export type Style<Keys extends StyleKey = StyleKey> = { readonly [Key in Keys]?: StyleValue<Key> };

/** Returns the `cardStyle` field to spread into a design. Omits the default, so that equivalent designs compare equal. */
export function cardStyleField(cardStyle: StyleValue<"cardStyle"> | undefined): Style<"cardStyle"> {
  return cardStyle === "icon" ? { cardStyle } : {};
}

export type Color = StyleValue<"color">;

export const shapes = ["rectangle", "ellipse", "diamond"] as const;

export type Shape = (typeof shapes)[number];

export const sides = ["top", "right", "bottom", "left"] as const;

export type Side = (typeof sides)[number];

export const nameSides = [...sides, "none"] as const;

export type NameSide = (typeof nameSides)[number];

/** How a connection or an arrow is drawn. */
export interface LineStyle extends Style<"line" | "dash" | "weight" | "heads" | "textSize"> {
  /** The side that an end is pinned to. */
  readonly sourceSide?: Side;
  readonly targetSide?: Side;
  /** The label's position, from 0 at the source to 1 at the target. */
  readonly labelAt?: number;
  /** The distance of a curve's middle from the straight line, in canvas units. Positive is to the right of travel. */
  readonly bend?: number;
}

/** How a connection is drawn. */
export interface EdgeStyle extends LineStyle {
  /** The line ends at the first of these groups that contains only that end. Other IDs are ignored. */
  readonly groupEnds?: readonly string[];
}
