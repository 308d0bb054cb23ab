import type { ExactStroke } from "./exact-stroke.ts";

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

/** The shapes that the editor has tools for. */
export const basicShapes = ["rectangle", "ellipse", "diamond"] as const;

/** A triangle points up, a document has a wavy bottom, and a person is the C4 model's box with a head. */
export const shapes = [
  ...basicShapes,
  "cylinder",
  "cloud",
  "hexagon",
  "parallelogram",
  "triangle",
  "document",
  "person",
] as const;

export type Shape = (typeof shapes)[number];

export const sides = ["top", "right", "bottom", "left"] as const;

export type Side = (typeof sides)[number];

export const nameSides = [...sides, "none"] as const;

export type NameSide = (typeof nameSides)[number];

export const verticalAligns = ["top", "middle", "bottom"] as const;

export type VerticalAlign = (typeof verticalAligns)[number];

/**
 * Exact values from an imported drawing. They outrank the named size and color, and choosing one of those removes them.
 * A color is "#rrggbb" or "none", as in the light theme. The dark theme derives its own.
 */
export interface ExactStyle {
  /**
   * The size of the name or text in canvas units, at every zoom. Such text is literal, so don't escape Markdown in it.
   * It wraps between words, and overflows its box.
   */
  readonly fontSize?: number;
  readonly textColor?: string;
  /** The color of a line, a freehand stroke, or a border. */
  readonly strokeColor?: string;
}

/** The exact look of a shape, outline, text, note, or frame. Most text properties apply only with `fontSize`. */
export interface ExactBoxStyle extends ExactStyle {
  /** Default: middle in a shape, and top in a container, frame, note, or text. */
  readonly verticalAlign?: VerticalAlign;
  readonly bold?: boolean;
  /** Gives the description, or an annotation's text after its first line, its own size. That text is never bold. */
  readonly descriptionSize?: number;
  /** If true, lines end only at the text's own line breaks. */
  readonly noWrap?: boolean;
  /** Moves the text from its aligned position, in canvas units. Text has no padding beyond 2 units at each border. */
  readonly textOffset?: { readonly x: number; readonly y: number };
  /** Turns the text and its box around the center of the item, in degrees clockwise. */
  readonly textAngle?: number;
  readonly drawnText?: DrawnText;
  readonly fillColor?: string;
  /** The width of the border, in canvas units. */
  readonly strokeWidth?: number;
  /** The radius of a rectangle's corners, or the vertical radius of a cylinder's cap, in canvas units. */
  readonly cornerRadius?: number;
  /** The place in the drawing's back-to-front order. Nodes and annotations share one sequence. */
  readonly zIndex?: number;
}

/**
 * An imported text's lines and fonts. It applies until the text changes, or until its box gets too narrow. Lengths are
 * multiples of `fontSize`, from the top left corner of the text.
 */
export interface DrawnText {
  /** See `textChecksum`. */
  readonly checksum: number;
  readonly width: number;
  readonly height: number;
  readonly runs: readonly TextRun[];
  /** Rectangles behind the text, such as underlines, highlights, and the borders of a table. */
  readonly fills?: readonly TextFill[];
}

/** A piece of one line, in one font. */
export interface TextRun {
  /** How many characters it takes from the text, not counting white space. */
  readonly length: number;
  readonly x: number;
  /** The baseline. */
  readonly y: number;
  /** The letters are scaled to this width. At 0, they're hidden. */
  readonly width: number;
  readonly size?: number;
  readonly color?: string;
  readonly bold?: boolean;
  readonly italic?: boolean;
  readonly monospace?: boolean;
}

export interface TextFill {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly color?: string;
}

/** An imported name as its author wrote it, such as with line breaks. The diagram shows `text` until the name changes. */
export interface DrawnName {
  readonly name: string;
  readonly text: string;
}

/** The exact line of an imported drawing. It applies only while its ends are still that far apart. */
export interface Course {
  /** The x, y pairs from the tail to the head, relative to the center of the source. */
  readonly points: readonly number[];
  /** The offset from the center of the source to that of the target. */
  readonly span: { readonly x: number; readonly y: number };
  /** Moves the label from its point on the line. */
  readonly labelOffset?: { readonly x: number; readonly y: number };
  /** Puts the line in front of the shapes that it crosses, or behind them with its label. */
  readonly layer?: "front" | "back";
}

/** The fill is behind the label. Without one, the label only interrupts its line. */
export type ExactLabelStyle = Pick<ExactBoxStyle, keyof ExactStyle | "textAngle" | "drawnText" | "fillColor">;

/** How a connection or an arrow is drawn. */
export interface LineStyle extends Style<"line" | "dash" | "weight" | "heads" | "textSize">, ExactLabelStyle {
  /** The side that an end is pinned to. */
  readonly sourceSide?: Side;
  readonly targetSide?: Side;
  /** The label's position, from 0 at the source to 1 at the target. */
  readonly labelAt?: number;
  /** The distance of a curve's middle from the straight line, in canvas units. Positive is to the right of travel. */
  readonly bend?: number;
  readonly course?: Course;
  readonly exactStroke?: ExactStroke;
}

/** How a connection is drawn. */
export interface EdgeStyle extends LineStyle {
  readonly drawnName?: DrawnName;
  /** The line ends at the first of these groups that contains only that end. Other IDs are ignored. */
  readonly groupEnds?: readonly string[];
}
