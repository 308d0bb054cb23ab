/**
 * An SVG element as plain data. The canvas renders marks with `Marks`, and exports write them with `marksToSvg`, so both
 * show the same image. A string is always text, never markup.
 */
export interface Mark {
  readonly tag: "g" | "rect" | "circle" | "ellipse" | "path" | "text" | "tspan" | "title" | "image";
  /** Names are in camel case, such as `strokeWidth`. Undefined values are omitted. */
  readonly attributes: Readonly<Record<string, string | number | undefined>>;
  readonly children: readonly (Mark | string)[];
}

export function mark(tag: Mark["tag"], attributes: Mark["attributes"], ...children: Mark["children"]): Mark {
  return { tag, attributes, children };
}
