import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import type { Backdrop } from "#src/core/design/geometry/backdrops.ts";
import { type Box, boxAround, centerOf } from "#src/core/design/geometry/box.ts";
import {
  layoutText,
  type TextFont,
  type TextLayout,
  textFonts,
  wordCount,
} from "#src/core/design/geometry/layout-text.ts";
import type { IsContainer } from "#src/core/design/kind-directory.ts";
import { childrenOf } from "#src/core/design/queries.ts";
import { outlinePaths } from "#src/core/design/style/shape-outline.ts";
import type { Shape, StyleValue } from "#src/core/design/style/style.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { lastInteger } from "#src/core/util/numbers.ts";
import { isGroup } from "../is-group.ts";
import { type DiagramPalette, swatchOf } from "../palette.ts";
import type { ProviderStyle } from "../provider-style.ts";
import { type Mark, mark } from "./mark.ts";
import { layoutMarks } from "./text-marks.ts";

/** The lengths of a dash and a gap, in line widths. */
const dashPatterns = { solid: undefined, dashed: [3, 4], dotted: [0.5, 3] } as const;

function border(stroke: string, strokeWidth: number, dash: StyleValue<"dash">): Mark["attributes"] {
  const strokeDasharray = dashPatterns[dash]?.map((length) => (length * strokeWidth).toFixed(2)).join(" ");
  return { stroke, strokeWidth, strokeDasharray, strokeLinecap: "round" };
}

/** The fraction of a shape's width that its text can use. */
const textFractions: Partial<Record<Shape, number>> = { ellipse: 0.85, cloud: 0.8, diamond: 0.7, triangle: 0.6 };

export function shapeTextBox({ shape = "rectangle" }: DesignNode, box: Box): Box {
  const width = Math.max(24, box.width * (textFractions[shape] ?? 1) - 16);
  return { ...box, x: box.x + (box.width - width) / 2, width };
}

const shapeText = ({ name, description }: DesignNode): string => joinNonEmpty([name, description], "\n");

/** Each outline is about |x|^n + |y|^n = 1 for this n, which is 2 by default. */
const outlineExponents: Partial<Record<Shape, number>> = { rectangle: 20, diamond: 1, triangle: 1 };

/** A longer word, such as a URL, can break. */
const maxWordEms = 14;

/** Returns true if a shape's text stays inside its outline without breaking a word. */
export function fitsShapeText(node: DesignNode, box: Box, font = textFonts[node.textSize ?? "small"]): boolean {
  const { shape = "rectangle", align = "center" } = node;
  const [text, exponent] = [shapeText(node), outlineExponents[shape] ?? 2];
  const { width } = shapeTextBox(node, box);
  const layout = layoutText(text, font, width);
  const wideLayout = layoutText(text, font, Math.max(width, maxWordEms * font.size));
  if (wordCount(layout) > wordCount(wideLayout)) return false;
  return layout.lines.every((line) => {
    const x = (align === "center" ? line.width : width) / box.width;
    const y = (Math.abs(2 * line.y - layout.height) + line.size) / box.height;
    return x ** exponent + y ** exponent <= 1;
  });
}

/** Text that doesn't fit at this size overflows its shape. */
const minFontSize = 9;

/** Lays out a shape's whole text, in a smaller font if necessary. `area` is the box around it. */
export function layoutShapeText(
  node: DesignNode,
  box: Box,
  textSide?: Backdrop["textSide"],
): { readonly layout: TextLayout; readonly area: Box } {
  const own = textFonts[node.textSize ?? "small"];
  const fontAt = (size: number): TextFont => ({ ...own, size, lineHeight: (own.lineHeight * size) / own.size });
  const fits = (size: number): boolean => fitsShapeText(node, box, fontAt(size));
  const size = fits(own.size) ? own.size : lastInteger(minFontSize, own.size, fits);
  const layOut = (width: number): TextLayout => layoutText(shapeText(node), fontAt(size), width);
  let { width } = shapeTextBox(node, box);
  if (size === minFontSize) {
    const maxWidth = maxWordEms * size;
    const words = wordCount(layOut(maxWidth));
    const breaksWord = (candidate: number): boolean => wordCount(layOut(candidate)) > words;
    if (breaksWord(width)) width = lastInteger(Math.floor(width), maxWidth, breaksWord) + 1;
  }
  const layout = layOut(width);
  const isCentered = (node.align ?? "center") === "center";
  const area = boxAround(centerOf(box), { width: isCentered ? layout.width : width, height: layout.height });
  if (textSide === undefined) return { layout, area };
  const inset = 8 + (box.height * (1 - (textFractions[node.shape ?? "rectangle"] ?? 1))) / 2;
  const shift = Math.max(0, area.y - box.y - inset);
  return { layout, area: { ...area, y: area.y + (textSide === "top" ? -shift : shift) } };
}

