import { type AppliedText, runTextsOf } from "#src/core/design/geometry/exact-text.ts";
import { type Block, type Span, textOf } from "#src/core/design/text/markdown.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { escapeXml, num } from "../../svg/svg-text.ts";
import { bulletOf } from "../note-text.ts";
import { htmlToText } from "./html-to-text.ts";

/** Writes a note as a draw.io label. All of the user's text is escaped. */
export function toNoteHtml(blocks: readonly Block[]): string {
  return blocks.map(blockHtml).join("<br>");
}

function blockHtml(block: Block): string {
  if (block.type === "list") return block.items.map((item) => bulletOf(item) + toNoteHtml(item.blocks)).join("<br>");
  if (block.type === "heading") return `<big><strong>${spansHtml(block.spans)}</strong></big>`;
  if (block.type !== "table") return spansHtml(block.spans);
  const rows = block.rows.map((row, index) => {
    const tag = index === 0 ? "th" : "td";
    return `<tr>${row.map((cell) => `<${tag}>${spansHtml(cell)}</${tag}>`).join("")}</tr>`;
  });
  return `<table border="1" cellpadding="4" style="width:100%;border-collapse:collapse;font-size:inherit">${rows.join("")}</table>`;
}

function spansHtml(spans: readonly Span[]): string {
  const pieces = spans.map((span) => {
    const html = escapeXml(textOf([span])).replaceAll("\n", "<br>");
    const tag = (span.isCode && "code") || (span.isBold && "b") || (span.isItalic && "i");
    return tag ? `<${tag}>${html}</${tag}>` : html;
  });
  return pieces.join("");
}

/** Writes an imported text with the font of each run. */
export function toRunsHtml(drawn: AppliedText): string {
  const texts = runTextsOf(drawn);
  const spans = drawn.layout.runs.map(({ size = 1, bold, italic, monospace, color }, index) => {
    const font = [
      `font-size:${num(size * drawn.fontSize)}px`,
      `font-weight:${bold ? "bold" : "normal"}`,
      italic && "font-style:italic",
      monospace && "font-family:monospace",
      color && drawn.hasColors && `color:${color}`,
    ];
    return `<span style="${joinNonEmpty(font, ";")}">${escapeXml(texts[index] ?? "").replaceAll("\n", "<br>")}</span>`;
  });
  return spans.join("");
}

/** Reads an exported note's label, with the Markdown for its bold text, code, and table cells. */
export function fromNoteHtml(html: string): string {
  return htmlToText(
    html
      .replace(/<\/?b>/g, "**")
      .replace(/<\/?code>/g, "`")
      .replace(/<\/?(?:i|strong)>/g, "")
      .replace(/<\/t[dh]>/g, " | "),
  );
}
