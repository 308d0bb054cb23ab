import { createElement, type ReactNode } from "react";
import type { Mark } from "#src/analysis/appearance/marks/mark.ts";

/** Renders marks inside an `svg` element. Build them with `canvasPalette`, so that they follow the theme. */
export function Marks({ marks }: { readonly marks: readonly Mark[] }): ReactNode {
  return marks.map(toElement);
}

function toElement(item: Mark | string, key: number): ReactNode {
  if (typeof item === "string") return item;
  return createElement(item.tag, { key, ...item.attributes }, ...item.children.map(toElement));
}
