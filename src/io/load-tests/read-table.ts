import { normalizeNumberText } from "#src/core/util/amounts/normalize-number-text.ts";
import { interpretNumber } from "#src/core/util/amounts/number-interpretations.ts";
import { ascending, maxBy } from "#src/core/util/collections.ts";
import { ReadError } from "../import/read-error.ts";
import { layoutOfHeader, maxLinesBeforeTable, toColumnKeys } from "./detect-load-test.ts";
import { realignCells } from "./realign-cells.ts";
import { parseDate, toEpochMs } from "./scan-text.ts";

/** A table's current row. Columns are named as by `toColumnKeys`, and "a|b" selects the first that exists. */
export interface Row {
  /** The number of header rows so far, minus one. Each header starts a run. */
  readonly run: number;
  /** True if cells are missing, or if numbers are left over. */
  isMisaligned(): boolean;
  text(column: string): string;
  /** Ignores a "%" or "ms" suffix. Returns NaN for anything else that isn't a number. */
  number(column: string): number;
  /** The same as `number`, for a column that the tool writes without decimals, so that "1.172" can mean 1,172. */
  integer(column: string): number;
  /** In Unix milliseconds. */
  time(column: string): number;
}

const maxColumns = 200;
/** A sample's row starts with its time, which k6 puts after the metric's name. */
const sampleStart = /^"?(?:\w+"?[,;\t]"?)?(?:\d{10}|\d{2,4}[/-]\d\d[/-]\d{2,4}[ T]\d\d:)[\w:.+-]{0,30}"?[,;\t]/m;

/** Splits RFC 4180 text into rows. It tolerates spaces around cells, and quotes inside unquoted cells. */
function* splitRows(text: string, from: number, separator: string): Generator<readonly string[]> {
  const lineEnd = (index: number) => text.indexOf("\n", index) + 1 || text.length + 1;
  for (let start = from; start < text.length;) {
    let end = lineEnd(start);
    let rest: string | null = text.slice(start, end - 1);
    const cells: string[] = [];
    while (cells.length < maxColumns && rest?.includes('"')) {
      let quoted = "";
      if (/^ {0,9}"/.test(rest)) {
        const open = end - 1 - rest.length + rest.indexOf('"');
        let close = text.indexOf('"', open + 1);
        while (close >= 0 && text[close + 1] === '"') close = text.indexOf('"', close + 2);
        const inside = close < 0 ? "" : text.slice(open, close);
        const isCell = close >= 0 && /^ *(?:[,;\t|\n]|$)/.test(text.slice(close + 1, close + 10));
        // A stray quote must not swallow the rows up to the next one.
        if (isCell && (close < end || !sampleStart.test(inside))) {
          quoted = inside.slice(1).replaceAll('""', '"');
          if (close >= end) end = lineEnd(close);
          rest = text.slice(close + 1, end - 1);
        }
      }
      const next: number = rest.indexOf(separator);
      cells.push(quoted + (next < 0 ? rest : rest.slice(0, next)));
      rest = next < 0 ? null : rest.slice(next + 1);
    }
    yield cells.concat(rest?.split(separator, maxColumns) ?? []);
    start = end;
  }
}

/** Appends the lines after an unquoted line break to their sample's row, as more cells. */
function* joinBrokenRows(rows: Iterable<readonly string[]>, widthOf: () => number): Generator<readonly string[]> {
  const isSample = (cells: readonly string[]) => sampleStart.test(`${cells[0]},${cells[1]},`);
  let row: readonly string[] | undefined;
  for (const cells of rows) {
    const isBroken = row && Math.min(row.length, cells.length) < widthOf() && isSample(row) && !isSample(cells);
    if (row && isBroken && row.length < maxColumns && !layoutOfHeader(cells.join())) row = [...row, ...cells];
    else {
      if (row) yield row;
      row = cells;
    }
  }
  if (row) yield row;
}

