import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import type { Backdrop } from "#src/core/design/geometry/backdrops.ts";
import { type Box, boxAround, centerOf, zeroPoint } from "#src/core/design/geometry/box.ts";
import { exactTextOfShape } from "#src/core/design/geometry/exact-text.ts";
import {
  layoutText,
  type TextFont,
  type TextLayout,
  textFonts,
  wordCount,
} from "#src/core/design/geometry/layout-text.ts";
import { outlinePaths } from "#src/core/design/geometry/shape-outline.ts";
import type { IsContainer } from "#src/core/design/kind-directory.ts";
import { childrenOf } from "#src/core/design/queries.ts";
import type { Shape, StyleValue } from "#src/core/design/style/style.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { lastInteger } from "#src/core/util/numbers.ts";
import { isGroup } from "../is-group.ts";
import { type DiagramPalette, resolveColor, swatchOf } from "../palette.ts";
import type { ProviderStyle } from "../provider-style.ts";
import { type Mark, mark } from "./mark.ts";
import { exactTextMarks, layoutMarks } from "./text-marks.ts";

/** The lengths of a dash and a gap, in line widths. */
const dashPatterns = { solid: undefined, dashed: [3, 4], dotted: [0.5, 3] } as const;

export function border(stroke: string, strokeWidth: number, dash: StyleValue<"dash">): Mark["attributes"] {
  const strokeDasharray = dashPatterns[dash]?.map((length) => (length * strokeWidth).toFixed(2)).join(" ");
  return { stroke, strokeWidth, strokeDasharray, strokeLinecap: "round" };
}

/** The fraction of a shape's width that its text can use. */
const textFractions: Partial<Record<Shape, number>> = { ellipse: 0.85, cloud: 0.8, diamond: 0.7, triangle: 0.6 };

const shapeOf = ({ shape, outline }: DesignNode): Shape => shape ?? outline ?? "rectangle";

export function shapeTextBox(node: DesignNode, box: Box): Box {
  const width = Math.max(24, box.width * (textFractions[shapeOf(node)] ?? 1) - 16);
  return { ...box, x: box.x + (box.width - width) / 2, width };
}

function shapeText({ name, description, nameSide }: DesignNode): string {
  return joinNonEmpty([nameSide !== "none" && name, description], "\n");
}

/** Each outline is about |x|^n + |y|^n = 1 for this n, which is 2 by default. */
const outlineExponents: Partial<Record<Shape, number>> = { rectangle: 20, diamond: 1, triangle: 1 };

/** A longer word, such as a URL, can break. */
const maxWordEms = 14;

/** Returns true if a shape's text stays inside its outline without breaking a word. */
export function fitsShapeText(node: DesignNode, box: Box, font = textFonts[node.textSize ?? "small"]): boolean {
  const { align = "center" } = node;
  const text = shapeText(node);
  const exponent = outlineExponents[shapeOf(node)] ?? 2;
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
function layoutShapeText(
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
  const side = node.verticalAlign ?? textSide ?? "middle";
  if (side === "middle") return { layout, area };
  const inset = 8 + (box.height * (1 - (textFractions[shapeOf(node)] ?? 1))) / 2;
  const shift = Math.max(0, area.y - box.y - inset);
  return { layout, area: { ...area, y: area.y + (side === "top" ? -shift : shift) } };
}

/** Returns the box around a shape's text. */
export function shapeTextArea(node: DesignNode, box: Box, textSide?: Backdrop["textSide"]): Box {
  return (exactTextOfShape(node, box) ?? layoutShapeText(node, box, textSide)).area;
}

function outlineMark(node: DesignNode, box: Box, paint: Mark["attributes"]): Mark {
  const shape = shapeOf(node);
  const rx = Math.min(node.cornerRadius ?? 4, box.width / 2, box.height / 2);
  if (shape === "rectangle") return mark("rect", { ...box, rx, ...paint });
  const { x, y } = centerOf(box);
  if (shape === "ellipse") return mark("ellipse", { cx: x, cy: y, rx: box.width / 2, ry: box.height / 2, ...paint });
  return mark("g", paint, ...outlinePaths(shape, box, node.cornerRadius).map((d) => mark("path", { d })));
}

/** Draws a shape's outline, and then its text. */
export function shapeMarks(
  node: DesignNode,
  box: Box,
  palette: DiagramPalette,
  textSide?: Backdrop["textSide"],
): Mark[] {
  const { highlight, dash = "solid", align = "center", fillColor, strokeColor, strokeWidth = 1.5 } = node;
  const swatch = highlight ? swatchOf(highlight, palette) : { fill: palette.panel, ink: palette.connection };
  const fill = fillColor === undefined ? swatch.fill : resolveColor(fillColor, palette);
  const stroke = strokeColor === undefined ? swatch.ink : resolveColor(strokeColor, palette);
  const outline = outlineMark(node, box, { fill, strokeLinejoin: "round", ...border(stroke, strokeWidth, dash) });
  const ink = resolveColor(node.textColor ?? "ink", palette);
  const exact = exactTextOfShape(node, box);
  if (exact !== undefined) return [outline, ...exactTextMarks(exact, ink, palette)];
  const { layout, area } = layoutShapeText(node, box, textSide);
  return [outline, ...layoutMarks(layout, area, { align, ink }, palette)];
}

export interface OutlinedContainer {
  /** A shape that looks like the container. */
  readonly shape: DesignNode;
  /** Only an icon that the author chose is drawn, in the top left corner. */
  readonly iconSize: number | undefined;
}

/** Returns how to draw a container that has an outline: with no fill, glyph, or name beyond those that it sets. */
export function outlinedContainerOf(node: DesignNode): OutlinedContainer | undefined {
  const { outline, highlight, icon = "none", image, fontSize = textFonts.small.size, align = "left" } = node;
  if (outline === undefined) return undefined;
  const iconSize = icon === "none" && image === undefined ? undefined : 2 * fontSize;
  const textOffset = iconSize !== undefined && align === "left" ? { x: iconSize + 4, y: 0.25 * fontSize } : zeroPoint;
  const defaults = { align, verticalAlign: "top", textOffset, ...(!highlight && { fillColor: "none" }) } as const;
  return { shape: { ...defaults, ...node }, iconSize };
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
