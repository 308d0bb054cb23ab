import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import type { MetricTile } from "#src/analysis/metrics/metric-tile.ts";
import { joinNonEmpty, sumBy, unique } from "#src/core/util/collections.ts";
import type { Column } from "../markdown-text.ts";
import type { Orientation } from "./page-layout.ts";

/** A report as plain data, with no markup in its text. Writers depend only on blocks, not on designs. */
export interface ReportDocument {
  readonly title: string;
  /** An ISO 8601 date, such as 2026-12-22. */
  readonly writtenOn: string;
  readonly blocks: readonly Block[];
}

/** A span of inline text. */
export interface Run {
  readonly text: string;
  readonly isStrong?: true;
}

/** How a result compares with its target. `info` means that it has none. */
export type Tone = MetricTile["status"];

/** One of the four key metrics. */
export interface Tile {
  readonly label: string;
  readonly value: string;
  readonly unit: string;
  /** The likely range. Empty if there is none. */
  readonly likely: string;
  readonly explanation: string;
  readonly tone: Tone;
}

export interface ReportImage {
  readonly svg: string;
  readonly alt: string;
  /** The printed size in points. Without it, the image is scaled to fit the page. */
  readonly width?: number;
  readonly height?: number;
}

export interface ReportDiagram extends ReportImage {
  readonly name: string;
  /** The diagram as a Mermaid flowchart, for viewers that can't show inline images. */
  readonly flowchart: string;
  /** The ID that the links to this view lead to. */
  readonly anchor?: string | undefined;
  /** Paragraphs of small text below the diagram. */
  readonly captions?: readonly string[];
  /** Set if the diagram prints on a page of its own, with its name as the heading. */
  readonly page?: Orientation;
}

/** A bar that's divided into segments, from left to right. Their fractions sum to 1. */
export interface Bar {
  readonly label: string;
  readonly text: string;
  readonly segments: readonly {
    readonly fraction: number;
    readonly label: string;
    readonly color: keyof DiagramPalette;
  }[];
}

export interface RichCell {
  readonly text: string;
  readonly isStrong?: boolean;
  readonly tone?: Tone;
  /** Smaller text below `text`. */
  readonly note?: string;
  /** Replaces `note` in Markdown, where it follows `text` in parentheses. */
  readonly inlineNote?: string;
  /** Draws a bar beside the text, filled to this fraction. */
  readonly meter?: number;
  /** The meaning of `tone`, for screen readers. */
  readonly toneLabel?: string | undefined;
  /** The number to sort by. A column that has one is aligned as numbers. */
  readonly value?: number | null;
  /** In the editor, the cell opens this metric's explanation. */
  readonly metric?: MetricReference | undefined;
  readonly metricTitle?: string;
  /** In the editor, a row selects the components and connections of its first cell. */
  readonly nodes?: readonly string[];
  readonly edges?: readonly string[];
}

export type Cell = string | RichCell;

/** Titles a first column whose cells name metrics instead of their subjects. */
export const metricColumn = "Metric";

export interface TableBlock {
  readonly type: "table";
  /** The name for screen readers. */
  readonly label?: string;
  readonly columns: readonly Column[];
  readonly rows: readonly (readonly Cell[])[];
  /** Each column's fraction of the page width. By default, widths follow the content. */
  readonly widths?: readonly number[];
  /** Keeps the table on one page, if it fits one. */
  readonly isUnbroken?: boolean;
  /** For each row, the anchor IDs that components in the diagram use to link to it. */
  readonly anchors?: readonly (readonly string[])[];
}

export type Block =
  | { readonly type: "heading"; readonly level: 1 | 2 | 3; readonly id: string; readonly text: string }
  | { readonly type: "text"; readonly runs: readonly Run[]; readonly as?: "subtitle" | "verdict" }
  | { readonly type: "list"; readonly items: readonly (readonly Run[])[]; readonly label?: string }
  /** A banner. `label` is one or two words, such as "Pass". */
  | {
      readonly type: "verdict";
      readonly tone: Tone;
      readonly label: string;
      readonly text: string;
      readonly detail: string;
      /** A second banner beside the first. */
      readonly warning?: { readonly tone: Tone; readonly text: string; readonly detail: string };
    }
  | { readonly type: "tiles"; readonly items: readonly Tile[] }
  /** Diagrams of one design in several states. An HTML report shows one state at a time. */
  | { readonly type: "pictures"; readonly items: readonly ReportDiagram[] }
  /** Markdown shows `mermaid` and `data` instead of the image. */
  | { readonly type: "chart"; readonly image: ReportImage; readonly data: Blocks; readonly mermaid?: string }
  | { readonly type: "bars"; readonly items: readonly Bar[] }
  | TableBlock
  /** Reference material, collapsed by default. */
  | { readonly type: "appendix"; readonly id: string; readonly title: string; readonly blocks: readonly Block[] };

