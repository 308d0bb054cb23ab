import { clamp } from "#src/core/util/numbers.ts";
import type { Position } from "../document.ts";
import type { Box } from "./box.ts";
import { segmentsAlong } from "./box.ts";
import { type FittedText, shrinkToFit } from "./shrink-to-fit.ts";
import { textWidth } from "./text-width.ts";

export const titleInset = { x: 14, y: 8 } as const;
/** Title font sizes by zoom level. */
export const titleSizes = { whole: 13, medium: 17, small: 22, least: 26, tiny: 28 } as const;
/** Returns the width of the icon before a title, including its gap. */
export const titleIconWidth = (size: number): number => size + 5;
/** Gap between a title and a passing edge or the title's badge. */
const gap = 6;
/** Large titles end here if they fit, inside the container's top padding. */
const largeTitleBottom = 30;

/** Shrinks a large title that's too wide for its container. It leaves space for the icon and the collapse button. */
export function fitTitleSize(containerWidth: number, title: string, size: number): number {
  const fitting = Math.floor((containerWidth - titleInset.x - 38) / (1 + textWidth(title, 1, 600)));
  return clamp(fitting, titleSizes.medium, size);
}

/** A title of several lines fills this much of the container's top padding, around this distance from its top. */
export const titleBand = { height: 30, middle: 17 } as const;

/** Returns the text at the top of a container: its name, and then its description. */
export function titleTextOf(name: string, description: string | undefined): string {
  return description === undefined ? name : `${name}\n${description}`;
}

/** Fits a whole title beside its icon. If one line at `size` is too wide, it shrinks and wraps. */
export function layoutTitle(containerWidth: number, title: string, size: number): FittedText {
  const width = containerWidth - 2 * titleInset.x - titleIconWidth(size);
  const fits = !title.includes("\n") && textWidth(title, size, 600) <= width;
  if (fits) return { lines: [title], fontSize: size, lineHeight: size + 5 };
  return shrinkToFit(title, { size, weight: 600 }, { width, height: titleBand.height });
}

/** Extends a title's box to include the square risk badge that follows it. A large title has no badge. */
export function withBadge(title: Box): Box {
  if (title.height >= titleSizes.small + 5) return title;
  return { ...title, width: title.width + gap + title.height };
}

/**
 * Positions a container's title as far left as possible without an edge crossing it. Leaves space for the badge if
 * possible. Falls back to the top-left corner.
 */
export function titleBox(container: Box, title: string, size: number, routes: Iterable<readonly Position[]>): Box {
  const availableWidth = container.width - 2 * titleInset.x;
  const isLarge = size >= titleSizes.small;
  const fontSize = fitTitleSize(container.width, title, size);
  const defaultBox = {
    x: container.x + titleInset.x,
    // A larger title grows upward. A medium one also leaves space for the step badges and counts of the cards below.
    y: container.y + Math.max(0, isLarge ? largeTitleBottom - size - 5 : titleInset.y + titleSizes.whole - size),
    width: Math.min(availableWidth, titleIconWidth(fontSize) + textWidth(title, fontSize, isLarge ? 600 : 400)),
    height: size + 5,
  };
  return clearOfLines(defaultBox, availableWidth, routes);
}

/** Moves a title right until no line crosses it, if it then ends within `availableWidth` of where it started. */
export function clearOfLines(defaultBox: Box, availableWidth: number, routes: Iterable<readonly Position[]>): Box {
  const blockedSpans = crossingsOf(defaultBox, routes);
  for (const { width } of [withBadge(defaultBox), defaultBox]) {
    let x = defaultBox.x;
    for (const [from, to] of blockedSpans) if (from < x + width && to > x) x = to;
    if (x + width <= defaultBox.x + availableWidth) return { ...defaultBox, x };
  }
  return defaultBox;
}

export function isCrossed(title: Box, routes: Iterable<readonly Position[]>): boolean {
  return crossingsOf(title, routes).some(([from, to]) => from < title.x + title.width && to > title.x);
}

/** Returns the x intervals where edges cross a box's vertical range, sorted left to right. */
function crossingsOf({ y, height }: Box, routes: Iterable<readonly Position[]>) {
  const blockedSpans: (readonly [from: number, to: number])[] = [];
  for (const points of routes)
    for (const [from, to] of segmentsAlong(points)) {
      const isThrough = Math.min(from.y, to.y) < y + height + gap / 2 && Math.max(from.y, to.y) > y - gap / 2;
      if (isThrough) blockedSpans.push([Math.min(from.x, to.x) - gap, Math.max(from.x, to.x) + gap]);
    }
  return blockedSpans.sort(([one], [other]) => one - other);
}
