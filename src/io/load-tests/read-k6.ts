import { maxOf, type UnknownRecord } from "#src/core/util/collections.ts";
import { asRecord, asRecords, asString } from "../import/json-source.ts";
import { ReadError } from "../import/read-error.ts";
import { varyingRateCaveat, varyingUsersCaveat } from "./caveats.ts";
import { signatures } from "./detect-load-test.ts";
import { firstKnown, isFailureStatus, type RawRun, readLatency, sumBy } from "./raw-run.ts";
import { readTable } from "./read-table.ts";
import { itemForRun, SampleLog } from "./sample-log.ts";
import { findNumber, jsonRecordsOf, linesOf, parseDate, parseDuration, toNumber } from "./scan-text.ts";

/** The values of each metric and submetric, such as "http_req_duration{name:login}". */
type Metrics = Map<string, UnknownRecord>;

/** A scenario in the console's header. Times are in seconds, and `rate` is the peak, or NaN in a closed loop. */
type Scenario = Readonly<Record<"rate" | "start" | "end", number> & { hasStages: boolean }>;

function parseScenario(line: string): Scenario {
  const start = parseDuration(/startTime: ([\w.]+)/.exec(line)?.[1]) / 1000 || 0;
  const end = start + parseDuration(/ for (\S+)/.exec(line)?.[1]) / 1000;
  return { rate: findNumber(line, / ([\d.]+) iterations\/s/), start, end, hasStages: line.includes(": Up to ") };
}

/** The header omits the stages, so this compares the iterations with those of a run that stays at the peak rate. */
function hasRateStages(scenarios: readonly Scenario[], iterations: number): boolean {
  const rateAt = (time: number) => sumBy(scenarios, ({ rate, start, end }) => (start <= time && time < end ? rate : 0));
  const peak = maxOf(scenarios, ({ start }) => rateAt(start));
  const planned = sumBy(scenarios, ({ rate, start, end }) => rate * (end - start));
  const total = scenarios.some(({ hasStages }) => hasStages) ? iterations || 0 : planned;
  return scenarios.length > 0 && total < 0.9 * peak * maxOf(scenarios, ({ end }) => end);
}

/** Only arrival-rate executors drop iterations under load, or leave many of their virtual users idle. */
function inferLoop(
  dropsUnderLoad: boolean,
  peakUsers: number,
  allocatedUsers: number,
): NonNullable<RawRun["loop"]> | null {
  return dropsUnderLoad ? "open" : peakUsers >= 0.9 * allocatedUsers ? "closed" : null;
}

function summarizeMetrics(metrics: Metrics, seconds: number, scenarios: readonly Scenario[] = []): RawRun {
  const get = (metric: string, ...keys: readonly string[]) =>
    firstKnown(...keys.map((key) => toNumber(metrics.get(metric)?.[key])));
  const duration = ["http_req_duration", "grpc_req_duration"].find((name) => metrics.has(name));
  if (duration === undefined)
    throw new ReadError("The k6 summary has no http_req_duration metric. Use a test that sends HTTP or gRPC requests.");
  const latencyOf = (tags: string) =>
    readLatency("avg min med p(90) p(95) p(99) max", (key) => get(duration + tags, key, key.replace(/[()]/g, "")));
  const rateOf = (metric: string) => firstKnown(get(metric, "rate"), get(metric, "count") / seconds);
  const readingOf = (tags: string) => ({
    requests: firstKnown(get(`http_reqs${tags}`, "count"), get(duration + tags, "count")),
    rate: rateOf(`http_reqs${tags}`),
    // "passes" counts the requests for which "failed" is true.
    failures: get(`http_req_failed${tags}`, "passes", "matches"),
    errorRate: get(`http_req_failed${tags}`, "rate", "value"),
    latency: latencyOf(tags),
  });
  const total = readingOf("");
  const droppedCount = get("dropped_iterations", "count") || 0;
  const users = get("vus", "max", "value");
  const [minUsers, iterations] = [get("vus", "min"), droppedCount + get("iterations", "count")];
  // Little's law gives the number of active users.
  const usersAt = (statistic: string) => (rateOf("iterations") * get("iteration_duration", statistic)) / 1000;
  // Iteration-based executors drop what remains at `maxDuration`. Their users are never idle before the end.
  const isAlwaysBusy = usersAt("avg") > 0.95 * users && minUsers === firstKnown(get("vus", "value"), users);
  const open = scenarios.filter(({ rate }) => rate >= 0);
  const inferred = inferLoop(droppedCount > 0 && !isAlwaysBusy, users, get("vus_max", "max", "value"));
  const loop = open.length % scenarios.length === 0 ? (open.length > 0 ? "open" : "closed") : inferred;
  const dropped = loop === "open" ? droppedCount / iterations : 0;
  // At a constant rate, the fastest and slowest iterations bound the number of active users.
  const isOutOfBounds = minUsers < Math.floor(usersAt("min")) || users > Math.ceil(1.2 * usersAt("max"));
  const isRamped = scenarios.some((scenario) => scenario.hasStages && !open.includes(scenario))
    ? minUsers !== users && !(usersAt("avg") >= 0.9 * users)
    : loop === "closed"
      ? minUsers < users && usersAt("avg") < 0.8 * users
      : open.length === 0 && isOutOfBounds && users > 1.25 * usersAt("avg") + 1;
  return {
    ...total,
    seconds,
    loop,
    users,
    dropped,
    ...(loop === "open" && { offered: total.rate / (1 - dropped) }),
    successLatency: latencyOf("{expected_response:true}"),
    endpoints: [...metrics.keys()].flatMap((key) => {
      const [, tags, name] = /^\w+_req_duration(\{(?:name|url|endpoint|group|scenario):+(.+)\})$/.exec(key) ?? [];
      return tags && name ? { ...readingOf(tags), name } : [];
    }),
    caveats: hasRateStages(open, iterations) ? [varyingRateCaveat] : isRamped ? [varyingUsersCaveat] : [],
  };
}

