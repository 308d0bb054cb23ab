import { roundToDigits } from "#src/core/util/numbers.ts";

export type Cell = string | number | boolean | null;

/** Prevents formula injection by prefixing an apostrophe to text that a spreadsheet would evaluate. */
export const escapeFormula = (text: string): string => (/^(?:\s*[=+\-@]|[\t\r])/.test(text) ? `'${text}` : text);

function formatCell(cell: Cell): string {
  if (typeof cell === "string") return `"${escapeFormula(cell).replaceAll('"', '""')}"`;
  if (typeof cell === "boolean") return String(cell);
  return cell !== null && Number.isFinite(cell) ? String(round(cell)) : "";
}

/**
 * Rounds to 6 significant digits, but never before the decimal point. A fraction close to 1, such as an availability,
 * gets 6 digits after its nines.
 */
function round(value: number): number {
  if (Math.abs(value) >= 1e6) return Math.round(value);
  if (value > 0.9 && value < 1) return Number((1 - round(1 - value)).toFixed(12));
  return roundToDigits(value, 6);
}

/** Formats rows as RFC 4180 CSV, with a byte order mark so that Excel detects UTF-8. */
export const formatCsv = (rows: readonly (readonly Cell[])[]): string =>
  `\ufeff${rows.map((row) => `${row.map(formatCell).join(",")}\r\n`).join("")}`;
