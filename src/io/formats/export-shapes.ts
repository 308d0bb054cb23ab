import { catalog } from "#library/catalog.ts";
import { isHiddenGroup } from "#src/analysis/appearance/is-group.ts";
import { textInkOf } from "#src/analysis/appearance/marks/annotation-marks.ts";
import { outlinedContainerOf } from "#src/analysis/appearance/marks/box-marks.ts";
import { palettes, swatchOf } from "#src/analysis/appearance/palette.ts";
import { providerStyleOf } from "#src/analysis/appearance/provider-style.ts";
import { outsideEndsOf } from "#src/analysis/appearance/views/view-members.ts";
import type { Annotation, Design, DesignNode, Position } from "#src/core/design/document.ts";
import { type Box, moveBox, pointBox, translate } from "#src/core/design/geometry/box.ts";
import { alignFractions, type ExactText, exactTextOf, exactTextOfShape } from "#src/core/design/geometry/exact-text.ts";
import { iconBoxOf, layoutIconLabel } from "#src/core/design/geometry/icon-box.ts";
import { boundingBoxOf, type SceneAnnotation } from "#src/core/design/geometry/scene.ts";
import type { FittedText } from "#src/core/design/geometry/shrink-to-fit.ts";
import { shownName } from "#src/core/design/names.ts";
import { absolutePosition } from "#src/core/design/queries.ts";
import { type StyledItem, styleValueOf } from "#src/core/design/style/item-style.ts";
import { shapeNodeOf } from "#src/core/design/style/shape-annotations.ts";
import { outlineOf } from "#src/core/design/style/shapes.ts";
import type { NameSide } from "#src/core/design/style/style.ts";
import { definedFields, joinNonEmpty } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import type { DrawnCard } from "../svg/draw-tile.ts";
import { addDetails, type ShownText, withoutSpaces } from "./bracketed-details.ts";
import type { DrawnStyle } from "./drawing/drawn-style.ts";
import type { OutlineNode, ShapeClass } from "./export-outline.ts";
import { iconUrlOf, imageUrlOf } from "./icon-url.ts";

export interface ExportElement {
  readonly key: string;
  /** A name with its details in brackets, or the text of an annotation. */
  readonly label: string;
  /** The item's styles, and the defaults that the canvas gives it. */
  readonly style: DrawnStyle & { readonly nameSide?: NameSide };
  /** The item's entry in the design file. It's exported with the element so that importing is lossless. */
  readonly record: object;
}

interface Badge {
  /** A data URL. */
  readonly url: string;
  readonly box: Box;
}

/** All positions are in absolute canvas coordinates. */
export interface ExportShape extends ExportElement {
  /** The type of the item, or the alt text of an image. */
  readonly description: string;
  readonly form: ShapeClass | "note" | "text" | "frame" | "image" | "stroke";
  readonly parent?: string | undefined;
  readonly box: Box;
  /** The item's own position and size, if they differ from `box`, as they do for an icon. */
  readonly itemBox?: Box;
  /** The label as the canvas lays it out, if it's literal text with an exact size. */
  readonly text?: ExactText | undefined;
  /** The data URL of an image. */
  readonly url?: string;
  /** The icon at the corner of a container or a card. */
  readonly badge?: Badge | undefined;
  /** The points of a stroke. */
  readonly points?: readonly Position[];
}

export interface ShapeContext {
  readonly design: Design;
  readonly drawnCardOf: (node: DesignNode) => DrawnCard | undefined;
}

export function styleOf(item: StyledItem, defaults: DrawnStyle): ExportElement["style"] {
  return { ...defaults, ...item, ...definedFields({ color: styleValueOf(item, "color") }) };
}

const badgeSize = 24;

export function toNodeShape(outlineNode: OutlineNode, box: Box, context: ShapeContext): ExportShape {
  const { key, name, type, form, parent, node } = outlineNode;
  const drawn = context.drawnCardOf(node);
  const common = {
    key,
    parent,
    box,
    description: type,
  };
  const appearance = drawn && appearanceOf(node, box, drawn, context.design);
  if (appearance !== undefined) return { ...common, form, ...appearance, record: { ...node, ...appearance.record } };
  if (isHiddenGroup(node)) {
    const record = { ...node, exportedText: { name: "" } satisfies ShownText };
    return { ...common, form, label: "", record, style: { strokeColor: "none" } };
  }
  const isZone = form === "zone";
  const details = isZone || drawn === undefined ? "" : detailsOf(outlineNode, drawn, context.design);
  const { label, record } = addDetails(name, details, node);
  const { color, dash, isFilled } = providerStyleOf(context.design, node) ?? {};
  const fillColor = color && isFilled !== true && node.highlight === undefined ? "none" : undefined;
  // A card's icon is on its corner, because the label can be as wide as the card.
  const badge = badgeOf(drawn, box, badgeSize, isZone ? 0 : -badgeSize / 3);
  const textOffset = isZone && badge ? { x: badgeSize + 4, y: 2 } : undefined;
  const defaults = definedFields({ color, dash, fillColor, textOffset, shape: outlineOf(node) });
  return {
    ...common,
    form,
    label: node.description === undefined ? label : `${label}\n\n${node.description}`,
    record,
    badge,
    style: styleOf(node, { align: isZone ? "left" : "center", ...defaults }),
  };
}

