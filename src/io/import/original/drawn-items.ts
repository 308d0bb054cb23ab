import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import type { ExactStroke } from "#src/core/design/style/exact-stroke.ts";
import type {
  Course,
  ExactBoxStyle,
  ExactLabelStyle,
  LineStyle,
  Shape,
  Side,
  Style,
} from "#src/core/design/style/style.ts";

/** All lengths in this file are in the original's own absolute coordinates. */
interface DrawnItem {
  readonly key: string;
  /** The key of the enclosing group. */
  readonly parent?: string | undefined;
  /** The key of the component that this is a piece of, such as its caption or logo. They move together. */
  readonly pieceOf?: string | undefined;
  readonly box: Box;
}

export type DrawnBoxStyle = ExactBoxStyle & Style<"color" | "align" | "dash">;

/** How a shape, text, icon, or image looks in a drawing, whether or not it's a component. */
export interface DrawnAppearance extends DrawnItem {
  /** A `text` has no border or fill. */
  readonly type: "shape" | "text" | "note" | "image";
  /** The shape's own label, as it was written. */
  readonly text: string;
  readonly style: DrawnBoxStyle & { readonly fontSize: number };
  readonly outline: Shape;
  /** True for an icon without a box around it. If the design has no artwork for it, it shows `outline`. */
  readonly isIcon: boolean;
  /** The side of an icon that has its text. */
  readonly textSide?: Side | undefined;
  /** How the text differs from a plain one that's centered on `textSide`. */
  readonly captionStyle?: Pick<DrawnBoxStyle, "align" | "textOffset" | "fillColor"> | undefined;
  readonly iconId?: string | undefined;
  /** An embedded image file, in base64. */
  readonly image?: string | undefined;
  readonly link?: string | undefined;
  /** Where a collapsed group is displayed. */
  readonly collapsedBox?: Box | undefined;
}

/** The geometry of a line, from its tail to its head. */
export interface DrawnPath extends Pick<LineStyle, "line" | "sourceSide" | "targetSide" | "labelAt"> {
  /** The keys of the items at the start and the end. */
  readonly ends: readonly [string | undefined, string | undefined];
  /** The ends and the waypoints that the author placed. */
  readonly points: readonly Position[];
}

export interface DrawnStroke extends DrawnItem {
  readonly type: "freehand";
  readonly points: readonly Position[];
  readonly width?: number | undefined;
  readonly style: DrawnBoxStyle;
}

/** A line becomes a connection if the design gets one with its key as `lineKey`, and otherwise an arrow. */
export interface DrawnLine extends DrawnItem {
  readonly type: "arrow";
  /** The line's own label, as it was written. */
  readonly text: string;
  readonly style: ExactLabelStyle & Style<"color" | "dash" | "weight" | "heads">;
  readonly path: DrawnPath;
  /** The line as the tool displays it, with every corner. */
  readonly course: readonly Position[];
  /** Moves the label from its point on the line. */
  readonly labelOffset?: Position | undefined;
  readonly stroke?: ExactStroke | undefined;
  readonly layer?: Course["layer"];
}

/** An item of a drawing that isn't a component or a group. */
export type Decoration = DrawnAppearance | DrawnStroke | DrawnLine;
