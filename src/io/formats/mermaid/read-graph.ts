import type { GraphReader, SourceFile } from "../../import/graph-reader.ts";
import { firstLineOf } from "../../import/graph-reader.ts";
import { ReadError } from "../../import/read-error.ts";
import { applyC4Macro, parseMacro, warnAboutUndeclared } from "../chart/c4-macros.ts";
import { Chart } from "../chart/chart.ts";
import { parseLabel, removeQuotes } from "../chart/label.ts";
import { type Page, readPages } from "../chart/read-pages.ts";
import { type SourceLine, splitLines } from "../chart/source-lines.ts";
import { readArchitecture } from "./architecture.ts";
import { diagramHeader, flowchartStatement, otherHeader, sequenceStatement } from "./detect.ts";
import { readFlowchart } from "./flowchart.ts";
import { readSequence } from "./sequence.ts";

/** One parser per group of `diagramHeader`. */
const parsers = [readFlowchart, readArchitecture, readC4, readSequence] as const;

/** Matches the end of a code block in Markdown, HTML, Hugo, Azure DevOps, or AsciiDoc. */
const blockEnd = /^(?:```|~~~|:::$|-{4,}$|\.{4}$|<\/(?:pre|div)>$|\{\{[<%] ?\/mermaid)/;

export const readGraph: GraphReader = (input) => readPages(input, () => input.files.flatMap(findPages));

/** A diagram runs from its header to the end of its code block, the next header, or the end of the file. */
function findPages(file: SourceFile): readonly Page[] {
  const lines = splitLines(file);
  const pages: Page[] = [];
  let body: SourceLine[] | null = null;
  let heading: string | undefined;
  let title: string | undefined;
  for (const [index, { text, at }] of lines.entries()) {
    const header = /^(?:flow|graph|arch|C4|seq)/.test(text) ? matchHeader(lines, index) : null;
    if (header !== null) {
      const type = header.findLastIndex((group) => group !== undefined) - 1;
      const [own, ownTitle] = [[{ text: text.slice(header[0].length).trim(), at }], title];
      const read = (): Chart => {
        const chart = new Chart();
        chart.title = ownTitle;
        parsers[type]?.(chart, own);
        return chart;
      };
      // A sequence diagram shows only one flow.
      pages.push({ at, name: title ?? heading, weight: parsers[type] === readSequence ? 0.3 : 1, read });
      [body, title] = [own, undefined];
    } else if (blockEnd.test(text) || otherHeader.test(text)) [body, title] = [null, undefined];
    else if (body !== null) body.push({ text, at });
    else if (text.startsWith("title:")) title = parseLabel(removeQuotes(text.slice("title:".length)));
    else if (/^#{1,6} /.test(text)) heading = parseLabel(text.replace(/^#+/, ""));
  }
  return pages.length > 0 ? pages : [{ at: firstLineOf(file), read: () => readWithoutHeader(file, lines) }];
}

function readWithoutHeader({ path, text }: SourceFile, lines: readonly SourceLine[]): Chart {
  const other = lines.find((line) => otherHeader.test(line.text));
  const parse = sequenceStatement.test(text) ? readSequence : flowchartStatement.test(text) ? readFlowchart : null;
  if (other !== undefined || parse === null) {
    const at = (other ?? lines.find((line) => /^.{3}mermaid/.test(line.text)))?.at ?? { file: path, line: 1 };
    throw new ReadError("Only Mermaid flowcharts and architecture, C4, and sequence diagrams can be imported.", at);
  }
  const chart = new Chart();
  parse(
    chart,
    lines.map((line) => (blockEnd.test(line.text) ? { ...line, text: "" } : line)),
  );
  return chart;
}

function matchHeader(lines: readonly SourceLine[], index: number): RegExpExecArray | null {
  const start = lines.slice(index, index + 4).map(({ text }) => text.slice(0, 300));
  const header = diagramHeader.exec(start.join("\n"));
  return header?.index === 0 ? header : null;
}

function readC4(chart: Chart, lines: readonly SourceLine[]): void {
  for (const [index, { text, at }] of lines.entries()) {
    if (text.startsWith("}")) chart.close();
    if (text.startsWith("title ")) chart.title = parseLabel(text.slice("title ".length));
    const macro = parseMacro(text);
    if (macro === null) {
      if (/^\w+\(/.test(text)) chart.warn("This line was skipped because a parenthesis or quote isn't closed.", at);
    } else applyC4Macro(chart, { ...macro, opensBlock: macro.opensBlock || lines[index + 1]?.text === "{" }, at);
  }
  warnAboutUndeclared(chart);
}
