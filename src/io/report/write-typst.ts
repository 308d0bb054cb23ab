import { maxOf, sum, sumBy } from "#src/core/util/collections.ts";
import { withNoBreakNumbers } from "#src/core/util/no-break-numbers.ts";
import { readFromSvg } from "../embedded-design.ts";
import { readSvgSize } from "../image-size.ts";
import { rightToLeftRun, toneColors, toPercentLength } from "./block-format.ts";
import {
  type Block,
  type Blocks,
  type Cell,
  type ReportDiagram,
  type ReportDocument,
  type ReportImage,
  type Run,
  richCell,
  type TableBlock,
} from "./document.ts";
import { staysOnOnePage } from "./estimate-height.ts";
import { maxImageHeight, type PaperSize, textArea } from "./page-layout.ts";
import { toPrintSvg } from "./report-diagram.ts";
import { typstStyle } from "./typst-style.ts";

/**
 * Writes a report as Typst source, along with the files that it references. All text is written as string literals, so
 * it can't inject markup or code.
 */
export function writeTypst(
  { title, writtenOn, blocks }: ReportDocument,
  paper: PaperSize,
): { source: string; files: ReadonlyMap<string, string> } {
  const files = new Map<string, string>();
  const draw: Draw = (image) => {
    const name = `drawing-${files.size}.svg`;
    const { width, height } = readSvgSize(image.svg);
    files.set(name, toPrintSvg(image));
    const printedWidth = image.width ?? Math.min(textArea.width, 0.7 * width, (maxImageHeight * width) / height);
    return `#drawing("${name}", ${toStringLiteral(image.alt)}, ${printedWidth.toFixed(2)}pt)`;
  };
  const [year, month, day] = writtenOn.split("-").map(Number);
  const appendix = blocks.filter(({ type }) => type === "appendix");
  const [diagram] = blocks.flatMap((block) => (block.type === "pictures" ? block.items : []));
  const design = diagram === undefined ? null : readFromSvg(diagram.svg);
  const attachment = attachDesign(design, files);
  const source = [
    `#set document(title: ${toStringLiteral(title)}, date: datetime(year: ${year}, month: ${month}, day: ${day}))`,
    typstStyle(paper, design !== null),
    attachment,
    renderBlocks(
      blocks.filter(({ type }) => type !== "appendix"),
      draw,
    ),
    appendix.length === 0
      ? ""
      : '#heading(level: 2, "Appendix")\n#outline(title: none, target: <appendix>, indent: 0pt)',
    renderBlocks(appendix, draw),
  ].join("\n\n");
  return { source, files };
}

/** Adds a design file to a document's files, and returns the markup that attaches it to the PDF. */
export function attachDesign(designFile: string | null, files: Map<string, string>): string {
  if (designFile === null) return "";
  files.set("design.plimsoll.json", designFile);
  return '#pdf.attach("design.plimsoll.json", relationship: "source", mime-type: "application/json", description: "Design file")';
}

type Draw = (image: ReportImage) => string;

const renderBlocks = (blocks: Blocks, draw: Draw): string =>
  blocks
    .map((block, index) => {
      const introducesTable =
        block.type === "text" && blocks[index - 1]?.type === "heading" && blocks[index + 1]?.type === "table";
      return introducesTable ? `#block(sticky: true)[${renderBlock(block, draw)}]` : renderBlock(block, draw);
    })
    .join("\n\n");

