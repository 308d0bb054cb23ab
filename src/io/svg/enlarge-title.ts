import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { clearOfLines, isCrossed, titleInset } from "#src/core/design/geometry/container-title.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { containerPadding } from "#src/core/design/node-sizes.ts";
import { minOf } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";

/** A container's title and icon, in canvas units. */
export interface PlacedTitle {
  readonly bounds: Box;
  readonly lines: readonly { readonly text: string; readonly baseline: number }[];
  readonly fontSize: number;
  readonly textX: number;
  /** The squares for a logo, and for a type's glyph. */
  readonly logo: Box;
  readonly glyph: Box;
}

interface TitleSpace {
  readonly container: Box;
  readonly members: readonly Box[];
  readonly routes: readonly (readonly Position[])[];
  readonly hasIcon: boolean;
}

/** A larger title doesn't fit a container's top padding. */
const maxFontSize = 36;
/** Every large title takes this much height, even above a member that's closer to the top. */
const minHeight = 32;
/** The extent of letters below the baseline, and of capitals above it, in ems. */
const descent = 0.2;
const capHeight = 0.73;
const iconSide = 26;
const gap = 5;

/** A title gives up this much of its size, at most, to get out of a line's way. */
const shrinkFactors = [1, 0.85, 0.75, 0.65] as const;

/** Returns the largest title that no line crosses, or else the largest one. Keeps `usual` if there's no space to grow. */
export function enlargeTitle(text: string, wantedSize: number, space: TitleSpace, usual: PlacedTitle): PlacedTitle {
  const largest = setTitle(text, wantedSize, space);
  if (largest.fontSize < usual.fontSize) return usual;
  const titles = shrinkFactors.map((factor) => setTitle(text, factor * largest.fontSize, space));
  return titles.find(({ bounds }) => !isCrossed(bounds, space.routes)) ?? largest;
}

/**
 * Sets a title of regular weight as near to `wantedSize` as the container's width and top padding allow. An image has
 * no collapse button, so the title can use the whole width.
 */
function setTitle(text: string, wantedSize: number, space: TitleSpace): PlacedTitle {
  const { container, members, routes, hasIcon } = space;
  const freeHeight = minOf(members, ({ y }) => y - container.y, containerPadding.top);
  const height = Math.max(minHeight, freeHeight);
  const indent = hasIcon ? iconSide + gap : 0;
  const emWidth = textWidth(text, 1);
  const fontSize = Math.min(wantedSize, maxFontSize, height + 2, (container.width - indent - gap) / emWidth);
  const width = indent + emWidth * fontSize;
  const inset = clamp((container.width - width) / 2, gap, titleInset.x);
  const start = { x: container.x + inset, y: container.y, width, height };
  const bounds = clearOfLines(start, container.width - 2 * inset, routes);
  const baseline = container.y + Math.min(fontSize, height - descent * fontSize);
  const iconTop = baseline - (capHeight * fontSize + iconSide) / 2;
  const icon = { x: bounds.x, y: iconTop, width: iconSide, height: iconSide };
  return { bounds, lines: [{ text, baseline }], fontSize, textX: bounds.x + indent, logo: icon, glyph: icon };
}
