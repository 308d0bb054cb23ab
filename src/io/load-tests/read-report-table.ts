import { ReadError } from "../import/read-error.ts";
import { combineReadings, firstKnown, type RawReading, type RawRun, readLatency, sumBy } from "./raw-run.ts";
import { readTable } from "./read-table.ts";
import { itemForRun, maxRuns, tooManyRunsMessage } from "./sample-log.ts";

const maxRows = 100_000;

/** Turns a report's rows into runs. A total row must not be added to the others, and each one ends a run. */
export function groupReportRows(allRows: readonly RawReading[]): readonly RawRun[] {
  const rows = allRows.filter(({ requests }) => firstKnown(requests) >= 0);
  const last = rows.at(-1);
  // JMeter translates the total row's label.
  const isSum = rows.length > 2 && 2 * firstKnown(last?.requests) === sumBy(rows, ({ requests }) => requests);
  const named = (pattern: RegExp) => rows.find(({ name = "" }) => pattern.test(name));
  const total = named(/^(?:None )?Aggregated$/i) ?? named(/^(?:None )?Total$/i) ?? (isSum ? last : undefined);
  if (total === undefined) {
    const sum = { ...combineReadings(rows), rate: sumBy(rows, ({ rate }) => rate) };
    return [{ ...(rows.length === 1 ? last : sum), endpoints: rows }];
  }
  const totals = rows.filter((row) => row === total || (row.name === total.name && row.name !== ""));
  const endpointsIn = (some: readonly RawReading[]) =>
    some.filter((row) => row !== total && !/^Total$/i.test(row.name ?? ""));
  if (totals.length === 1) return [{ ...total, endpoints: endpointsIn(rows) }];
  if (totals.length > maxRuns) throw new ReadError(tooManyRunsMessage);
  const ends = totals.map((row) => rows.indexOf(row));
  return ends.map((end, index) => ({ ...rows[end], endpoints: rows.slice((ends[index - 1] ?? -1) + 1, end) }));
}

export function rejectLocustFailures(): never {
  throw new ReadError("The file lists only Locust's failures. Use the file that ends with _stats.csv.");
}

const latencyColumns =
  "average|averageresponsetime min|minresponsetime median|medianresponsetime|50 90|90line|90thpct 95|95line|95thpct 99|99line|99thpct max|maxresponsetime";

/** Reads a table with a row for each endpoint: Locust's statistics, or JMeter's aggregate or summary report. */
export function readReportTable(text: string): readonly RawRun[] {
  const tables: RawReading[][] = [];
  for (const row of readTable(text)) {
    const errors = row.number("error");
    const rateColumn = "requestspersecond|throughput|throughputpersecondec|rate|transactionspersecond";
    // JMeter's window shows a low throughput per minute or hour.
    const [, count = "", unit] = /^(.*)\/(sec|min|hour)$/.exec(row.text(rateColumn)) ?? [];
    const name = row.text("label|name");
    const rows = itemForRun(tables, row.run, () => []);
    if (rows.length === maxRows) throw new ReadError("The report has over 100,000 rows. Keep only its total row.");
    rows.push({
      name: /^(?:Aggregated|Total)$/i.test(name) ? name : `${row.text("type|method")} ${name}`.trim(),
      requests: row.integer("samples|requestcount"),
      failures: row.integer("failurecount|failures|fails|fail|ko"),
      errorRate: row.text("error").endsWith("%") || errors > 1 ? errors / 100 : errors,
      ...(row.isMisaligned() && { failures: Number.NaN, errorRate: null }),
      rate: unit
        ? Number(count.replace(",", ".")) / 60 ** ["sec", "min", "hour"].indexOf(unit)
        : row.number(rateColumn),
      users: row.integer("users"),
      latency: readLatency(latencyColumns, row.integer),
    });
  }
  return tables.flatMap(groupReportRows);
}
