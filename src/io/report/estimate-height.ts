import { wrapText } from "#src/core/design/geometry/wrap-text.ts";
import { maxOf, sum } from "#src/core/util/collections.ts";
import { type Block, type Blocks, type Cell, plainText, richCell, type TableBlock } from "./document.ts";
import { fontSizes, lineHeight, maxImageHeight, textArea, warningWidth } from "./page-layout.ts";

/** Fitting a report to its pages measures the same blocks many times. */
const heights = new WeakMap<Block, number>();

/**
 * Estimates the printed height of blocks in points, so that a report can fit its page limit before a writer lays it
 * out. The spacing follows `report-style.ts` and `typst-style.ts`.
 */
export function estimateHeight(blocks: Blocks): number {
  return sum(blocks.map((block) => heights.getOrInsertComputed(block, () => heightOf(block))));
}

/** Estimates the height of the content that must follow a heading on its page: the first row, item, or image. */
export function estimateLeadHeight([block, ...rest]: Blocks): number {
  if (block === undefined) return 0;
  switch (block.type) {
    case "heading":
      return heightOf(block) + estimateLeadHeight(rest);
    case "table":
      return heightOf(staysOnOnePage(block) ? block : { ...block, rows: block.rows.slice(0, 1) });
    case "list":
    case "bars":
    case "pictures":
      return heightOf({ ...block, items: block.items.slice(0, 1) } as Block) + (block.items.length > 1 ? 20 : 0);
    default:
      // An introduction stays with its table or diagram.
      return (
        heightOf(block) + (rest[0]?.type === "table" || rest[0]?.type === "pictures" ? estimateLeadHeight(rest) : 0)
      );
  }
}

export function staysOnOnePage(table: TableBlock): boolean {
  return table.isUnbroken === true && heightOf(table) < 0.8 * textArea.height;
}

export const estimateCaptionHeight = (captions: readonly string[], width: number): number =>
  sum(captions.map((caption) => textHeight(caption, fontSizes.note, width)));

function textHeight(text: string, size: number, width: number = textArea.width, weight: 400 | 600 = 400): number {
  if (text === "") return 0;
  return sum(wrapText(text, { size, weight }, width).map(({ lines }) => lines.length)) * size * lineHeight;
}

function heightOf(block: Block): number {
  const { title, heading, verdict, metric, body, table, note } = fontSizes;
  const { width } = textArea;
  switch (block.type) {
    case "heading":
      return block.level === 1 ? textHeight(block.text, title, width, 600) : 10 + heading * lineHeight;
    case "text":
      return 6 + textHeight(plainText(block.runs), block.as === "subtitle" ? note : body);
    case "list":
      return 6 + sum(block.items.map((runs) => 3 + textHeight(plainText(runs), body, width - 14)));
    case "verdict": {
      const bannerHeight = ({ text = "", detail = "" }, detailSize: number, textWidth: number) =>
        24 + textHeight(text, verdict, textWidth, 600) + textHeight(detail, detailSize, textWidth);
      const labelWidth = 46 + 8 * block.label.length;
      return Math.max(
        bannerHeight(block, body, width - labelWidth - (block.warning === undefined ? 0 : warningWidth + 6)),
        bannerHeight(block.warning ?? {}, note, warningWidth - 20),
      );
    }
    case "tiles":
      return (
        22 +
        (metric + note) * lineHeight +
        maxOf(block.items, ({ likely, explanation }) =>
          sum([likely, explanation].map((line) => textHeight(line, note, width / 4 - 22))),
        )
      );
    case "pictures":
      return sum(
        block.items.map(
          ({ height = maxImageHeight, captions = [] }) => 12 + height + estimateCaptionHeight(captions, width),
        ),
      );
    case "chart":
      return 12 + (block.image.height ?? 0);
    case "bars":
      return sum(
        block.items.map(
          ({ label: name, text, segments }) =>
            18 +
            Math.max(textHeight(name, table, width / 2 - 4, 600), textHeight(text, table, width / 2 - 4)) +
            textHeight(segments.map(({ label }) => label).join(" mmm "), note),
        ),
      );
    case "table":
      return 6 + sum([block.columns.map(({ title: text }) => text), ...block.rows].map((row) => rowHeight(row, block)));
    case "appendix":
      return estimateHeight(block.blocks);
  }
}

function rowHeight(row: readonly Cell[], { widths }: TableBlock): number {
  const heights = row.map((cell, index) => {
    const { text, note = "", isStrong, tone = "info" } = richCell(cell);
    const width = textArea.width * (widths?.[index] ?? 1 / row.length) - 8;
    const weight = isStrong === true || tone !== "info" ? 600 : 400;
    return textHeight(text, fontSizes.table, width, weight) + textHeight(note, fontSizes.note, width);
  });
  return 6.5 + Math.max(...heights);
}
