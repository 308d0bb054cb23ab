import { descending, unique } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { fail, type Result } from "#src/core/util/result.ts";
import { decodeFileText } from "../decode-file-text.ts";
import { catchReadError, ReadError } from "../import/read-error.ts";
import { createCaveat, findCaveats } from "./caveats.ts";
import { cleanLabel } from "./clean-label.ts";
import {
  cleanOutput,
  detectLayouts,
  isGatlingBinary,
  type LoadTestLayout,
  maxLoadTestBytes,
  sampleEnds,
} from "./detect-load-test.ts";
import {
  type LoadTestLatency,
  type LoadTestProblem,
  type LoadTestReading,
  type LoadTestRun,
  type LoadTestTool,
  loadTestToolList,
} from "./load-test.ts";
import { firstKnown, latencyKeys, type RawLatency, type RawReading, type RawRun } from "./raw-run.ts";
import { readGatlingBinary, readGatlingConsole, readGatlingLog, readGatlingStats } from "./read-gatling.ts";
import {
  readBombardierJson,
  readHeyConsole,
  readHeyCsv,
  readVegetaConsole,
  readVegetaCsv,
  readVegetaReport,
  readVegetaResults,
  readWrkConsole,
} from "./read-http-tools.ts";
import { readLoadGeneratorCsv, readLocustHistory } from "./read-intervals.ts";
import {
  readJmeterConsole,
  readJmeterCsv,
  readJmeterRows,
  readJmeterStatistics,
  readJmeterXml,
} from "./read-jmeter.ts";
import { readK6Console, readK6Csv, readK6Points, readK6Summary } from "./read-k6.ts";
import { readLocustConsole } from "./read-locust-console.ts";
import { readReportTable, rejectLocustFailures } from "./read-report-table.ts";
import { maxRuns, tooManyRunsMessage } from "./sample-log.ts";

const consoleFormat = "console output";

const readers: Readonly<
  Record<LoadTestLayout, readonly [tool: LoadTestTool, format: string, read: (text: string) => readonly RawRun[]]>
> = {
  k6Summary: ["k6", "summary JSON", readK6Summary],
  k6Console: ["k6", consoleFormat, readK6Console],
  k6Csv: ["k6", "CSV samples", readK6Csv],
  k6Points: ["k6", "JSON samples", readK6Points],
  jmeterCsv: ["JMeter", "CSV samples", readJmeterCsv],
  jmeterRows: ["JMeter", "CSV samples", readJmeterRows],
  jmeterXml: ["JMeter", "XML samples", readJmeterXml],
  jmeterReport: ["JMeter", "report CSV", readReportTable],
  jmeterStatistics: ["JMeter", "statistics JSON", readJmeterStatistics],
  jmeterConsole: ["JMeter", consoleFormat, readJmeterConsole],
  locustStats: ["Locust", "statistics CSV", readReportTable],
  locustHistory: ["Locust", "history CSV", readLocustHistory],
  locustFailures: ["Locust", "failures CSV", rejectLocustFailures],
  locustConsole: ["Locust", consoleFormat, readLocustConsole],
  gatlingLog: ["Gatling", "simulation log", readGatlingLog],
  gatlingStats: ["Gatling", "statistics JSON", readGatlingStats],
  gatlingConsole: ["Gatling", consoleFormat, readGatlingConsole],
  wrkConsole: ["wrk", consoleFormat, readWrkConsole],
  vegetaConsole: ["vegeta", consoleFormat, readVegetaConsole],
  vegetaReport: ["vegeta", "report JSON", readVegetaReport],
  vegetaCsv: ["vegeta", "CSV samples", readVegetaCsv],
  vegetaResults: ["vegeta", "JSON samples", readVegetaResults],
  heyConsole: ["hey", consoleFormat, readHeyConsole],
  heyCsv: ["hey", "CSV samples", readHeyCsv],
  bombardierJson: ["bombardier", "report JSON", readBombardierJson],
  loadGeneratorCsv: ["HTTP Load Generator", "history CSV", readLoadGeneratorCsv],
};

/** The loop of the tools that have only one, or that rarely use the other. */
const defaultLoops: Readonly<Partial<Record<LoadTestTool, "open" | "closed">>> = {
  JMeter: "closed",
  Locust: "closed",
  hey: "closed",
  bombardier: "closed",
  vegeta: "open",
  "HTTP Load Generator": "open",
};

const maxEndpoints = 100;
/** A summary is at the end of its log. */
const maxConsoleLength = 10_000_000;

/** Reads a load test result from a file's bytes or from pasted text. A file can contain several runs. */
export function readLoadTest(
  input: Uint8Array | string,
): Result<readonly [LoadTestRun, ...LoadTestRun[]], LoadTestProblem> {
  const read = catchReadError(() => readRuns(input));
  if (read.ok) return read;
  const { message, at } = read.problem;
  return fail({ message, ...(at && { line: at.line }) });
}

function readRuns(input: Uint8Array | string): readonly [LoadTestRun, ...LoadTestRun[]] {
  const results = readRawRuns(input);
  const runs = results.flatMap(([tool, format, found]) =>
    found.filter(hasRequests).map((run) => ({ tool, format, run })),
  );
  if (runs.length > maxRuns) throw new ReadError(tooManyRunsMessage);
  const [first, ...others] = runs.map(({ tool, format, run }) => finishRun(run.tool ?? tool, format, run));
  if (first !== undefined) return [first, ...others];
  const [tool] = results[0] ?? [];
  throw new ReadError(
    `The ${tool} result has no readable requests. Check that the test ran and that the file is complete.`,
  );
}