const digitsOf = (cell: string): RegExpExecArray | null =>
  cell.length > 40
    ? null
    : /^(\d(?:[\d.,' ]*\d)?)(e[+-]?\d+)? ?(?:%|ms)?$/i.exec(normalizeNumberText(cell).trim().replace(/^[.,]/, "0$&"));

/** Returns the decimal separators of the numbers that have only one reading, such as "0,007" and "1.234,5". */
function findDecimalMarks(rows: Iterable<readonly string[]>): ReadonlySet<string> {
  const marks = new Set<string>();
  let budget = 3000;
  for (const cells of rows) {
    for (const cell of cells) {
      // A header such as "99.9%" keeps its period in every locale.
      const digits = (cell.includes("%") ? null : digitsOf(cell))?.[1] ?? "0";
      const [reading, other] = interpretNumber(digits);
      if (reading && !other && reading.value % 1 > 0) marks.add(digits.replace(/\d+$/, "").slice(-1));
    }
    budget -= cells.length;
    if (budget < 0) break;
  }
  return marks;
}

/**
 * Reads a table as a tool or a spreadsheet saved it. The yielded row is one object that changes at each step.
 * @param headerless identifies the first row of a table without a header, and names that row's columns
 */
export function* readTable(
  text: string,
  headerless?: { readonly firstRow: RegExp; readonly nameColumns: (cells: readonly string[]) => readonly string[] },
): Generator<Row> {
  const lines = text.slice(0, 20_000).split("\n", maxLinesBeforeTable);
  const first = lines.find((line) => (headerless ? headerless.firstRow.test(line) : layoutOfHeader(line))) ?? "";
  // Decimal commas and the text in a row can outnumber the separators, but they don't follow its first cell.
  const separator = (headerless && /[,;\t]/.exec(first.replace(/^.{0,3}\d+E/i, ""))?.[0]) ?? mostFrequent(first);
  const start = text.indexOf((headerless && lines.find((line) => line === first || /^\d{13}\D/.test(line))) || first);
  // Without a header, a row of the median length names the columns, because the first one can be broken.
  const examples = [...splitRows(text.slice(start, start + 20_000), 0, separator)].filter((row) =>
    headerless?.firstRow.test(row.join().replaceAll("\n", " ")),
  );
  const example = examples.sort(ascending(({ length }) => length))[(examples.length - 1) >> 1] ?? [];
  const nameColumns = (row: readonly string[], names: readonly string[]) => row.map((_, index) => names[index] ?? "");
  const marks = findDecimalMarks(splitRows(text, start, separator));
  let cells: readonly string[] = [];
  let header: readonly string[] = [];
  let columns = nameColumns(example, headerless?.nameColumns(example) ?? []);
  const indexes = new Map<string, number>();
  const cellOf = (column: string): string => {
    const index = indexes.getOrInsertComputed(column, () =>
      columns.indexOf(column.split("|").find((name) => columns.includes(name)) ?? "?"),
    );
    return cells[index]?.trim() ?? "";
  };
  const parse = (cell: string, isInteger: boolean): number => {
    if (/^\d+(?:\.\d{4,})?$/.test(cell)) return Number(cell);
    const [, digits, exponent = ""] = digitsOf(cell) ?? [];
    if (digits === undefined) return Number.NaN;
    if (!isInteger && /^\d+(?:\.\d{3}){2,}$/.test(digits))
      throw new ReadError(
        "A spreadsheet turned decimals into thousands, as in 12.345.678 for 12.345678. Use the tool's original file.",
      );
    const readings = interpretNumber(digits);
    const mark = digits.at(-4) ?? "";
    const isDecimal = marks.size > 0 ? marks.has(mark) : !isInteger || mark + separator === ".,";
    return Number(`${readings.at(isDecimal || exponent || cell.endsWith("%") ? -1 : 0)?.value}${exponent}`);
  };
  const row = {
    run: headerless ? 0 : -1,
    isMisaligned: () => Boolean(columns[cells.length]) || /^\d/.test(cells[columns.length] ?? ""),
    text: cellOf,
    number: (column: string) => parse(cellOf(column), false),
    integer: (column: string) => parse(cellOf(column), true),
    time: (column: string) => toEpochMs(parse(cellOf(column), true)) || parseDate(cellOf(column)),
  };
  for (cells of joinBrokenRows(splitRows(text, start, separator), () => columns.length)) {
    const isHeader = !headerless && (row.run < 0 || (cells[0] === header[0] && cells[1] === header[1]));
    if (isHeader) {
      header = cells;
      columns = nameColumns(cells, toColumnKeys(cells));
      indexes.clear();
      row.run += 1;
    } else if (cells.length > columns.length) cells = realignCells(cells, columns, separator);
    // Rows without a digit are blank, or have units or a code fence.
    if (!isHeader && cells.some((cell) => /\d/.test(cell))) yield row;
  }
}

function mostFrequent(header: string): string {
  return maxBy([",", ";", "\t", "|"], (separator) => header.split(separator).length) ?? ",";
}
