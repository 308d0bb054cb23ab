import { catalog } from "#library/catalog.ts";
import { sketchAppearance } from "#src/analysis/appearance/card-appearance.ts";
import { categoryColors, type DiagramPalette, palettes } from "#src/analysis/appearance/palette.ts";
import {
  type Participant,
  type SequenceArrow,
  type SequenceChip,
  type SequenceFrame,
  type SequenceLayout,
  type SequenceRow,
  sequenceFonts,
  sequenceLineHeight,
  type TextBlock,
} from "#src/analysis/appearance/sequence/sequence-layout.ts";
import type { Design } from "#src/core/design/document.ts";
import { type Box, bottomOf, rightOf } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import type { FontSpec } from "#src/core/design/geometry/wrap-text.ts";
import { ascending } from "#src/core/util/collections.ts";
import { findLogo, type Logos } from "../../logos/find-logo.ts";
import { type DrawnCard, defineLogos, drawTile } from "../draw-tile.ts";
import { svgRoot } from "../svg-root.ts";
import { baselineAt, num, svgPill, svgRect, svgText } from "../svg-text.ts";
import { drawLatencies, drawLatencyHeader } from "./draw-latencies.ts";

interface SequenceStyle {
  readonly theme: keyof typeof palettes;
  readonly logos?: Logos | undefined;
}

type PaneName = "header" | "body" | "latencyHeader" | "latency";

/** Draws a layout as four SVG documents, so that the header and the latency column can stay in view. */
export function drawSequencePanes(
  design: Design,
  layout: SequenceLayout,
  style: SequenceStyle,
): Readonly<Record<PaneName, { readonly box: Box; readonly svg: string }>> {
  const { width, height, headerHeight, latencyX } = layout;
  const drawn = drawSequence(design, layout, style);
  const toPane = (name: PaneName, box: Box) => {
    const background = svgRect(box, 0, `fill="${palettes[style.theme].panel}"`) + drawn.grid;
    const defs = `<defs>${name === "header" ? drawn.logos : ""}</defs>`;
    return { box, svg: `${svgRoot(box, "")}${defs}${background}${drawn[name]}</svg>` };
  };
  const [left, right] = [
    { x: 0, width: latencyX },
    { x: latencyX, width: width - latencyX },
  ];
  const [top, bottom] = [
    { y: 0, height: headerHeight },
    { y: headerHeight, height: height - headerHeight },
  ];
  return {
    header: toPane("header", { ...left, ...top }),
    body: toPane("body", { ...left, ...bottom }),
    latencyHeader: toPane("latencyHeader", { ...right, ...top }),
    latency: toPane("latency", { ...right, ...bottom }),
  };
}

/** Returns SVG elements in the layout's coordinates. `logos` belongs in `<defs>`, and `grid` behind the rest. */
export function drawSequence(
  design: Design,
  layout: SequenceLayout,
  { theme, logos }: SequenceStyle,
): Readonly<Record<PaneName | "logos" | "grid", string>> {
  const { width, headerHeight, latencyX, participants, rows, frames, response, after, note } = layout;
  const palette = palettes[theme];
  const cards = new Map<Participant, DrawnCard>();
  for (const participant of participants) {
    const node = design.nodes.get(participant.nodeIds[0] ?? "");
    const kind = catalog.get(node?.kind ?? "");
    if (node === undefined || kind === undefined) continue;
    cards.set(participant, {
      node,
      card: sketchAppearance(node, kind),
      logo: findLogo(design, logos, node, kind),
    });
  }
  const paintOf = (participant: Participant): string => {
    const { accent, tint } = categoryColors(cards.get(participant)?.card.category ?? "platform", palette);
    return `fill="${tint}" stroke="${accent}" stroke-opacity="0.5"`;
  };
  const bottom = note === null ? layout.height : note.box.y - 8;
  const texts = [
    ...rows.map((row) => row.labelBlock),
    ...frames.flatMap(({ titles }) => titles),
    response?.labelBlock,
    after?.title,
  ].flatMap((block) => block?.box ?? []);
  const line = (path: string): string => `<path d="${path}" stroke="${palette.edge}" stroke-opacity="0.3"/>`;
  const rules = [headerHeight, after?.box.y, note && bottom].flatMap((y) =>
    y ? `M0 ${Math.floor(y) - 0.5}H${width}` : [],
  );
  return {
    logos: defineLogos([...cards.values()]),
    grid:
      (after === null ? "" : svgRect(after.box, 0, `fill="${palette.canvas}" fill-opacity="0.6"`)) +
      line(rules.join("") + (latencyX < width ? `M${latencyX + 0.5} 0V${bottom}` : "")),
    header: [...cards]
      .flatMap(([participant, card]) => {
        const { x, box, lines } = participant;
        const style = { size: sequenceFonts.name.size, ink: palette.ink, isStrong: true, align: "middle" } as const;
        return [
          line(`M${x} ${bottomOf(box)}V${headerHeight}`),
          svgRect(box, 6, paintOf(participant)),
          drawTile(x - 10, box.y + 5, 20, card, palette),
          ...lines.map((text, index) => svgText(x, box.y + 39 + index * sequenceLineHeight, text, style)),
        ];
      })
      .join(""),
    body: [
      ...frames.map((frame) => drawFrame(frame, palette)),
      ...participants.map(({ x }) => {
        const pieces = cutAround({ x, y: headerHeight, width: 0, height: bottom - 6 - headerHeight }, texts);
        return line(pieces.map(({ y, height }) => `M${x} ${num(y)}v${num(height)}`).join(""));
      }),
      ...layout.activations.flatMap(({ participant, box }) =>
        cutAround(box, texts).map((piece) => svgRect(piece, 3, paintOf(participant))),
      ),
      ...rows.map((row) => drawRow(row, layout, palette)),
      response === null ? "" : drawArrow(response.arrow, layout, palette.muted, false),
      drawText(response?.labelBlock, sequenceFonts.label, palette.ink),
      drawText(after?.title, sequenceFonts.title, palette.ink),
      drawText(note, sequenceFonts.chip, palette.muted),
    ].join("\n"),
    latencyHeader: drawLatencyHeader(layout, palette),
    latency: drawLatencies(layout, palette),
  };
}