function renderBlock(block: Block, draw: Draw): string {
  switch (block.type) {
    case "heading":
      return `#heading(level: ${block.level}, ${toStringLiteral(block.text)})`;
    case "text":
      return `#${block.as ?? "par"}(${content(block.runs)})`;
    case "list":
      return `#list(${block.items.map(content).join(", ")})`;
    case "verdict": {
      const { tone, label, text, detail, warning } = block;
      const second =
        warning && `(palette.${toneColors[warning.tone]}, ${toStringLiterals([warning.text, warning.detail])})`;
      return `#banner(palette.${toneColors[tone]}, ${toStringLiterals([label, text, detail])} warning: ${second ?? "none"})`;
    }
    case "tiles":
      return `#tiles(${block.items
        .map(
          ({ label, value, unit, likely, explanation, tone }) =>
            `(${toStringLiterals([label, value, unit, likely, explanation])} palette.${toneColors[tone]})`,
        )
        .join(", ")})`;
    case "pictures":
      return block.items.map((diagram) => renderDiagram(diagram, block.items.length > 1, draw)).join("\n");
    case "chart":
      return draw(block.image);
    case "bars":
      return block.items
        .map(({ label, text, segments }) => {
          const pieces = segments.map(
            (segment) =>
              `(${toPercentLength(segment.fraction)}, palette.${segment.color}, ${toStringLiteral(segment.label)})`,
          );
          return `#bar(${toStringLiterals([label, text])} ${pieces.join(", ")})`;
        })
        .join("\n");
    case "table": {
      const alignments = block.columns.map(({ kind }) => (kind === "number" ? "right," : "left,")).join("");
      const widths = (block.widths ?? computeColumnWidths(block)).map((width) => `${width.toFixed(3)}fr,`).join("");
      // Allow page breaks in cells only if a cell might be taller than a page.
      const isBreakable = block.rows.some((row) => row.some((cell) => richCell(cell).text.length > 900));
      const rows = block.rows.map((row) => row.map((cell) => `${renderCell(cell)},`).join(""));
      const isShort = staysOnOnePage(block) || (rows.length <= 4 && rows.join("").length < 600);
      return `#rows((${widths}), (${alignments}), ${isBreakable}, ${isShort}, (${toStringLiterals(block.columns.map(({ title }) => title))}),\n${rows.join("\n")})`;
    }
    case "appendix":
      return `#heading(level: 2, ${toStringLiteral(block.title)}) <appendix>\n\n${renderBlocks(block.blocks, draw)}`;
  }
}

function renderDiagram(diagram: ReportDiagram, hasAlternatives: boolean, draw: Draw): string {
  const { name, page, captions = [] } = diagram;
  const title = (level: number) => `#heading(level: ${level}, ${toStringLiteral(name)})`;
  const body =
    draw(diagram) + (captions.length === 0 ? "" : `#subtitle((${toStringLiterals(captions)}).join(linebreak()))`);
  if (page !== undefined) return `#diagram-page(${page === "landscape"})[${title(2)}${body}]`;
  return (hasAlternatives ? title(3) : "") + body;
}

function renderCell(cell: Cell): string {
  if (typeof cell === "string") return toStringLiteral(cell);
  const { text, note = "", isStrong = false, tone = "info", meter } = cell;
  const color = tone === "info" ? "none" : `palette.${toneColors[tone]}`;
  return `cell(${toStringLiterals([text, note])} ${isStrong}, ${color}, ${meter === undefined ? "none" : toPercentLength(meter)})`;
}

const charsPerLine = 115;

/**
 * Computes relative column widths. If the rows don't fit on one line, each column gets its longest word, and longer
 * text gets more of the remaining width.
 */
function computeColumnWidths({ columns, rows }: TableBlock): readonly number[] {
  const longest = (texts: readonly string[]) => maxOf(texts, ({ length }) => length + 3, 0);
  const measured = columns.map(({ title }, index) => {
    const cells = rows.map((row) => richCell(row[index]).text);
    return {
      whole: longest([title, ...cells]),
      cell: longest(cells),
      word: Math.min(30, longest([title, ...cells].flatMap((cell) => cell.split(" ")))),
    };
  });
  if (sumBy(measured, ({ whole }) => whole) <= charsPerLine) return measured.map(({ whole }) => whole);
  const spareWidth = Math.max(0, charsPerLine - sumBy(measured, ({ word }) => word));
  const weights = measured.map(({ cell, word }) => Math.max(0.1, cell - word) ** 0.7);
  return measured.map(({ word }, index) => word + (spareWidth * (weights[index] ?? 0)) / sum(weights));
}

const content = (runs: readonly Run[]): string =>
  `[${runs.map(({ text, isStrong }) => `#${isStrong === true ? "strong" : "text"}(${toStringLiteral(text)})`).join("")}]`;

const toStringLiterals = (texts: readonly string[]): string =>
  texts.map((text) => `${toStringLiteral(text)},`).join("");

/**
 * Writes a Typst string literal. Adds a left-to-right mark after right-to-left text, so that following digits and
 * punctuation keep their order.
 */
function toStringLiteral(text: string): string {
  const printable = withNoBreakNumbers(text)
    .replace(/[\t\n\r]+/g, " ")
    .replace(/[\p{Cc}\p{Cs}\p{Bidi_Control}]/gu, "");
  return `"${printable.replace(/["\\]/g, "\\$&").replace(rightToLeftRun, "$&\u200e")}"`;
}
