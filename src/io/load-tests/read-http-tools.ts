import { formatCount } from "#src/core/util/format.ts";
import { asRecord, asString } from "../import/json-source.ts";
import { createCaveat } from "./caveats.ts";
import { headerlessRows, signatures } from "./detect-load-test.ts";
import { firstKnown, isFailureStatus, type RawRun, readLatency, sumBy } from "./raw-run.ts";
import { readTable } from "./read-table.ts";
import { itemForRun, maxRuns, SampleLog } from "./sample-log.ts";
import { findNumber, jsonRecordsOf, parseDate, parseDuration, toNumber } from "./scan-text.ts";

/** Adds up the counts of matches that capture a status and a count. */
function countStatuses(text: string, pattern: RegExp): { readonly responses: number; readonly failures: number } {
  const matches = [...text.matchAll(pattern)];
  const countOf = (some: typeof matches) => sumBy(some, (match) => Number(match[2]));
  return {
    responses: countOf(matches),
    failures: countOf(matches.filter((match) => isFailureStatus(Number(match[1])))),
  };
}

export function readWrkConsole(text: string): readonly RawRun[] {
  return text.split(/Transfer\/sec:/).flatMap((report) => {
    const [, count, duration] = /\b(\d{1,15}) requests in (\S+),/.exec(report) ?? [];
    if (count === undefined) return [];
    // wrk2 can also print the latency without its correction for coordinated omission.
    const [corrected = ""] = report.split("Uncorrected Latency", 1);
    const isWrk2 = /Thread calibration|HdrHistogram/.test(report);
    const [, mean, third] = /Latency (\d\S*) \S+ (\S+)/.exec(report) ?? [];
    const thirdName = /Stdev 99%/.test(report) ? "99" : "100";
    const percentile = (percent: string) =>
      firstKnown(
        parseDuration(new RegExp(`\\s${percent}(?:\\.0+)?% (\\d\\S*)`).exec(corrected)?.[1]),
        findNumber(corrected, new RegExp(`\\s([\\d.]+) ${(Number(percent) / 100).toFixed(6)} \\d`)),
        percent === thirdName ? parseDuration(third) : null,
      );
    const requests = Number(count);
    const failures = findNumber(report, /Non-2xx or 3xx responses: (\d+)/) || 0;
    const socketErrors = sumBy(/Socket errors:.*/.exec(report)?.[0].match(/\d+/g) ?? [], Number);
    const rate = findNumber(report, /Requests\/sec: ([\d.]+)/);
    const [, target, thousands] = /\bwrk2? .*(?:-R ?|--rate[ =])(\d+)(k?)/i.exec(report) ?? [];
    const message = `wrk counts socket errors and timeouts (${formatCount(socketErrors)}) separately from requests, so the error rate is unknown.`;
    const isOpenLoop = isWrk2 || target !== undefined;
    return {
      tool: isOpenLoop ? "wrk2" : "wrk",
      loop: isOpenLoop ? "open" : "closed",
      requests,
      failures,
      rate,
      // The printed duration has only three digits.
      seconds: rate > 100 ? requests / rate : parseDuration(duration) / 1000,
      offered: Number(target) * (thousands ? 1000 : 1),
      users: findNumber(report, /threads and (\d+) connections/),
      samples: findNumber(corrected, /Total count = (\d+)/),
      latency: {
        ...readLatency("- 0 50 90 95 99 100", percentile),
        mean: firstKnown(findNumber(corrected, /#\[Mean = ([\d.]+)/), parseDuration(mean)),
      },
      ...(socketErrors > 0 &&
        failures < requests && { errorRate: null, caveats: [createCaveat("unknown-errors", message, "errors")] }),
    };
  });
}

/** hey keeps at most this many responses. Its mean is wrong above that, because it still adds up all of them. */
const maxHeyResponses = 1_000_000;

/** The latency includes error responses, but not the requests that got no response. */
export function readHeyConsole(text: string): readonly RawRun[] {
  const parts = text.split(/(?=Total: [\d.]{1,20} secs)/);
  return parts.flatMap((report, index) => {
    if (!signatures.heyConsole.test(report)) return [];
    const msOf = (label: string) => 1000 * findNumber(report, new RegExp(`\\s${label} ([\\d.]+) secs`));
    const { responses, failures } = countStatuses(report, /\[(\d{3})\] (\d+) responses/g);
    const errorLines = report.split("Error distribution:", 2)[1]?.split(/\n ?\n/, 1)[0] ?? "";
    const errors = sumBy([...errorLines.matchAll(/^ ?\[(\d+)\] /gm)], (match) => Number(match[1]));
    const [seconds, rate] = [findNumber(report, /Total: ([\d.]+)/), findNumber(report, /Requests\/sec: ([\d.]+)/)];
    const isCounted = responses + errors > 0 && responses < maxHeyResponses;
    const latency = readLatency("Average: Fastest: 50 90 95 99 Slowest:", (name) =>
      msOf(name.endsWith(":") ? name : `${name}(?:\\.0+)?%+ in`),
    );
    // The report omits the number of workers, but Little's law gives it if they were always busy. They
    // aren't at the end of a run, while the last responses arrive, so allow 3%.
    const busy = (rate * firstKnown(latency.mean)) / 1000;
    const workers = findNumber(parts[index - 1]?.slice(-2000) ?? "", /\bhey .*-c[ =](\d+)/);
    return {
      ...(isCounted ? { requests: responses + errors, samples: responses } : {}),
      errorRate: (failures + errors) / (responses + errors),
      seconds,
      rate,
      users: firstKnown(
        workers,
        Math.abs(busy - Math.round(busy)) < Math.max(0.1, 0.03 * busy) ? Math.round(busy) : null,
      ),
      latency: responses < maxHeyResponses ? latency : { ...latency, mean: Number.NaN },
      latencyIncludesFailures: failures > 0 || errors === 0,
    };
  });
}

export function readHeyCsv(text: string): readonly RawRun[] {
  const logs: SampleLog[] = [];
  for (const row of readTable(text)) {
    const status = row.integer("statuscode");
    const duration = status >= 0 ? 1000 * row.number("responsetime") : Number.NaN;
    itemForRun(logs, row.run, () => new SampleLog()).add(
      1000 * row.number("offset"),
      duration,
      isFailureStatus(status),
    );
  }
  return logs.flatMap((log) => log.summarize());
}

/** `rate` is the offered rate, and `throughput` counts only successful requests. */
export function readVegetaConsole(text: string): readonly RawRun[] {
  return text.split(/(?=Requests \[total[\],])/, 2 * maxRuns).flatMap((report) => {
    const get = (row: string, key: string): string | undefined => {
      const [, keys = "", values = ""] = new RegExp(`${row} \\[([\\w, ]{1,99})\\] (.*)`).exec(report) ?? [];
      return values.split(", ")[keys.split(", ").indexOf(key)];
    };
    const requests = toNumber(get("Requests", "total"));
    const { responses, failures } = countStatuses(/Status Codes .*/.exec(report)?.[0] ?? "", / (\d+):(\d+)/g);
    return {
      requests,
      failures: responses === requests ? failures : Number.NaN,
      errorRate: 1 - Number.parseFloat(get("Success", "ratio") ?? "") / 100,
      seconds: parseDuration(get("Duration", "total")) / 1000,
      offered: toNumber(get("Requests", "rate")),
      latency: readLatency("mean min 50 90 95 99 max", (key) => parseDuration(get("Latencies", key))),
    };
  });
}

/** Times are in nanoseconds. */
export function readVegetaReport(text: string): readonly RawRun[] {
  return [...jsonRecordsOf(text, signatures.vegetaReport)].map((report) => ({
    requests: toNumber(report["requests"]),
    errorRate: 1 - toNumber(report["success"]),
    seconds: (toNumber(report["duration"]) + (toNumber(report["wait"]) || 0)) / 1e9,
    offered: toNumber(report["rate"]),
    latency: readLatency(
      "mean min 50th 90th 95th 99th max",
      (key) => toNumber(asRecord(report["latencies"])[key]) / 1e6,
    ),
  }));
}

/** Each named attack is a run. */
function summarizeAttacks(results: Iterable<(field: string) => string | number>): readonly RawRun[] {
  const logs: SampleLog[] = [];
  const attacks = new Map<unknown, number>();
  for (const get of results) {
    const run = attacks.getOrInsertComputed(get("attack"), () => attacks.size);
    const hasFailed = isFailureStatus(toNumber(get("code"))) || get("error") !== "";
    const log = itemForRun(logs, run, () => new SampleLog({ isOpenLoop: true }));
    log.add(toNumber(get("timestamp")), toNumber(get("latency")) / 1e6, hasFailed, `${get("method")} ${get("url")}`);
  }
  return logs.map((log) => log.summarize());
}

export function readVegetaResults(text: string): readonly RawRun[] {
  function* results() {
    for (const result of jsonRecordsOf(text, /"latency"/))
      yield (field: string) => {
        const value = result[field];
        return field === "timestamp" ? parseDate(asString(value)) : typeof value === "number" ? value : asString(value);
      };
  }
  return summarizeAttacks(results());
}

export function readVegetaCsv(text: string): readonly RawRun[] {
  const nameColumns = () => "timestamp code latency out in error body attack seq method url".split(" ");
  function* results() {
    for (const row of readTable(text, { firstRow: headerlessRows.vegetaCsv, nameColumns }))
      yield (field: string) => row[field === "timestamp" ? "time" : field === "latency" ? "integer" : "text"](field);
  }
  return summarizeAttacks(results());
}

/** Latencies are in microseconds. `rps.mean` is a mean of samples, so the rate comes from the counts. */
export function readBombardierJson(text: string): readonly RawRun[] {
  return [...jsonRecordsOf(text, signatures.bombardierJson)].map((report) => {
    const [spec, result] = [asRecord(report["spec"]), asRecord(report["result"])];
    const latency = { ...asRecord(result["latency"]), ...asRecord(asRecord(result["latency"])["percentiles"]) };
    const countOf = (keys: string) => sumBy(keys.split(" "), (key) => toNumber(result[key]) || 0);
    const failures = countOf("req4xx req5xx others");
    return {
      requests: failures + countOf("req1xx req2xx req3xx"),
      failures,
      seconds: toNumber(result["timeTakenSeconds"]),
      users: toNumber(spec["numberOfConnections"]),
      latency: readLatency("mean min 50 90 95 99 max", (key) => toNumber(latency[key]) / 1000),
    };
  });
}