export type Blocks = readonly Block[];

export function heading(level: 1 | 2 | 3, text: string, id = slugify(text)): Block {
  return { type: "heading", level, id, text };
}

/** Creates the subtitle or the verdict paragraph. */
export function lead(as: "subtitle" | "verdict", content: string): Block {
  return { type: "text", runs: [{ text: content }], as };
}

export const strong = (text: string): Run => ({ text, isStrong: true });

const runOf = (content: string | Run): Run => (typeof content === "string" ? { text: content } : content);

/** Creates a paragraph, or no block if the text is empty. */
export function text(...contents: readonly (string | Run)[]): Blocks {
  const runs = contents.map(runOf).filter((run) => run.text !== "");
  return runs.length === 0 ? [] : [{ type: "text", runs }];
}

/** Creates a paragraph for each text that isn't empty. */
export const paragraphs = (...texts: readonly string[]): Blocks => texts.flatMap((content) => text(content));

export const plainText = (runs: readonly Run[]): string => runs.map((run) => run.text).join("");

type ListItems = readonly (string | readonly (string | Run)[])[];

/** Creates a list, or no block if there are no items. */
export function list(items: ListItems): Blocks {
  if (items.length === 0) return [];
  return [{ type: "list", items: items.map((item) => (typeof item === "string" ? [item] : item).map(runOf)) }];
}

/** Puts a heading above the blocks, unless there are none. */
export function titled(level: 2 | 3, title: string, blocks: Blocks): Blocks {
  return blocks.length === 0 ? [] : [heading(level, title), ...blocks];
}

export function titledList(title: string, items: ListItems): Blocks {
  return titled(
    3,
    title,
    list(items).map((block) => ({ ...block, label: title })),
  );
}

/** Lists lines of text by label, and omits the null ones. If a label has several lines, they go below it. */
export function factList(facts: Readonly<Record<string, readonly (string | null)[]>>): Blocks {
  return list(
    Object.entries(facts).flatMap(([label, all]) => {
      const lines = unique(all).filter((line) => line !== null);
      return lines.length === 0 ? [] : [[strong(`${label}:`), `${lines.length > 1 ? "\n" : " "}${lines.join("\n")}`]];
    }),
  );
}

export const richCell = (cell: Cell = ""): RichCell => (typeof cell === "string" ? { text: cell } : cell);

/**
 * Creates a table, or no block if there are no rows. Drops empty columns and detects numeric columns from their cells.
 */
export function table(head: readonly string[], rows: readonly (readonly Cell[])[]): readonly TableBlock[] {
  const isNumeric = (index: number) =>
    rows.some((row) => richCell(row[index]).value !== undefined) ||
    rows.every((row) => isAmount(richCell(row[index]).text));
  return sizedTable(
    head.map((title, index) => [title, 1, isNumeric(index) ? "number" : "text"]),
    rows,
  ).map(({ widths: _, ...block }) => block);
}

/** Like `table`, but each column has a relative width and an alignment. */
export function sizedTable(
  head: readonly (readonly [title: string, width: number, kind?: Column["kind"]])[],
  rows: readonly (readonly Cell[])[],
): readonly TableBlock[] {
  if (rows.length === 0) return [];
  const filled = head.flatMap(([title, width, kind = "text"], index) =>
    rows.some((row) => richCell(row[index]).text !== "") ? [{ title, width, kind, index }] : [],
  );
  const totalWidth = sumBy(filled, ({ width }) => width);
  return [
    {
      type: "table",
      columns: filled.map(({ title, kind }) => ({ title, kind })),
      widths: filled.map(({ width }) => width / totalWidth),
      rows: rows.map((row) => filled.map(({ index }) => row[index] ?? "")),
    },
  ];
}

/** Creates small, muted text that explains a table or a chart, or no block if all sentences are empty. */
export function caption(...sentences: readonly string[]): Blocks {
  const content = joinNonEmpty(sentences, " ");
  return content === "" ? [] : [lead("subtitle", content)];
}

/** Returns up to `maxCount` items, followed by the number of omitted ones. */
export function firstItems(items: readonly string[], maxCount: number): readonly string[] {
  return items.length <= maxCount ? items : [...items.slice(0, maxCount), `(${items.length - maxCount} more)`];
}

/** Returns true for a number with an optional unit, or a placeholder: "38,200/s", "12 days", "–". */
function isAmount(cell: string): boolean {
  return (
    cell === "" ||
    cell === "–" ||
    /^[<>−÷$€£¥\s]*\d[\d\s.,]*(?:[kMB]\s)?(?:\p{L}{0,5}|[%×])(?:\/\p{L}{1,4})?$/u.test(cell)
  );
}

/** Converts text to a URL fragment of lowercase letters, digits, and hyphens. */
export function slugify(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, "-")
    .replace(/^-|-$/g, "");
}
