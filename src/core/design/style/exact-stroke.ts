/** A fork is the crow's foot of an entity relationship diagram. A circle is centered on the end of its line. */
export const arrowheadShapes = ["triangle", "notched", "open", "diamond", "circle", "bar", "fork"] as const;

export interface Arrowhead {
  readonly shape: (typeof arrowheadShapes)[number];
  readonly length: number;
  readonly width: number;
  readonly hollow?: boolean;
}

/**
 * How an imported line is drawn, at every zoom. It outranks `weight`, `dash`, and `heads`, and changing one of those
 * removes it. Lengths are in canvas units.
 */
export interface ExactStroke {
  readonly width: number;
  /** Default: the radius of any other line. */
  readonly cornerRadius?: number;
  /** Rounds the ends of the line and of its dashes. */
  readonly round?: boolean;
  /** The lengths of dashes and gaps, in turn. */
  readonly dashes?: readonly number[];
  readonly start?: Arrowhead;
  readonly end?: Arrowhead;
  /** Makes the line a block arrow or a double line, whose border has the stroke's width. */
  readonly band?: { readonly width: number; readonly fillColor?: string };
}

/** The style properties that an exact stroke outranks. */
export const strokeKeys = ["weight", "dash", "heads"] as const;