function detailsOf({ node, product }: OutlineNode, { card }: DrawnCard, design: Design): string {
  const outside = outsideEndsOf(design).get(node.id);
  const subtitle = node.kind === "undecided" ? "" : card.count ? card.caption : card.subtitle;
  const parts = [subtitle.includes(product) ? "" : product, subtitle, outside && `+${outside.length} outside`];
  return joinNonEmpty(parts, ", ");
}

function badgeOf(drawn: DrawnCard | undefined, { x, y }: Box, size: number, inset: number): Badge | undefined {
  const box = { x: x + inset, y: y + inset, width: size, height: size };
  return drawn?.logo ? { box, url: iconUrlOf(drawn, box) } : undefined;
}

type Appearance = Pick<ExportShape, "label" | "style" | "record"> & Partial<ExportShape>;

/** Returns how an icon or an outline with exact text looks. `record` has only the fields that the export adds. */
function appearanceOf(node: DesignNode, box: Box, drawn: DrawnCard, design: Design): Appearance | undefined {
  const icon = iconBoxOf(node);
  if (icon !== undefined) return iconAppearanceOf(node, box, node.nameSide ? box : moveBox(icon, box), drawn, design);
  const shape = outlineOf(node);
  if (shape === undefined || node.fontSize === undefined) return undefined;
  const container = catalog.get(node.kind)?.isContainer ? outlinedContainerOf(node) : undefined;
  const shown = container?.shape ?? node;
  const name = node.nameSide === "none" ? "" : (shownName(node) ?? "");
  const exportedText: ShownText = { name, ...definedFields({ description: node.description }) };
  const cornerRadius = shape === "cylinder" ? 0 : 4;
  const defaults = { shape, align: "center", verticalAlign: "middle", cornerRadius, strokeWidth: 1.5 } as const;
  return {
    label: joinNonEmpty([name, node.description], "\n"),
    record: { exportedText },
    style: styleOf(shown, { ...defaults, dash: "solid", textColor: palettes.light.ink }),
    text: exactTextOfShape(shown, box),
    badge: container?.iconSize ? badgeOf(drawn, box, container.iconSize, 0) : undefined,
  };
}

function iconAppearanceOf(node: DesignNode, itemBox: Box, box: Box, drawn: DrawnCard, design: Design): Appearance {
  const { drawnName: _, nameSide = "bottom", ...plain } = node;
  const name = nameSide === "none" ? "" : (shownName(node) ?? drawn.card.name);
  // An imported icon has only its author's text.
  const count = name !== "" && node.fontSize === undefined ? (drawn.card.count ?? "") : "";
  const { label, record } = addDetails(name, count, {});
  const layout = layoutIconLabel(
    { ...plain, ...definedFields({ nameSide: node.nameSide }), name: label },
    { name: label },
  );
  const linesOf = ({ lines, fontSize: size }: FittedText, isBold: boolean) =>
    lines.map((text) => ({ text, size, isBold }));
  const lines = [...linesOf(layout.name, layout.isBold), ...linesOf(layout.description, false)];
  const description = layout.description.lines.length > 0 ? node.description : undefined;
  const descriptionSize = description === undefined ? undefined : layout.description.fontSize;
  const exportedText: ShownText = { name, ...definedFields({ description }) };
  const image = design.images.get(node.image ?? "");
  return {
    form: "image",
    box,
    itemBox,
    url: iconUrlOf(drawn, box, image),
    label: lines.map(({ text }) => text).join("\n"),
    record: { ...record, exportedText },
    text: {
      lines,
      area: moveBox(layout.text, itemBox),
      alignment: alignFractions[layout.align],
      drawn: layout.exact?.drawn,
    },
    style: {
      ...definedFields({ color: node.highlight, textColor: node.textColor, link: node.link, descriptionSize }),
      ...(node.fontSize !== undefined && definedFields({ textOffset: node.textOffset })),
      nameSide,
      align: layout.align,
      fontSize: layout.name.fontSize,
      bold: layout.isBold,
      noWrap: true,
    },
  };
}

