import { wrapText } from "#src/core/design/geometry/wrap-text.ts";
import { sum } from "#src/core/util/collections.ts";
import { type Block, type Blocks, type Cell, richCell, type TableBlock } from "./document.ts";
import { fontSizes, lineHeight, textArea } from "./page-layout.ts";

/**
 * Estimates the printed height of blocks in points, so that a report can fit its page limit before a writer lays it
 * out. The spacing follows `report-style.ts` and `typst-style.ts`.
 */
export function estimateHeight(blocks: Blocks): number {
  return sum(blocks.map(heightOf));
}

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
      return 6 + textHeight(block.runs.map(({ text }) => text).join(""), block.as === "subtitle" ? note : body);
    case "list":
      return (
        6 + sum(block.items.map((runs) => 3 + textHeight(runs.map(({ text }) => text).join(""), body, width - 14)))
      );
    case "verdict":
      return 24 + textHeight(block.text, verdict, width - 100, 600) + textHeight(block.detail, body, width - 100);
    case "tiles":
      return (
        22 +
        (metric + note) * lineHeight +
        Math.max(...block.items.map(({ explanation }) => textHeight(explanation, note, width / 4 - 22)))
      );
    case "pictures":
      return sum(block.items.map(({ height = textArea.height / 2 }) => 12 + height));
    case "chart":
      return 12 + (block.image.height ?? 0);
    case "bars":
      return sum(
        block.items.map(
          ({ segments }) =>
            18 + table * lineHeight + textHeight(segments.map(({ label }) => label).join(" mmm "), note),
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
    const { text, note = "", isStrong, tone } = richCell(cell);
    const width = textArea.width * (widths?.[index] ?? 1 / row.length) - 8;
    const weight = isStrong === true || tone !== undefined ? 600 : 400;
    return textHeight(text, fontSizes.table, width, weight) + textHeight(note, fontSizes.note, width);
  });
  return 6.5 + Math.max(...heights);
}
