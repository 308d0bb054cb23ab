import { decodeXML } from "entities/decode";
import { maxOf, sumBy } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { asRecord } from "../import/json-source.ts";
import { createCaveat, varyingRateCaveat, varyingUsersCaveat } from "./caveats.ts";
import { headerlessRows, signatures } from "./detect-load-test.ts";
import { hasRateChange } from "./find-steps.ts";
import { type RawRun, readLatency } from "./raw-run.ts";
import { groupReportRows } from "./read-report-table.ts";
import { type Row, readTable } from "./read-table.ts";
import { itemForRun, SampleLog } from "./sample-log.ts";
import { jsonRecordsOf, toEpochMs, toNumber } from "./scan-text.ts";

interface Sample {
  readonly time: number;
  readonly elapsed: number;
  readonly label: string;
  readonly success: string;
  readonly threads: number;
}

/** JMeter's own reports identify a transaction controller's sample by this message. */
const isTransaction = (message: string): boolean => /^Number.of.samples.in.transaction/i.test(message);

/** A transaction adds up other samples, and a subresult is a part of one, such as a redirect. Neither is counted. */
function createRun() {
  const logs = { request: new SampleLog(), transaction: new SampleLog() };
  let subresults = 0;
  return {
    add(type: "request" | "transaction" | "subresult", { time, elapsed, label, success, threads }: Sample): void {
      if (type === "subresult") subresults += 1;
      else {
        const hasFailed = /^(?:false|falsch|faux|falso|0)$/i.test(success);
        const isReadable = hasFailed || /^(?:true|wahr|vrai|verdadero|vero|1)$/i.test(success);
        logs[type].add(time, elapsed, isReadable ? hasFailed : null, label);
        // JMeter counts the threads when a sample ends.
        if (isReadable) logs[type].addUsers(time + elapsed, threads);
      }
    },
    summarize(): RawRun {
      const hasRequests = logs.request.size > 0;
      const run = logs[hasRequests ? "request" : "transaction"].summarize();
      const skipped = subresults + (hasRequests ? logs.transaction.size : 0);
      const message = `Transactions and subresults were skipped (${formatCount(skipped)}), because other samples include the same time.`;
      return skipped > 0 ? { ...run, caveats: [...(run.caveats ?? []), createCaveat("skipped-rows", message)] } : run;
    },
  };
}

function readRows(rows: Iterable<Row>): readonly RawRun[] {
  const runs: ReturnType<typeof createRun>[] = [];
  let parent: Sample | null = null;
  for (const row of rows) {
    const sample: Sample = {
      time: row.time("timestamp"),
      elapsed: row.integer("elapsed"),
      label: row.text("label"),
      // In a broken row, 0 or 1 can come from another column.
      success: row.isMisaligned() ? row.text("success").replace(/\d/, "") : row.text("success"),
      threads: row.integer("allthreads"),
    };
    // Subresults follow their parent, start before it ends, and have its label with a number.
    const isSubresult: boolean =
      parent !== null &&
      sample.label.startsWith(parent.label) &&
      /^(?:-\d+)+$/.test(sample.label.slice(parent.label.length, parent.label.length + 20)) &&
      !(sample.time > parent.time + parent.elapsed);
    const type: Parameters<ReturnType<typeof createRun>["add"]>[0] = isTransaction(row.text("responsemessage"))
      ? "transaction"
      : isSubresult
        ? "subresult"
        : "request";
    if (type !== "subresult") parent = type === "request" ? sample : null;
    itemForRun(runs, row.run, createRun).add(type, sample);
  }
  return runs.flatMap((run) => run.summarize());
}

export const readJmeterCsv = (text: string): readonly RawRun[] => readRows(readTable(text));

/** The columns are configurable, but their order is fixed. The thread count is known only with the default columns. */
export function readJmeterRows(text: string): readonly RawRun[] {
  const nameColumns = (cells: readonly string[]) => {
    const columns = ["timestamp", "elapsed", "label", "responsecode", "responsemessage", "threadname", "datatype"];
    const success = cells.findIndex((cell, index) => index > 2 && /^\s*(?:true|false)\s*$/i.test(cell));
    columns[success] = "success";
    if (success === 7 && cells.length >= 16)
      Object.assign(columns, { 8: "failuremessage", 12: "allthreads", 13: "url" });
    return columns;
  };
  return readRows(readTable(text, { firstRow: headerlessRows.jmeterRows, nameColumns }));
}

