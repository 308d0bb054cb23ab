import { maxOf } from "#src/core/util/collections.ts";
import { type Block, type Blocks, type Cell, plainText, richCell, type TableBlock } from "./document.ts";

/**
 * Writes headings, paragraphs, lists, and tables as lines for a terminal. Paragraphs and lists wrap at `width`
 * characters.
 */
export function writeText(blocks: Blocks, width = Number.POSITIVE_INFINITY): readonly string[] {
  return blocks.flatMap((block, index) => {
    const previous = blocks[index - 1]?.type ?? "heading";
    const isAttached = previous === "heading" || (block.type === "text" && previous === "text");
    return [...(isAttached ? [] : [""]), ...blockLines(block, width)];
  });
}

function blockLines(block: Block, width: number): readonly string[] {
  switch (block.type) {
    case "heading":
      return wrapLine("", block.text, width);
    case "text":
      return wrapLine("", plainText(block.runs), width);
    case "list":
      return block.items.flatMap((runs) => wrapLine("  - ", plainText(runs), width));
    case "table":
      return tableLines(block);
    default:
      throw new Error(`A terminal can't show a ${block.type} block.`);
  }
}

function tableLines({ columns, rows }: TableBlock): readonly string[] {
  const lines = [columns.map(({ title }) => title), ...rows.map((row) => row.map(formatCell))];
  const padded = columns.map(({ kind }, column) => {
    const cells = lines.map((line) => line[column] ?? "");
    const width = maxOf(cells, ({ length }) => length);
    return cells.map((cell) => (kind === "number" && column > 0 ? cell.padStart(width) : cell.padEnd(width)));
  });
  return lines.map((_, row) =>
    padded
      .map((cells) => cells[row])
      .join("  ")
      .trimEnd(),
  );
}

function formatCell(cell: Cell): string {
  const { text, note } = richCell(cell);
  return note ? `${text} (${note})` : text;
}

/** Wraps text at spaces, and indents the later lines to the end of the prefix. */
export function wrapLine(prefix: string, text: string, width: number): readonly string[] {
  const [first = "", ...words] = text.split(" ");
  const lines: string[] = [];
  let line = prefix + first;
  for (const word of words) {
    if (line.length + 1 + word.length <= width) line += ` ${word}`;
    else {
      lines.push(line);
      line = " ".repeat(prefix.length) + word;
    }
  }
  return [...lines, line];
}
