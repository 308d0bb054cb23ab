import { areaOf } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { ascending, definedFields, minOf } from "#src/core/util/collections.ts";
import type { Drawing, Line, Shape, Stroke } from "./drawing.ts";
import type { DrawnStyle } from "./drawn-style.ts";
import { invertLightness, isDark, toExactColor } from "./exact-color.ts";
import { indexByBox } from "./geometry.ts";

/** A design has no translucent fills, so a shape that has one goes behind the smaller shapes that show through it. */
export function withTranslucentBehind(shapes: readonly Shape[], translucentKeys: ReadonlySet<string>): Shape[] {
  const stack = shapes.map((shape, level) => ({ shape, level, box: shape.box }));
  const findNear = indexByBox(translucentKeys.size > 0 ? stack : [], 1);
  for (const item of stack.filter(({ shape }) => translucentKeys.has(shape.key))) {
    const covered = findNear(item.box, -1).filter(({ box }) => areaOf(box) < areaOf(item.box));
    item.level = minOf(covered, ({ level }) => level - 1e-6, item.level);
  }
  return stack.sort(ascending(({ level }) => level)).map(({ shape }) => shape);
}

/** A design's colors are those of the light theme, so a drawing on a dark page gets the opposite lightness. */
export function onLightCanvas<Read extends Drawing>(drawing: Read, background: unknown): Read {
  if (!isDark(toExactColor(background)) && !hasWhiteInk(drawing)) return drawing;
  const invertStroke = (stroke: Stroke): Stroke => invertColors(stroke);
  const invertShape = (shape: Shape): Shape => ({
    ...invertColors(shape),
    artwork: shape.artwork?.map(invertStroke),
    parts: shape.parts?.map(invertShape),
  });
  return {
    ...drawing,
    shapes: drawing.shapes.map(invertShape),
    // A line that has the tool's default color is dark, whatever the page.
    lines: drawing.lines.map((line) => (isDark(line.appearance?.strokeColor) ? line : invertLine(line))),
    strokes: drawing.strokes?.map(invertStroke) ?? [],
    warnings: [...(drawing.warnings ?? []), "The dark background is drawn light, with the colors adjusted to it."],
  };
}

/** A transparent drawing for a dark site has white lines and text. */
function hasWhiteInk({ shapes, lines }: Drawing): boolean {
  const captions = shapes.filter(({ label, form, labelSide }) => label !== "" && (form === "text" || labelSide));
  const inks = [
    ...lines.map(({ appearance }) => appearance?.strokeColor),
    ...captions.map(({ appearance }) => appearance?.textColor),
  ];
  const whiteCount = inks.filter((ink) => /^#(?:f.){3}$/.test(ink ?? "")).length;
  // A dark shape can be the background instead.
  const { width, height } = boundingBoxOf(shapes.map(({ box }) => box));
  const isBackground = ({ box, appearance }: Shape): boolean =>
    areaOf(box) > (width * height) / 4 && isDark(appearance?.fillColor);
  return lines.length > 0 && whiteCount > 0.75 * inks.length && !shapes.some(isBackground);
}

function invertLine(line: Line): Line {
  const { stroke, texts } = line;
  const band = stroke?.band?.fillColor && { ...stroke.band, fillColor: invertLightness(stroke.band.fillColor) };
  return {
    ...invertColors(line),
    ...(band && { stroke: { ...stroke, band } }),
    ...(texts && { texts: texts.map(invertColors) }),
  };
}

function invertPiece<Piece extends { readonly color?: string }>(piece: Piece): Piece {
  return piece.color === undefined ? piece : { ...piece, color: invertLightness(piece.color) };
}

function invertColors<Item extends { readonly appearance?: DrawnStyle | undefined }>(item: Item): Item {
  const { fillColor, strokeColor, textColor, drawnText } = item.appearance ?? {};
  const inverted = definedFields({
    fillColor: fillColor && invertLightness(fillColor),
    strokeColor: strokeColor && invertLightness(strokeColor),
    textColor: textColor && invertLightness(textColor),
    drawnText: drawnText && {
      ...drawnText,
      runs: drawnText.runs.map(invertPiece),
      ...definedFields({ fills: drawnText.fills?.map(invertPiece) }),
    },
  });
  return { ...item, appearance: { ...item.appearance, ...inverted } };
}