/** Scans the tags without building a tree, because the file can be large, and an interrupted test leaves it unclosed. */
export function readJmeterXml(text: string): readonly RawRun[] {
  const runs: ReturnType<typeof createRun>[] = [];
  let [run, depth, requestDepth] = [-1, 0, 0];
  for (const [, slash, name, attributes = ""] of text.matchAll(
    /<(\/?)(httpSample|sample|testResults)(?=[\s>])((?:="[^"]{0,9999}"(?=[\s/>])|[^<>]){0,9999})/g,
  )) {
    if (name === "testResults") {
      if (slash === "") [run, depth, requestDepth] = [run + 1, 0, 0];
    } else if (slash !== "") {
      if (depth-- === requestDepth) requestDepth = 0;
    } else {
      const values = new Map<string | undefined, string | undefined>();
      for (const match of attributes.matchAll(/\s(t|ts|lb|s|na|rm)=(?:"([^"]*)"|'([^']*)')/g))
        values.set(match[1], match[2] ?? match[3]);
      const type = requestDepth > 0 ? "subresult" : isTransaction(values.get("rm") ?? "") ? "transaction" : "request";
      itemForRun(runs, Math.max(0, run), createRun).add(type, {
        time: toEpochMs(toNumber(values.get("ts"))),
        elapsed: toNumber(values.get("t")),
        label: decodeXML(values.get("lb") ?? ""),
        success: values.get("s") ?? "",
        threads: toNumber(values.get("na")),
      });
      if (attributes.endsWith("/")) continue;
      depth += 1;
      if (type === "request") requestDepth = depth;
    }
  }
  return runs.flatMap((each) => each.summarize());
}

/** The file doesn't name its three percentiles, so they're read as JMeter's defaults. */
export function readJmeterStatistics(text: string): readonly RawRun[] {
  return [...jsonRecordsOf(text, signatures.jmeterStatistics)].flatMap((statistics) =>
    groupReportRows(
      Object.entries(statistics).map(([name, row]) => {
        const get = (key: string) => toNumber(asRecord(row)[key]);
        const latency = readLatency("mean min median pct1 pct2 pct3 max", (key) => get(`${key}ResTime`));
        return { name, requests: get("sampleCount"), failures: get("errorCount"), rate: get("throughput"), latency };
      }),
    ),
  );
}

/** The summarizer prints running totals, so a run's result is the last line before the count starts again. */
export function readJmeterConsole(text: string): readonly RawRun[] {
  const pattern =
    /(?:Active: (\d+).*\n.*)?summary = (\d+) in \S+ = ([\d.,]+)\/s Avg: (\d+) Min: (\d+) Max: (\d+) Err: (\d+)/g;
  const lines = [...text.matchAll(pattern)].map((match) => match.map((value = "") => Number(value.replace(",", "."))));
  let start = 0;
  return lines.flatMap(([, , requests = 0, rate = 0, mean = 0, min = 0, max = 0, failures = 0], index) => {
    if (requests <= (lines[index + 1]?.[2] ?? 0)) return [];
    const own = lines.slice(start, index + 1);
    start = index + 1;
    const peak = maxOf(own, ([, active = 0]) => active, 0);
    const totals = own.map(([, , count = 0, perSecond = 0]) => [count / perSecond, count] as const);
    const secondsAt = (at: number) => totals[at]?.[0] ?? 0;
    // The last line has no active threads.
    const threadSeconds = sumBy(own, ([, active], at) => (active || peak) * (secondsAt(at) - secondsAt(at - 1)));
    const isRamped = threadSeconds < 0.9 * peak * secondsAt(own.length - 1);
    const caveats = hasRateChange(totals, peak) ? [varyingRateCaveat] : isRamped ? [varyingUsersCaveat] : [];
    return { requests, rate, failures, latency: { mean, min, max }, caveats };
  });
}
