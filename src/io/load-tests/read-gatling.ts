import { asRecord, asString, type JsonRecord } from "../import/json-source.ts";
import { ReadError } from "../import/read-error.ts";
import { varyingRateCaveat } from "./caveats.ts";
import { signatures } from "./detect-load-test.ts";
import { hasRateChange } from "./find-steps.ts";
import { firstKnown, type RawReading, type RawRun, readLatency } from "./raw-run.ts";
import { itemForRun, maxRuns, SampleLog } from "./sample-log.ts";
import { jsonRecordsOf, linesOf, toNumber } from "./scan-text.ts";

/** The log doesn't say whether users arrived at a set rate or were a fixed group, so the loop stays unknown. */
function createRun() {
  const log = new SampleLog();
  let users = 0;
  return {
    addRequest(start: number, end: number, hasFailed: boolean | null, name = ""): void {
      log.add(start, end - start, hasFailed, name);
      log.addUsers(end, users);
    },
    addUser(isStart: boolean): void {
      users += isStart ? 1 : -1;
    },
    summarize: () => log.summarize(),
  };
}

/** The columns differ between versions, but a request always ends with its name, two or four times, and its status. */
export function readGatlingLog(text: string): readonly RawRun[] {
  const runs: ReturnType<typeof createRun>[] = [];
  let index = 0;
  for (const line of linesOf(text)) {
    const cells = line.split("\t", 20).map((cell) => cell.trim());
    const type = cells.slice(0, 3).find((cell) => /^(?:RUN|USER|REQUEST|ACTION|GROUP)$/.test(cell));
    if (type === "RUN") index = runs.length;
    if (type === "USER") itemForRun(runs, index, createRun).addUser(!cells.includes("END"));
    if (type !== "REQUEST" && type !== "ACTION") continue;
    const isTime = (cell = "") => /^\d{13}$/.test(cell);
    const status = cells.findIndex((cell, at) => (cell === "OK" || cell === "KO") && isTime(cells[at - 1]));
    const name = cells.findLastIndex((cell, at) => at < status && !isTime(cell));
    const times = status - name > 2 ? cells.slice(name + 1, status).map(Number) : [];
    const run = itemForRun(runs, index, createRun);
    run.addRequest(Math.min(...times), Math.max(...times), status < 0 ? null : cells[status] === "KO", cells[name]);
  }
  return runs.map((run) => run.summarize());
}

/** Reads the binary log of Gatling 3.13 and later. Numbers are big-endian, and times count from the run's start. */
export function readGatlingBinary(bytes: Uint8Array): readonly RawRun[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const run = createRun();
  const cache = new Map<number, string>();
  const unknownRecord = () =>
    new ReadError("This version of Gatling's binary log isn't supported. Paste the console summary instead.");
  let offset = 1;
  const skip = (length: number): number => {
    if (length < 0) throw unknownRecord();
    offset += length;
    return offset - length;
  };
  const byte = () => view.getUint8(skip(1));
  const integer = () => view.getInt32(skip(4));
  const repeat = (read: () => unknown) => {
    for (let count = integer(); count > 0; count--) read();
  };
  // A Java string's bytes, and then 0 for Latin-1 or 1 for UTF-16.
  const string = (): string => {
    const length = integer();
    const start = skip(length);
    const size = length > 0 && byte() === 1 ? 2 : 1;
    const codeAt = (at: number) => (size === 2 ? view.getUint16(at, true) : view.getUint8(at));
    return String.fromCharCode(
      ...Array.from({ length: Math.min(length / size, 2000) }, (_, at) => codeAt(start + size * at)),
    );
  };
  // A negative key refers to an earlier string.
  const cachedString = (): string | undefined => {
    const key = integer();
    const value = key < 0 ? cache.get(-key) : string();
    if (key >= 0 && cache.size < 100_000) cache.set(key, value ?? "");
    return value;
  };
  try {
    // The header has the version, class, start time, description, scenarios, and assertions.
    string();
    string();
    skip(8);
    string();
    repeat(string);
    repeat(() => skip(integer()));
    while (offset < bytes.length) {
      const type = byte();
      if (type === 1) {
        repeat(cachedString);
        const name = cachedString();
        run.addRequest(integer(), integer(), byte() === 0, name);
        cachedString();
      } else if (type === 2) {
        skip(4);
        run.addUser(byte() === 1);
        skip(4);
      } else if (type === 3) {
        repeat(cachedString);
        skip(13);
      } else if (type === 4) {
        cachedString();
        skip(4);
      } else throw unknownRecord();
    }
  } catch (error) {
    // An interrupted test ends in the middle of a record.
    if (!(error instanceof RangeError)) throw error;
  }
  return [run.summarize()];
}

