/** Columns whose text can contain a separator or a line break. */
const freeText = /^(?:label|(?:thread)?name|\w+message|url|error|check|group)$/;
const plainText = /^(?:(?:data)?type|proto|scenario|body|attack)$/;

/** The result outweighs all other columns. If a row can be read both ways, it's a failure. */
function misfitOf(column: string, cell: string): number {
  if (column === "success" || column === "expectedresponse")
    return /^false$/i.test(cell) ? 0 : /^true$/i.test(cell) ? 100 : 200;
  if (column === "method") return /^[A-Z]+$/.test(cell) ? 0 : 2;
  if (freeText.test(column)) return Number(/^\d+$/.test(cell));
  if (plainText.test(column) || /^(?:[\d.,]+%?$|Non HTTP)/.test(cell)) return 0;
  return cell === "" ? 1 : 2;
}

/** Joins the pieces of unquoted text, so that the other cells fit their columns best. Unused cells stay at the end. */
export function realignCells(
  cells: readonly string[],
  columns: readonly string[],
  separator: string,
): readonly string[] {
  // For each number of extra cells used so far: the lowest misfit, and the index at which each column then ends.
  let paths = cells.slice(columns.length - 1).map((_, extra) => ({ misfit: extra && 1e9, ends: [] as number[] }));
  for (const [index, column] of columns.entries()) {
    let best: (typeof paths)[number] | undefined;
    paths = paths.map((path, extra) => {
      const misfit = path.misfit + misfitOf(column, cells[index + extra]?.trim() ?? "");
      if (!best || !freeText.test(column) || misfit < best.misfit) best = { misfit, ends: path.ends };
      return { misfit: best.misfit, ends: [...best.ends, index + extra + 1] };
    });
  }
  const { ends } = paths.reduce((best, path) => (path.misfit < best.misfit ? path : best));
  return [...ends.map((end, index) => cells.slice(ends[index - 1], end).join(separator)), ...cells.slice(ends.at(-1))];
}
