import { type Box, centerOf } from "#src/core/design/geometry/box.ts";
import {
  type AppliedText,
  alignFractions,
  type ExactText,
  exactFont,
  runTextsOf,
} from "#src/core/design/geometry/exact-text.ts";
import { stepGap, type TextLayout, type TextLine, type TextPanel } from "#src/core/design/geometry/layout-text.ts";
import { safetyFactor } from "#src/core/design/geometry/text-width.ts";
import { turnBox } from "#src/core/design/geometry/turn-box.ts";
import { codeFont, type Run } from "#src/core/design/geometry/wrap-spans.ts";
import { isRightToLeft as isRightToLeftText } from "#src/core/design/geometry/wrap-text.ts";
import type { Style } from "#src/core/design/style/style.ts";
import { type DiagramPalette, resolveColor } from "../palette.ts";
import { type Mark, mark } from "./mark.ts";
import { stepMarks } from "./step-marks.ts";

interface TextOptions {
  /** By default, each paragraph follows its writing direction. */
  readonly align?: Style["align"];
  readonly ink: string;
  /** The fill of table headers. */
  readonly tint?: string | undefined;
}

export function layoutMarks(layout: TextLayout, area: Box, options: TextOptions, palette: DiagramPalette): Mark[] {
  return [
    ...layout.panels.flatMap((panel) => panelMarks(panel, area, options.tint ?? palette.greyFill, palette)),
    ...layout.lines.flatMap((line) => lineMarks(line, area, options, palette)),
  ];
}

function codeBackground(box: Box, palette: DiagramPalette): Mark {
  return mark("rect", { ...box, rx: 4, fill: palette.ink, fillOpacity: 0.07 });
}

function panelMarks({ rowEnds, ...panel }: TextPanel, area: Box, tint: string, palette: DiagramPalette): Mark[] {
  const box = { ...panel, x: area.x + panel.x, y: area.y + panel.y };
  const [headerEnd] = rowEnds;
  if (headerEnd === undefined) return [codeBackground(box, palette)];
  const rules = rowEnds.slice(0, -1).map((end) => area.y + end);
  return [
    mark("rect", { ...box, rx: 8, fill: palette.panel }),
    mark("rect", { ...box, rx: 8, height: headerEnd - panel.y, fill: tint }),
    // Squares the header's lower corners.
    ...rules.slice(0, 1).map((y) => mark("rect", { ...box, y: y - 8, height: 8, fill: tint })),
    ...rules.map((y) => mark("rect", { ...box, y, height: 1, fill: palette.track })),
    mark("rect", { ...box, rx: 8, fill: "none", stroke: palette.containerLine }),
  ];
}

const anchors = [undefined, "middle", "end"] as const;

function lineMarks(line: TextLine, area: Box, options: TextOptions, palette: DiagramPalette): Mark[] {
  const { cell, size, indent, isRightToLeft } = line;
  const fraction = alignFractions[(cell ?? options).align ?? (isRightToLeft ? "right" : "left")];
  const width = line.width / safetyFactor;
  const space = (cell?.width ?? area.width - indent) - width;
  const left = area.x + (isRightToLeft && !cell ? 0 : indent) + fraction * space;
  const middle = area.y + line.y;
  const fill = cell ? palette[cell.isMuted ? "muted" : "ink"] : options.ink;
  const text = { x: left + fraction * width, y: middle + 0.35 * size, fontSize: size, fill };
  const marks = markerMarks(line, isRightToLeft ? left + width : left);
  if (isRightToLeft) {
    // Only the renderer can order text of mixed directions, so the line is one element.
    const spans = line.runs.map((run) =>
      run.isBold || run.isCode ? mark("tspan", fontOf(run, size), run.text) : run.text,
    );
    return [...marks, mark("text", { ...text, textAnchor: anchors[2 - 2 * fraction], direction: "rtl" }, ...spans)];
  }
  let x = left;
  for (const run of line.runs) {
    const box = { x, y: middle - 0.6 * size, width: run.width / safetyFactor, height: 1.2 * size };
    if (run.isCode && !cell) marks.push(codeBackground(box, palette));
    marks.push(runMark(run, { ...text, x: x + fraction * box.width }, fraction));
    x += box.width;
  }
  return marks;

  function markerMarks({ marker, stepScale }: TextLine, edge: number): Mark[] {
    if (marker === undefined) return [];
    const outward = isRightToLeft ? 1 : -1;
    if (stepScale)
      return stepMarks(
        { x: edge + (outward * (indent + stepGap)) / 2, y: middle },
        marker.slice(0, -1),
        palette,
        stepScale,
      );
    const direction = isRightToLeft ? "rtl" : undefined;
    return [mark("text", { ...text, x: edge + outward * 0.55 * size, textAnchor: "end", direction }, marker)];
  }
}

