import { type Block, type ListItem, parseNote, textOf } from "#src/core/design/text/markdown.ts";
import { keyBy, maxOf } from "#src/core/util/collections.ts";

export const bulletOf = ({ marker }: ListItem): string => `${marker.replace(/^[-*+]$/, "•")} `;

/** Writes a note for a tool that has only plain text. A table's columns line up in a monospace font. */
export function toNoteText(blocks: readonly Block[]): string {
  const lines = blocks.flatMap((block) => {
    if (block.type === "list")
      return block.items.map((item) => bulletOf(item) + toNoteText(item.blocks).replaceAll("\n", "\n  "));
    if (block.type !== "table") return textOf(block.spans);
    const rows = block.rows.map((row) => row.map(textOf));
    const widths = block.align.map((_, column) => maxOf(rows, (row) => row[column]?.length ?? 0));
    return rows.map((row) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(" | "));
  });
  return lines.join("\n");
}

const withoutMarkup = (text: string): string => text.replace(/^ *[-+] |[\s*`#|•\p{C}]/gmu, "");

/** Returns the Markdown of a note that another tool displays. The lines that weren't edited keep their formatting. */
export function restoreMarkdown(displayed: string, exported: string): string {
  if (withoutMarkup(displayed) === withoutMarkup(toNoteText(parseNote(exported)))) return exported;
  // No tool displays the row of hyphens below a table's header, so it stays with the header.
  const lines = exported.split(/\n(?![ :|-]+$)/m);
  const originals = keyBy(lines, (line) => withoutMarkup(line.replace(/\n.*/s, "")));
  const restore = (line: string): string => originals.get(withoutMarkup(line)) ?? line.replace("• ", "- ");
  return displayed
    .split("\n")
    .map((line) => line && restore(line))
    .join("\n");
}
