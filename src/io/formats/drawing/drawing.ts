import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { limits } from "#src/core/design/limits.ts";
import type { ExactStroke } from "#src/core/design/style/exact-stroke.ts";
import type { Color, Side } from "#src/core/design/style/style.ts";
import type { DrawnStyle } from "./drawn-style.ts";

interface DrawnElement {
  readonly key: string;
  /** The line of the file that defines the element. */
  readonly line: number;
  /** Plain text. An empty line separates paragraphs, such as a name and its description. */
  readonly label: string;
  /** The label as it's displayed, line for line, without the text of `parts`. Defaults to `label`. */
  readonly text?: string | undefined;
  /** The design data that Plimsoll exported with the element, if any. */
  readonly record?: unknown;
  /** Every style of an exported element, but only the chosen styles of any other. */
  readonly style?: DrawnStyle | undefined;
  /** Every style, including the tool's defaults. It draws a shape's text where the tool does, relative to `box`. */
  readonly appearance?: DrawnStyle | undefined;
}

export interface Shape extends DrawnElement {
  /** A `box` can be a component or a group. A `frame` is made to be a group, and a `junction` only joins lines. */
  readonly form: "box" | "frame" | "icon" | "text" | "note" | "junction";
  /** As the tool displays it, after any rotation. In absolute coordinates. */
  readonly box: Box;
  /** The area that the label's letters cover. */
  readonly labelBox?: Box | undefined;
  /** Set if `labelBox` is outside the shape. */
  readonly labelSide?: Side | undefined;
  /** The color behind the label. */
  readonly labelFill?: string | undefined;
  /** The size of the label's first line. */
  readonly fontSize: number;
  /** A valid value for an item's `link`. */
  readonly link?: string | undefined;
  /** Where a collapsed container is displayed. Its `box` and its members are then in free space beside the drawing. */
  readonly collapsedBox?: Box | undefined;
  /** The words for what the shape depicts, such as "Amazon SQS", or "database" for a cylinder. */
  readonly icon?: string | undefined;
  /** Plimsoll's icon for the same stencil. */
  readonly iconId?: string | undefined;
  /** An embedded image file, in base64. */
  readonly image?: string | undefined;
  /** The strokes of a polygon or of a hand-drawn icon. */
  readonly artwork?: readonly Stroke[] | undefined;
  /** Pieces that are only drawn, such as a table's title bar and rows. They're behind the shape's own text. */
  readonly parts?: readonly Shape[] | undefined;
  /** True for a box that has no outline, fill, or text. */
  readonly isInvisible?: boolean;
  /** True if what's behind the shape shows through it. */
  readonly isUnfilled?: boolean;
  /** The key of the shape that the file gives as the parent. */
  readonly owner?: string | undefined;
}

export interface Stroke {
  readonly key: string;
  readonly points: readonly Position[];
  readonly color: Color | undefined;
  readonly width?: number | undefined;
  /** The exact colors. A closed stroke can have a fill. */
  readonly appearance?: DrawnStyle | undefined;
}

export interface LineEnd {
  /** The key of the shape or line that the end is attached to. */
  readonly key: string | undefined;
  readonly point: Position | undefined;
  readonly hasArrowhead: boolean;
}

/** A text that's positioned relative to a line. */
export interface LineText {
  readonly text: string;
  /** From 0 at the line's start to 1 at its end. */
  readonly at: number;
  /** The distance to the left of the line's direction. */
  readonly distance: number;
  /** Relative to the point that `at` and `distance` give. */
  readonly letters: Box;
  readonly appearance: DrawnStyle;
}

export interface Line extends DrawnElement {
  /** Set if the file positions each text. The first is the line's own label. */
  readonly texts?: readonly LineText[];
  readonly start: LineEnd;
  readonly end: LineEnd;
  readonly waypoints: readonly Position[];
  /** The ends and every bend, including those that the tool computes. Empty if an end has no position. */
  readonly corners: readonly Position[];
  /** True if a curve passes inside its corners, and not through them. */
  readonly cutsCorners?: boolean;
  readonly isDashed: boolean;
  /** Its `start` and `end` are those of the line, whichever way that points. */
  readonly stroke?: ExactStroke | undefined;
  /** The number of shapes that are behind it. Default: all. */
  readonly level?: number;
}

/** One page of a drawing tool's file, in back-to-front order. */
export interface Drawing {
  readonly shapes: readonly Shape[];
  readonly lines: readonly Line[];
  readonly strokes?: readonly Stroke[];
  /** One sentence for each kind of visible detail that a design can't keep. The reader adds them to the graph. */
  readonly warnings?: readonly string[];
}

/** The most shapes and lines in one file. */
export const maxElements = 2 * (limits.nodes + limits.edges);

/** The work budget for interpreting one file.  */
export const maxSteps = 10_000_000;
export const tooDenseMessage = "The diagram has too many overlapping shapes or joined lines to import.";

/** Returns the number if it's a usable coordinate or length, and otherwise 0. */
export function toCoordinate(value: unknown): number {
  const number = typeof value === "string" || typeof value === "number" ? Number(value) : 0;
  return Math.abs(number) <= 2 * limits.coordinate ? number : 0;
}