function fontOf({ isCode, isBold }: Run, size: number): Mark["attributes"] {
  const fontWeight = isBold ? 600 : undefined;
  return isCode ? { fontWeight, fontFamily: codeFont.family, fontSize: size * codeFont.scale } : { fontWeight };
}

function runMark(run: Run, text: Readonly<Record<"x" | "y" | "fontSize", number>>, fraction: number): Mark {
  const inset = run.isCode ? codeFont.padding * text.fontSize * (1 - 2 * fraction) : 0;
  const attributes = {
    ...text,
    ...fontOf(run, text.fontSize),
    x: text.x + inset,
    textAnchor: anchors[2 * fraction],
    transform: run.isItalic ? slantAt(text.y) : undefined,
  };
  return mark("text", attributes, keepSpaces(run.text));
}

/** No italic font is bundled, and the PNG and PDF renderers don't synthesize one. */
const slantAt = (baseline: number): string => `matrix(1 0 -0.18 1 ${(0.18 * baseline).toFixed(2)} 0)`;

/** SVG drops leading, trailing, and repeated spaces. */
function keepSpaces(text: string): string {
  return text.replace(/^ | (?= |$)/g, "\u00a0");
}

export function exactTextMarks(text: ExactText, fill: string, palette: DiagramPalette): Mark[] {
  const { drawn, angle = 0 } = text;
  const area = turnBox(text.area, angle);
  const marks = drawn
    ? drawnTextMarks(drawn, { ...text, area }, fill, palette)
    : exactLineMarks({ ...text, area }, fill);
  const { x, y } = centerOf(area);
  return angle === 0 ? marks : [mark("g", { transform: `rotate(${angle} ${x.toFixed(2)} ${y.toFixed(2)})` }, ...marks)];
}

function drawnTextMarks(
  drawn: AppliedText,
  { area, alignment }: ExactText,
  ink: string,
  palette: DiagramPalette,
): Mark[] {
  const { layout, fontSize, hasColors } = drawn;
  const paint = (color: string | undefined): string => (color && hasColors ? resolveColor(color, palette) : ink);
  const fills = (layout.fills ?? []).flatMap(({ x, y, width, height, color }) => {
    const corner = { x: area.x + x * fontSize, y: area.y + y * fontSize };
    const box = { ...corner, width: width * fontSize, height: height * fontSize };
    // In the color of the text, a highlight would hide it.
    return hasColors || height < 0.5 ? mark("rect", { ...box, fill: paint(color) }) : [];
  });
  const texts = runTextsOf(drawn);
  const runs = layout.runs.flatMap((run, index) => {
    const text = (texts[index] ?? "").trim().replace(/\s+/g, " ");
    const isRtl = isRightToLeftText(text);
    const y = area.y + run.y * fontSize;
    const attributes = {
      x: area.x + (run.x + alignment * run.width) * fontSize,
      y,
      fontSize: (run.size ?? 1) * fontSize,
      fontWeight: run.bold ? 600 : undefined,
      fontFamily: run.monospace ? codeFont.family : undefined,
      textLength: run.width * fontSize,
      lengthAdjust: "spacingAndGlyphs",
      textAnchor: anchors[2 * (isRtl ? 1 - alignment : alignment)],
      transform: run.italic ? slantAt(y) : undefined,
      direction: isRtl ? "rtl" : undefined,
      fill: paint(run.color),
    };
    return run.width === 0 ? [] : mark("text", attributes, text);
  });
  return [...fills, ...runs];
}

function exactLineMarks({ lines, area, alignment }: ExactText, fill: string): Mark[] {
  let bottom = area.y;
  return lines.flatMap(({ text, size, isBold }) => {
    bottom += exactFont.lineHeight * size;
    const isRtl = isRightToLeftText(text);
    const attributes = {
      x: area.x + alignment * area.width,
      y: bottom - 0.25 * size,
      fontSize: size,
      fontWeight: isBold ? 600 : undefined,
      letterSpacing: isRtl ? undefined : exactFont.letterSpacing * size,
      textAnchor: anchors[2 * (isRtl ? 1 - alignment : alignment)],
      direction: isRtl ? "rtl" : undefined,
      fill,
    };
    return text === "" ? [] : mark("text", attributes, keepSpaces(text));
  });
}