/** Splits a vertical bar so that it doesn't cross any text. */
function cutAround(bar: Box, texts: readonly Box[]): readonly Box[] {
  const end = bottomOf(bar);
  const crossed = texts.filter(({ x, y, width }) => x - 2 < rightOf(bar) && x + width > bar.x && y < end);
  const pieces: Box[] = [];
  let y = bar.y;
  for (const text of crossed.sort(ascending((box) => box.y))) {
    pieces.push({ ...bar, y, height: text.y - 1 - y });
    y = Math.max(y, bottomOf(text) + 1);
  }
  return [...pieces, { ...bar, y, height: end - y }].filter(({ height }) => height > 0);
}

function drawText(block: TextBlock | null | undefined, { size, weight }: FontSpec, ink: string): string {
  if (!block) return "";
  const { x, y } = block.box;
  const style = { size, ink, isStrong: weight === 600 };
  return block.lines
    .map((text, index) => svgText(x, baselineAt(y + (index + 0.5) * sequenceLineHeight, size), text, style))
    .join("");
}

function drawFrame({ type, box, titles, dividers }: SequenceFrame, palette: DiagramPalette): string {
  const ink = type === "parallel" ? palette.brand : palette.muted;
  const stroke = `stroke="${ink}" stroke-opacity="0.4"`;
  return [
    svgRect(box, 8, `fill="${type === "parallel" ? palette.wash : "none"}" fill-opacity="0.5" ${stroke}`),
    ...dividers.map((y) => `<path d="M${num(box.x)} ${num(y)}h${num(box.width)}" ${stroke} stroke-dasharray="3 3"/>`),
    ...titles.map((title) => drawText(title, sequenceFonts.title, ink)),
  ].join("");
}

function drawRow(row: SequenceRow, layout: SequenceLayout, palette: DiagramPalette): string {
  const { size } = sequenceFonts.title;
  const width = Math.max(24, textWidth(row.number, size, 600) + 12);
  const badge = { x: layout.numberX - width / 2, y: row.arrow.y - 16, width, height: 18 };
  const isDashed = row.hops.some(({ mode }) => mode !== "sync");
  return [
    svgPill(badge, `fill="${palette.brand}"`, row.number, { size, ink: palette.onBrand, isStrong: true }),
    drawText(row.labelBlock, sequenceFonts.label, palette.ink),
    drawArrow(row.arrow, layout, palette.brand, isDashed),
    ...row.chips.map((chip) => drawChip(chip, layout.isInteractive, palette)),
  ].join("");
}

function drawArrow(
  { fromX, toX, y }: SequenceArrow,
  { activations }: SequenceLayout,
  ink: string,
  isDashed: boolean,
): string {
  const insetAt = (x: number): number =>
    activations.some(({ participant, box }) => participant.x === x && box.y <= y && y <= bottomOf(box)) ? 4 : 0;
  const direction = toX > fromX ? 1 : -1;
  const tip = toX - direction * insetAt(toX);
  const isSelfCall = fromX === toX;
  const start = isSelfCall ? `M${tip} ${y - 2}h22v8` : `M${fromX + direction * insetAt(fromX)} ${y}`;
  return (
    `<path d="${start}H${tip - 6 * direction}" fill="none" stroke="${ink}" stroke-width="1.4"${isDashed ? ' stroke-dasharray="4 3"' : ""}/>` +
    `<path d="M${tip} ${isSelfCall ? y + 6 : y}l${-7.5 * direction} -4v8z" fill="${ink}"/>`
  );
}

function drawChip(
  { text, box, toggle, isExpanded, isOverload }: SequenceChip,
  isInteractive: boolean,
  palette: DiagramPalette,
): string {
  const { size } = sequenceFonts.chip;
  const middle = box.y + box.height / 2;
  const ink = isOverload ? palette.overText : toggle === undefined ? palette.ink : palette.muted;
  const outline = `stroke="${isOverload ? palette.over : palette.edge}" stroke-opacity="0.45"`;
  const chevron = `M${num(rightOf(box) - 11)} ${middle}${isExpanded ? "m-3 -1.5l3 3l3 -3" : "m-1 -3l3 3l-3 3"}`;
  return [
    svgRect(box, box.height / 2, `fill="${isOverload ? palette.overWash : palette.panel}" ${outline}`),
    svgText(box.x + 7.5, baselineAt(middle, size), text, { size, ink }),
    isInteractive && toggle !== undefined
      ? `<path d="${chevron}" fill="none" stroke="${ink}" stroke-width="1.2"/>`
      : "",
  ].join("");
}