/** @param stored the annotation as the design file has it, without the rows of a live table */
export function toAnnotationShape(
  { annotation, box, image }: SceneAnnotation,
  stored: object,
  context: ShapeContext,
): Omit<ExportShape, "key"> {
  const { type, text: label = "", link } = annotation;
  const common = { description: capitalize(type), box, label, record: stored };
  const unlabeled = { ...common, label: "", record: { ...stored, exportedText: { name: "" } satisfies ShownText } };
  if (type === "freehand") return { ...unlabeled, ...strokeOf(annotation, context.design) };
  if (image !== undefined) {
    const style = definedFields({ link });
    return { ...unlabeled, form: "image", description: label || "Image", url: imageUrlOf(image), style };
  }
  const node = shapeNodeOf(annotation);
  const drawn = node && context.drawnCardOf(node);
  const appearance = drawn && appearanceOf({ ...drawn.node, ...definedFields({ link }) }, box, drawn, context.design);
  const literal = { ...stored, exportedText: { name: appearance?.label ?? label } satisfies ShownText };
  if (appearance !== undefined) return { ...common, form: "shape", ...appearance, record: literal };
  if (node !== undefined) return { ...common, form: "shape", style: styleOf(annotation, { align: "center" }) };

  const form = type === "note" || type === "text" ? type : "frame";
  const text = exactTextOf(annotation, box);
  const isPainted = (annotation.fillColor ?? annotation.strokeColor) !== undefined;
  const style = styleOf(annotation, {
    align: "left",
    ...(form === "frame" && { dash: isPainted ? "solid" : "dotted" }),
    ...(isPainted && { fillColor: "none", strokeColor: "none", cornerRadius: 0 }),
    ...(text && { verticalAlign: "top", textColor: textInkOf(annotation, palettes.light) }),
  });
  const borderless = form === "text" && { strokeColor: "none" };
  return { ...common, form, text, style: { ...style, ...borderless }, ...(text && { record: literal }) };
}

function strokeOf(annotation: Annotation, design: Design) {
  const { id, points: numbers = [], penWidth = 2 } = annotation;
  const origin = absolutePosition(design, id) ?? { x: 0, y: 0 };
  const points = Array.from({ length: numbers.length >> 1 }, (_, index) =>
    translate(origin, { x: numbers[2 * index] ?? 0, y: numbers[2 * index + 1] ?? 0 }),
  );
  const strokeColor = inkOf(styleOf(annotation, {}));
  const style = styleOf(annotation, { strokeColor, strokeWidth: penWidth, fillColor: "none" });
  return { ...toStroke(points, style), itemBox: pointBox(origin) };
}

export function toStroke(points: readonly Position[], style: DrawnStyle) {
  return { form: "stroke", points, style, box: boundingBoxOf(points.map(pointBox)) } as const;
}

interface TextBlock {
  /** The text before it's wrapped. */
  readonly source: string;
  readonly lines: readonly string[];
  readonly size: number;
  readonly isBold: boolean;
}

/** Splits a shape's exact text where its font changes, which is at most once: between the name and the description. */
export function splitText({ text, label }: ExportShape): readonly TextBlock[] {
  const [first, ...others] = text?.lines ?? [];
  if (first === undefined || label.trim() === "") return [];
  const second = others.find(({ size, isBold }) => size !== first.size || isBold !== first.isBold);
  const lines = [first, ...others].map((line) => line.text);
  if (second === undefined) return [{ ...first, lines, source: label }];
  const nameLines = lines.slice(0, 1 + others.indexOf(second));
  const paragraphs = label.split("\n");
  let remaining = withoutSpaces(nameLines.join("")).length;
  const nameParagraphs = paragraphs.filter((paragraph) => {
    const isInName = remaining > 0;
    remaining -= withoutSpaces(paragraph).length;
    return isInName;
  });
  return [
    { ...first, lines: nameLines, source: nameParagraphs.join("\n") },
    { ...second, lines: lines.slice(nameLines.length), source: paragraphs.slice(nameParagraphs.length).join("\n") },
  ];
}

/** Returns a shape's fill color, or "none". */
export function fillOf({ form, style: { color, fillColor } }: ExportShape): string {
  const { panel, greyFill } = palettes.light;
  if (fillColor !== undefined) return fillColor;
  if (form === "text" || form === "frame" || form === "image") return "none";
  if (color !== undefined) return swatchOf(color, palettes.light).fill;
  // A filled zone would take the clicks that start a selection inside it.
  if (form === "zone") return "none";
  return form === "note" ? greyFill : panel;
}

export function inkOf({ color }: DrawnStyle, defaultInk = palettes.light.ink): string {
  return color === undefined ? defaultInk : swatchOf(color, palettes.light).ink;
}