/** Reads the JSON of `handleSummary`, of `--summary-export`, and of `--new-machine-readable-summary`. */
export function readK6Summary(text: string): readonly RawRun[] {
  return [...jsonRecordsOf(text, signatures.k6Summary)].map((summary) => {
    const metrics = summary["metrics"] ?? asRecord(summary["results"])["metrics"] ?? summary;
    const entries = Array.isArray(metrics)
      ? asRecords(metrics).map((metric) => [asString(metric["name"]), metric] as const)
      : Object.entries(asRecord(metrics));
    const values = entries.map(([name, metric]) => [name, asRecord(asRecord(metric)["values"] ?? metric)] as const);
    const seconds = toNumber(asRecord(summary["state"])["testRunDurationMs"]) / 1000;
    return summarizeMetrics(new Map(values), firstKnown(seconds, toNumber(asRecord(summary["config"])["duration"])));
  });
}

export function readK6Console(text: string): readonly RawRun[] {
  const createRun = () => ({ metrics: new Map() as Metrics, seen: new Set<string>(), scenarios: [] as Scenario[] });
  const runs: ReturnType<typeof createRun>[] = [];
  let run = itemForRun(runs, 0, createRun);
  let [parent, metric, isInGroup] = ["", "", false];
  for (const line of linesOf(text)) {
    const [, name, tags, values] = /^[^\w{]{0,9}(?:(\w+)|\{ ?(.+?) ?\})(?:\.*: (.*)| ?)$/.exec(line) ?? [];
    const isStart = /THRESHOLDS|TOTAL RESULTS|\b(?:execution|scenarios): /.test(line);
    // The full summary repeats the metrics for each group and scenario.
    isInGroup = !isStart && (isInGroup || /\b(?:GROUP|SCENARIO): /.test(line));
    if (isInGroup) continue;
    const isResult = name !== undefined && line.includes("..:");
    if (isStart ? run.seen.size > 0 : isResult && run.seen.has(name)) run = itemForRun(runs, runs.length, createRun);
    if (isResult) run.seen.add(name);
    if (run.scenarios.length < 100 && /^ ?\* .*(?:looping VUs|iterations(?:\/s| for each| shared))/.test(line))
      run.scenarios.push(parseScenario(line));
    parent = name ?? parent;
    if (name ?? tags) metric = name ?? `${parent}{${tags}}`;
    // A threshold, which is on the line after its metric, can have a percentile that the summary omits.
    const found = values ?? /' (p\(\d+\)=\S+)/.exec(line)?.[1];
    if (found !== undefined) run.metrics.set(metric, { ...run.metrics.get(metric), ...parseValues(found) });
  }
  const complete = runs.filter(({ seen }) => seen.has("http_req_duration") || seen.has("grpc_req_duration"));
  return (complete.length > 0 ? complete : runs).map(({ metrics, scenarios }) =>
    summarizeMetrics(metrics, Number.NaN, scenarios),
  );
}

/** Parses "avg=2ms p(95)=3ms", "318 104.1/s", "3 min=1 max=3", "10% 32 out of 320", or "10% ✓ 32 ✗ 288". */
function parseValues(text: string): Readonly<Record<string, number>> {
  const pairs = [...text.matchAll(/(?:^| )([\w().]+)=(\S+)/g)];
  if (pairs.length > 0)
    return Object.fromEntries(pairs.map(([, key, value]) => [key, firstKnown(toNumber(value), parseDuration(value))]));
  const [, percent, passes, separator, other] = /^([\d.]+)%(?:\D+(\d+)(\D+)(\d+))?/.exec(text) ?? [];
  if (percent === undefined) return { count: findNumber(text, /^(\d+) /), rate: findNumber(text, / ([\d.]+)\/s/) };
  const rate = Number(percent) / 100;
  const exact = Number(passes) / (Number(other) + (separator === " out of " ? 0 : Number(passes)));
  return { rate: Math.abs(exact - rate) < 2e-4 ? exact : rate };
}

/** Collects the points of one run. k6 writes a point for each metric of a request, when the response ends. */
function createPointLog() {
  const log = new SampleLog({ stampsEnd: true, hasHeartbeat: true });
  const totals = { iterations: 0, dropped_iterations: 0, vus_max: Number.NaN, drops: 0 };
  return {
    add(metric: string, time: number, value: number, tag: (name: string) => string, isMisaligned = false): void {
      if (metric === "dropped_iterations") totals.drops += 1;
      if (metric === "vus") log.addUsers(time, value);
      else if (metric === "vus_max") totals.vus_max = value;
      else if (metric === "iterations" || metric === "dropped_iterations") totals[metric] += value;
      else {
        const [expected, status] = [tag("expected_response").toLowerCase(), toNumber(tag("status"))];
        const hasBadStatus = metric === "grpc_req_duration" ? status > 0 : status >= 0 && isFailureStatus(status);
        const hasResult = status >= 0 || (expected === "" && !isMisaligned);
        const hasFailed = /^(?:true|false)$/.test(expected) ? expected === "false" : hasResult ? hasBadStatus : null;
        log.add(time, value, hasFailed, `${tag("method")} ${tag("name") || tag("url")}`);
      }
    },
    summarize(): RawRun {
      const run = log.summarize();
      const { iterations, dropped_iterations: unsent, vus_max: allocated, drops } = totals;
      // Arrival-rate executors drop one iteration at a time. The others drop all that remain, once per user at most.
      const droppedCount = drops < unsent && drops <= allocated ? 0 : unsent;
      const dropped = droppedCount / (droppedCount + iterations);
      const offered = droppedCount > 0 ? log.size / firstKnown(run.seconds) / (1 - dropped) : Number.NaN;
      return { ...run, dropped, offered, loop: inferLoop(droppedCount > 0, firstKnown(run.users), allocated) };
    },
  };
}

const usedMetrics = "(?:(?:http|grpc)_req_duration|vus|vus_max|(?:dropped_)?iterations)";
const usedMetric = new RegExp(`^${usedMetrics}$`);

export function readK6Csv(text: string): readonly RawRun[] {
  const logs: ReturnType<typeof createPointLog>[] = [];
  for (const row of readTable(text)) {
    const metric = row.text("metricname").toLowerCase();
    if (!usedMetric.test(metric)) continue;
    const log = itemForRun(logs, row.run, createPointLog);
    const tag = (name: string) => row.text(name.replace("_", ""));
    log.add(metric, row.time("timestamp"), row.number("metricvalue"), tag, row.isMisaligned());
  }
  return logs.flatMap((log) => log.summarize());
}

export function readK6Points(text: string): readonly RawRun[] {
  const log = createPointLog();
  for (const point of jsonRecordsOf(text, new RegExp(`"metric": ?"${usedMetrics}"`))) {
    const [metric, data] = [asString(point["metric"]), asRecord(point["data"])];
    if (point["type"] !== "Point" || !usedMetric.test(metric)) continue;
    const tags = asRecord(data["tags"]);
    log.add(metric, parseDate(asString(data["time"])), toNumber(data["value"]), (name) => asString(tags[name]));
  }
  return [log.summarize()];
}