/** @param get returns a statistic of all requests, the successful ones, or the failed ones */
function toReading(names: string, get: (name: string, column: "total" | "ok" | "ko") => number): RawReading {
  const [count = "", rate = "", ...latencies] = names.split(" ");
  const latencyOf = (column: "total" | "ok") => readLatency(latencies.join(" "), (name) => get(name, column));
  const requests = get(count, "total");
  const failures = firstKnown(get(count, "ko"), requests - get(count, "ok"));
  return { requests, failures, rate: get(rate, "total"), latency: latencyOf("total"), successLatency: latencyOf("ok") };
}

/** The file doesn't name its percentiles, so they're read as Gatling's defaults. Before 2.1, it had only two. */
function readStatistics(stats: JsonRecord): RawReading {
  const tail = "percentiles4" in stats ? "percentiles1 - percentiles3 percentiles4" : "- - percentiles1 percentiles2";
  const names = `numberOfRequests meanNumberOfRequestsPerSecond meanResponseTime minResponseTime ${tail} maxResponseTime`;
  const reading = toReading(names, (name, column) => toNumber(asRecord(stats[name])[column]));
  return { ...reading, name: asString(stats["name"]) };
}

/** Reads stats.json, global_stats.json, and stats.js, which has the same object with some keys unquoted. */
export function readGatlingStats(text: string): readonly RawRun[] {
  const isScript = /^\s{0,99}var stats =/.test(text);
  const json = isScript ? (text.split("\nfunction ", 1)[0] ?? "").replace(/^( {0,99})(\w+):/gm, '$1"$2":') : text;
  const requestsIn = (group: JsonRecord, depth: number): readonly RawReading[] =>
    Object.values(depth > 20 ? {} : asRecord(group["contents"]))
      .map(asRecord)
      .flatMap((item) =>
        item["type"] === "GROUP" ? requestsIn(item, depth + 1) : readStatistics(asRecord(item["stats"])),
      );
  return [...jsonRecordsOf(json, signatures.gatlingStats)].map((root) => ({
    ...readStatistics(asRecord(root["stats"] ?? root)),
    endpoints: requestsIn(root, 0),
  }));
}

/** Reads rows such as "> mean response time 12 (OK=11 KO=30)" and "> mean response time (ms) | 12 | 11 | 30". */
export function readGatlingConsole(text: string): readonly RawRun[] {
  const parts = text.replace(/(?<=\d),(?=\d{3})/g, "").split(/(?=> request count [|\d])/, 2 * maxRuns);
  const progress = /\b(\d+)s elapsed[^>]{0,999}> Global (?:\| |\(OK=)(\d+)(?: KO=(\d+))?/g;
  return parts.flatMap((summary, index) => {
    if (!summary.startsWith("> request count")) return [];
    const reports = [...(parts[index - 1] ?? "").matchAll(progress)];
    const totals = reports.map(
      ([, seconds, count, failed = 0]) => [Number(seconds), Number(count) + Number(failed)] as const,
    );
    const names = "count (?:sec|rps.) mean.response min.response 50th 90th 95th 99th max.response";
    const reading = toReading(names, (name, column) => {
      const row = new RegExp(
        `> [^\\d\\n]{0,30}${name}[^\\d\\n|]{0,30}[| ]+([\\d,.]+)[ |(OK=]+([\\d,.-]+)[ |KO=]+([\\d,.-]+)`,
      );
      return toNumber(
        row.exec(summary.slice(0, 3000))?.[["", "total", "ok", "ko"].indexOf(column)]?.replaceAll(",", ""),
      );
    });
    return { ...reading, caveats: hasRateChange(totals) ? [varyingRateCaveat] : [] };
  });
}
