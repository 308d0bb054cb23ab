/** Splits a table row into cells at unescaped pipes. */
export const cellsOf = (line: string): readonly string[] => line.slice(1, -1).split(/(?<!(?:^|[^\\])(?:\\\\)*\\)\|/);

/** Returns the rows whose cell count differs from their table's header. */
export function findMalformedRows(markdown: string): readonly string[] {
  let columns = 0;
  return markdown.split("\n").filter((line) => {
    if (!line.startsWith("|")) columns = 0;
    else if (columns === 0) columns = cellsOf(line).length;
    return columns > 0 && cellsOf(line).length !== columns;
  });
}