function hasRequests({ requests, rate, latency }: RawRun): boolean {
  return firstKnown(requests, rate, latency?.mean) > 0;
}

function readRawRuns(input: Uint8Array | string): readonly (readonly [LoadTestTool, string, readonly RawRun[]])[] {
  if (input.length > maxLoadTestBytes)
    throw new ReadError("The file is over 200 MB. Use the tool's summary, or a shorter run.");
  if (typeof input !== "string" && isGatlingBinary(input)) return [["Gatling", "binary log", readGatlingBinary(input)]];
  const text = cleanOutput(typeof input === "string" ? input.replace(/^\ufeff/, "") : decode(input));
  const nearEnds = detectLayouts(sampleEnds(text));
  const layouts = nearEnds.length > 0 ? nearEnds : detectLayouts(text.slice(-maxConsoleLength));
  const matches = unique(layouts).map((layout) => readers[layout]);
  const consoles = matches.filter(([, format]) => format === consoleFormat);
  const [best] = matches;
  if (best === undefined) {
    const subject =
      text.trim() === "" ? "The file is empty" : "The file isn't a load test result in a supported format";
    throw new ReadError(`${subject}. Use the summary or the samples from ${loadTestToolList}.`);
  }
  // A log or a page with console output can also quote a piece of JSON, so JSON has to be the whole file to win.
  const isQuoted = consoles.length > 0 && best[1].includes("JSON") && !/^\s{0,999}[{[]/.test(text);
  if (!consoles.includes(best) && !isQuoted) return [[best[0], best[1], best[2](text)]];
  // Single spaces and short lines keep the patterns simple and fast. Notes can have the output of several tools.
  const output = text
    .slice(-maxConsoleLength)
    .replace(/[^\S\n]+/g, " ")
    .replace(/^(.{400}).+/gm, "$1");
  return consoles.map(([tool, format, read]) => [tool, format, read(output)]);
}

function decode(bytes: Uint8Array): string {
  const text = decodeFileText(bytes);
  if (text !== null) return text;
  throw new ReadError(
    /Result.{1,20}Attack/s.test(String.fromCharCode(...bytes.subarray(0, 20_000)))
      ? 'The file is in vegeta\'s binary format. Convert it with "vegeta report" or "vegeta encode".'
      : "The file isn't UTF-8 text. If it has another encoding, save it as UTF-8. If it's compressed, extract it. If it's a spreadsheet, save it as CSV.",
  );
}

function finishRun(tool: LoadTestTool, format: string, raw: RawRun): LoadTestRun {
  const run = { ...raw, loop: raw.loop ?? defaultLoops[tool] ?? null };
  const all = (run.endpoints ?? []).filter(hasRequests).sort(descending((item) => item.requests || 0));
  const endpoints = all.slice(0, maxEndpoints);
  const total = finishReading(run, run);
  const truncation = `Only the ${maxEndpoints} busiest of ${formatCount(all.length)} endpoints are listed, but the totals include all of them.`;
  return {
    tool,
    format,
    loop: run.loop,
    ...total,
    caveats: [...total.caveats, ...(all.length > maxEndpoints ? [createCaveat("skipped-rows", truncation)] : [])],
    endpoints: endpoints.map((endpoint) => ({
      name: cleanLabel(endpoint.name ?? ""),
      ...finishReading(endpoint, run),
    })),
    steps: (run.steps ?? []).map((step) => finishReading(step, run)),
  };
}

/** Also removes the noise of unit conversions. */
function orNull(value = Number.NaN): number | null {
  return value >= 0 && value < 1e15 ? roundToDigits(value, 12) : null;
}

function finishLatency(raw: RawLatency = {}): LoadTestLatency {
  return Object.fromEntries(latencyKeys.map((key) => [key, orNull(raw[key])])) as LoadTestLatency;
}

function finishReading(raw: RawReading, run: RawRun): LoadTestReading {
  const [rate, seconds] = [raw.rate || Number.NaN, raw.seconds || Number.NaN];
  const requests = firstKnown(raw.requests, Math.round(rate * seconds));
  const failed = raw.errorRate === null ? Number.NaN : firstKnown(firstKnown(raw.failures) / requests, raw.errorRate);
  const hasSuccessLatency = failed > 0 && failed < 1 && firstKnown(raw.successLatency?.mean) >= 0;
  const reading = {
    requests: orNull(requests),
    durationSeconds: orNull(firstKnown(seconds, requests / rate)),
    completedPerSecond: orNull(firstKnown(rate, requests / seconds)),
    offeredPerSecond: orNull(raw.offered || Number.NaN),
    errorRate: orNull(Math.min(1, failed)),
    latencyMs: finishLatency(raw.samples === 0 ? {} : raw.latency),
    successLatencyMs: hasSuccessLatency ? finishLatency(raw.successLatency) : null,
    users: orNull(raw.users || Number.NaN),
  };
  return { ...reading, caveats: findCaveats(reading, raw, run) };
}
