import { maxOf, onlyItem } from "#src/core/util/collections.ts";
import { varyingUsersCaveat } from "./caveats.ts";
import { firstKnown, type RawReading, type RawRun, readLatency } from "./raw-run.ts";
import { itemForRun } from "./sample-log.ts";
import { findNumber, linesOf, toNumber } from "./scan-text.ts";

const statisticsRow = /^(.*?) (\d+) (\d+) ?\([\d.]+%\)(?: ([\d.]+) ([\d.]+) ([\d.]+) ([\d.]+))? ([\d.]+)/;
const totalName = /^(?:Aggregated|Total)$/;

/** Locust prints its statistics every few seconds, and a table of percentiles after the last time. */
export function readLocustConsole(text: string): readonly RawRun[] {
  const createRun = () => ({
    rows: new Map<string, RawReading>(),
    users: new Set<number>(),
    columns: [] as string[],
    rampSeconds: 0,
  });
  const runs: ReturnType<typeof createRun>[] = [];
  let run = itemForRun(runs, 0, createRun);
  for (const rawLine of linesOf(text)) {
    const line = rawLine
      .replace(/[| ]+/g, " ")
      .replace(/^ ?(?:None )?/, "")
      .trim();
    const users = findNumber(line, /(?:Ramping to|Spawning|[Ss]warming) (\d+) (?:users|clients)/);
    const [, name = "", ...numbers] = (line.includes("%)") && statisticsRow.exec(line)) || [];
    const [requests = 0, failures = 0, mean = 0, min = 0, max = 0, p50 = 0, rate = 0] = numbers.map(toNumber);
    const isNewRun = name === "" ? users > 0 : requests < firstKnown(run.rows.get(name)?.requests);
    if (run.columns.length > 0 ? isNewRun || name !== "" : isNewRun && name !== "")
      run = itemForRun(runs, runs.length, createRun);
    if (users > 0) run.rampSeconds = users / findNumber(line, / rate (?:of )?([\d.]+)/);
    else if (line.includes("Resetting stats") && run.rows.size === 0) run.rampSeconds = 0;
    if (users > 0) run.users.add(users);
    else if (name !== "") run.rows.set(name, { name, requests, failures, rate, latency: { mean, min, p50, max } });
    else if (/ 50% .*9\d%/.test(line)) run.columns = line.match(/[\d.]+(?=%)|reqs/g) ?? [];
    else if (run.columns.length > 0) {
      const cells = line.split(" ");
      const values = cells.splice(-run.columns.length);
      const row = run.rows.get(cells.join(" "));
      const tail = readLatency("- - 50 90 95 99 100", (column) => toNumber(values[run.columns.indexOf(column)]));
      const known = Object.entries(row?.latency ?? {}).filter(([, value]) => value >= 0);
      if (row) run.rows.set(cells.join(" "), { ...row, latency: { ...tail, ...Object.fromEntries(known) } });
    }
  }
  return runs.flatMap(({ rows, users, rampSeconds }) => {
    const endpoints = [...rows.values()].filter(({ name = "" }) => !totalName.test(name));
    const total = rows.get("Aggregated") ?? rows.get("Total") ?? onlyItem(endpoints);
    // The first users start at once.
    const isRamped = rampSeconds - 1 > (0.2 * firstKnown(total?.requests)) / firstKnown(total?.rate);
    return {
      ...total,
      endpoints,
      users: maxOf([...users], (count) => count, 0),
      caveats: users.size > 1 || isRamped ? [varyingUsersCaveat] : [],
    };
  });
}