function outlineMark(shape: Shape, box: Box, paint: Mark["attributes"]): Mark {
  if (shape === "rectangle") return mark("rect", { ...box, rx: 4, ...paint });
  const { x, y } = centerOf(box);
  if (shape === "ellipse") return mark("ellipse", { cx: x, cy: y, rx: box.width / 2, ry: box.height / 2, ...paint });
  return mark("g", paint, ...outlinePaths(shape, box).map((d) => mark("path", { d })));
}

/** Draws a shape's outline, and then its text. */
export function shapeMarks(
  node: DesignNode,
  box: Box,
  palette: DiagramPalette,
  textSide?: Backdrop["textSide"],
): Mark[] {
  const { shape = "rectangle", highlight, dash = "solid", align = "center" } = node;
  const { fill, ink } = highlight ? swatchOf(highlight, palette) : { fill: palette.panel, ink: palette.connection };
  const paint = { fill, strokeLinejoin: "round", ...border(ink, 1.5, dash) };
  const { layout, area } = layoutShapeText(node, box, textSide);
  return [outlineMark(shape, box, paint), ...layoutMarks(layout, area, { align, ink: palette.ink }, palette)];
}

interface ContainerAppearance {
  readonly body: Mark;
  readonly name: string;
  readonly ink: string;
  readonly isBold: boolean;
  readonly hasIcon: boolean;
}

interface ContainerContext {
  readonly box: Box;
  readonly kind: ComponentKind | undefined;
  /** See `hasInnerContainer`. */
  readonly isOuter: boolean;
  readonly lineWidth: number;
  readonly providerStyle: ProviderStyle | undefined;
}

const washOpacities = { 1: 0, 2: 0.25, 3: 0.35 } as const;

/** Such a container gets a paler fill, so that nested colors stay light and distinct. */
export function hasInnerContainer(design: Design, id: string, isContainer: IsContainer): boolean {
  return childrenOf(design, id).some(({ kind }) => isContainer(kind));
}

/** Returns a container's body and the style of its title. */
export function containerAppearance(
  node: DesignNode,
  { box, kind, isOuter, lineWidth, providerStyle }: ContainerContext,
  palette: DiagramPalette,
): ContainerAppearance {
  const isOutline = kind?.wash === 1;
  const name = node.name ?? kind?.title ?? node.id;
  const dash = node.dash ?? providerStyle?.dash ?? (isOutline ? "dashed" : "solid");
  const color = node.highlight ?? providerStyle?.color;
  const swatch = color && swatchOf(color, palette);
  const isFilled = node.highlight !== undefined || providerStyle?.isFilled === true;
  const fillOpacity = isOuter ? 0.25 : 0.6;
  const paint = swatch
    ? { fill: swatch.fill, fillOpacity: isFilled ? fillOpacity : 0, strokeOpacity: isFilled ? 0.6 : 0.85 }
    : { fill: palette.panel, fillOpacity: washOpacities[kind?.wash ?? 3] };
  const line = border(swatch?.ink ?? palette.containerLine, lineWidth, dash);
  return {
    body: mark("rect", { ...box, rx: 16, ...paint, ...line }),
    name,
    ink: swatch?.ink ?? palette.muted,
    isBold: swatch !== undefined,
    // A provider draws some containers, such as a zone, with only a title.
    hasIcon:
      !isGroup(node) && (providerStyle === undefined || providerStyle.icon !== undefined || node.icon === "none"),
  };
}
