/** Returns the median CPU time of several runs in milliseconds. CPU time excludes other processes. */
export function medianCpuMs(runs: number, work: (run: number) => void): number {
  const times: number[] = [];
  for (let run = 0; run < runs; run++) {
    const before = process.cpuUsage();
    work(run);
    const { user, system } = process.cpuUsage(before);
    times.push((user + system) / 1000);
  }
  times.sort((first, second) => first - second);
  return times[runs >> 1] ?? 0;
}

export function printRows(title: string, rows: readonly (readonly (string | number)[])[]): void {
  const texts = rows.map((row) => row.map((cell) => (typeof cell === "number" ? cell.toFixed(2) : cell)));
  const widths: number[] = [];
  for (const row of texts) {
    for (const [column, text] of row.entries()) widths[column] = Math.max(widths[column] ?? 0, text.length);
  }
  const lines = texts.map((row) =>
    row.map((text, column) => (column === 0 ? text.padEnd(widths[column] ?? 0) : text.padStart(widths[column] ?? 0))),
  );
  console.log(`\n${title}\n${lines.map((row) => row.join("  ")).join("\n")}`);
}

export function assertRatio(name: string, ratio: number, limit: number): void {
  if (!(ratio <= limit)) throw new Error(`${name}: ${ratio.toFixed(2)} exceeds ${limit}`);
}

/** A measurement, its reference value, and the max allowed ratio. */
export type RatioRow = readonly [name: string, ours: number, other: number, maxRatio: number];

/** Prints all ratios, and then checks each against its limit. */
export function assertRatios(title: string, other: string, rows: readonly RatioRow[]): void {
  const cells = rows.map(([name, ours, theirs, limit]) => [name, ours, theirs, ours / theirs, limit]);
  printRows(title, [["", "measured", other, "ratio", "limit"], ...cells]);
  for (const [name, ours, theirs, limit] of rows) assertRatio(name, ours / theirs, limit);
}

/** Options for a benchmark that does its own timing. */
export const once = { iterations: 1, time: 0, warmupIterations: 0, warmupTime: 0 } as const;

/** Runs the work only on the first call, because Vitest calls a benchmark more often than configured. */
export function measuredOnce(work: () => void | Promise<void>): () => Promise<void> {
  let result: Promise<void> | null = null;
  return () => {
    if (result === null) {
      result = (async () => work())();
      // Suppress the unhandled rejection warning. Callers still get the error from the returned promise.
      result.catch(() => {});
    }
    return result;
  };
}
