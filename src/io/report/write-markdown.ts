import { joinNonEmpty } from "#src/core/util/collections.ts";
import { escapeInlineMarkdown, escapeMarkdown, markdownTable } from "../markdown-text.ts";
import {
  type Block,
  type Blocks,
  type Cell,
  type ReportDiagram,
  type ReportDocument,
  type Run,
  richCell,
} from "./document.ts";

type Lines = readonly string[];

/**
 * Writes a report as GitHub Flavored Markdown. Diagrams become Mermaid flowcharts, because GitHub doesn't show inline
 * images. If `urlOf` is given, diagrams are linked images instead.
 */
export function writeMarkdown(
  { blocks }: ReportDocument,
  urlOf: ((diagram: ReportDiagram) => string) | null = null,
): string {
  const write = (children: Blocks): string =>
    joinNonEmpty(
      children.map((block) => renderBlock(block, urlOf, write).join("\n")),
      "\n\n",
    );
  return `${write(blocks)}\n`;
}

function renderBlock(
  block: Block,
  urlOf: ((diagram: ReportDiagram) => string) | null,
  write: (blocks: Blocks) => string,
): Lines {
  switch (block.type) {
    case "heading":
      return [`${"#".repeat(block.level)} ${escapeInlineMarkdown(block.text).trim()}`];
    case "text":
      return [
        renderRuns(block.as === "verdict" ? block.runs.map(({ text }) => ({ text, isStrong: true })) : block.runs),
      ];
    case "list":
      return block.items.map((runs) => `- ${renderRuns(runs)}`);
    case "verdict":
      return [
        `**${escapeMarkdown(`${block.label.toUpperCase()}: ${block.text}`)}** ${escapeInlineMarkdown(block.detail)}`.trimEnd(),
        ...(block.warning === undefined
          ? []
          : ["", `**${escapeMarkdown(block.warning.text)}:** ${escapeInlineMarkdown(block.warning.detail)}`]),
      ];
    case "tiles":
      return markdownTable(
        block.items.map(({ label }) => ({ title: label, kind: "text" })),
        [
          block.items.map(({ value, unit }) => `${value} ${unit}`),
          ...(block.items.some(({ likely }) => likely !== "") ? [block.items.map(({ likely }) => likely)] : []),
          block.items.map(({ explanation }) => explanation),
        ],
      );
    case "chart":
      return [
        ...(block.mermaid === undefined ? [] : ["```mermaid", block.mermaid.trimEnd(), "```", ""]),
        write(block.data),
      ];
    case "pictures":
      return block.items.flatMap((diagram) => [
        ...(diagram.page === undefined ? [] : [`## ${escapeInlineMarkdown(diagram.name)}`, ""]),
        ...(block.items.length > 1 && diagram.page === undefined ? [`**${escapeMarkdown(diagram.name)}**`, ""] : []),
        ...diagramLines(diagram, urlOf),
        ...(diagram.captions ?? []).flatMap((caption) => ["", escapeMarkdown(caption)]),
        "",
      ]);
    case "bars":
      return block.items.map(({ label, text, segments }) => {
        const legend = segments.map((segment) => segment.label).join(" · ");
        return `- ${escapeMarkdown(`${label}: ${text}${legend === "" ? "" : ` (${legend})`}`)}`;
      });
    case "table":
      return markdownTable(
        block.columns,
        block.rows.map((row) => row.map(formatCell)),
      );
    case "appendix":
      return [
        "<details>",
        `<summary>${escapeMarkdown(block.title)}</summary>`,
        "",
        write(block.blocks),
        "",
        "</details>",
      ];
  }
}

function formatCell(cell: Cell): string {
  const { text, note = "", inlineNote } = richCell(cell);
  if (inlineNote !== undefined) return `${text} (${inlineNote})`;
  return note === "" || text === "" ? text + note : `${text.replace(/\.$/, "")}. ${note}`;
}

function renderRuns(runs: readonly Run[]): string {
  return runs
    .map(({ text, isStrong }, index) => {
      const escaped = index === 0 ? escapeMarkdown(text, "keep-end") : escapeInlineMarkdown(text);
      return isStrong === true ? `**${escaped.trim()}**` : escaped;
    })
    .join("")
    .trimEnd();
}

function diagramLines(diagram: ReportDiagram, urlOf: ((diagram: ReportDiagram) => string) | null): Lines {
  if (urlOf !== null) return [`![${escapeMarkdown(diagram.alt)}](${urlOf(diagram)})`];
  return diagram.flowchart === "" ? [escapeMarkdown(diagram.alt)] : ["```mermaid", diagram.flowchart.trimEnd(), "```"];
}
