import { describe, expect, it } from "vitest";
import { analyze, readDesign, simulate, whatIf } from "#src/api/api.ts";

const app = "users reads 900/s writes 100/s -> api";
const twoApps = `${app}; admins reads 90/s writes 10/s -> backoffice`;
const busyApp = "users reads 36000/s writes 1000/s -> api";
const worker = "users 100/s -> api -> queue -> worker";
const set = "cache 1, cache 2; cache 1 -> postgres; cache 2 -> postgres";

async function simulateWithout(text: string, down: readonly string[]) {
  const effects = down.map((target) => ({ type: "down" as const, target, atMs: 0 }));
  const design = { ...readDesign(text), scenarios: [{ id: "outage", name: "Outage", effects }] };
  const { totals, nodes } = await simulate(design, { scenario: "outage", seconds: 10, replications: 2 });
  const database = nodes.find(({ id }) => id === "postgresql");
  return { failed: totals.failedRequests / totals.requests, databaseRate: database?.arrivalsPerSecond ?? 0 };
}

describe("a simulated in-line cache", () => {
  it.each([
    ["cache -> postgres", "cache, postgres", []],
    ["cache -> postgres", "cache, postgres", ["cache"]],
    ["cache (strategy: write-around) -> postgres", "cache (strategy: write-around), postgres", ["cache"]],
    [set, "cache 1, cache 2, postgres", ["cache-1"]],
    [set, "cache 1, cache 2, postgres", ["cache-1", "cache-2"]],
    ["l1 cache -> l2 cache -> postgres", "l1 cache, l2 cache, postgres", ["l1-cache"]],
    ["l1 cache -> l2 cache -> postgres", "l1 cache, l2 cache, postgres", ["l2-cache"]],
  ])("in %s matches %s if %j is down", async (inLineText, besideText, down) => {
    const inLine = await simulateWithout(`${app} -> ${inLineText}`, down);
    const beside = await simulateWithout(`${app} -> ${besideText}`, down);
    expect(inLine.failed).toBe(0);
    expect(beside.failed).toBe(0);
    expect(inLine.databaseRate / beside.databaseRate).toBeCloseTo(1, 1);
  });

  it("fails every request with read-through", async () => {
    const { failed } = await simulateWithout(`${app} -> cache (strategy: read-through) -> postgres`, ["cache"]);
    expect(failed).toBeCloseTo(1, 2);
  });
});

describe.each([
  ["a database that needs it", `${busyApp} -> cache -> postgres`, `${busyApp} -> cache, postgres`],
  [
    "two callers",
    `${twoApps}; api -> cache -> postgres; backoffice -> cache`,
    `${twoApps}; api -> cache, postgres; backoffice -> cache, postgres`,
  ],
  ["a blocking caller", "users 2000/s -> lambda -> cache -> postgres", "users 2000/s -> lambda -> cache, postgres"],
  ["a worker", `${worker} -> cache -> postgres`, `${worker} -> cache, postgres`],
])("an in-line cache with %s", (_, inLineText, besideText) => {
  const inLine = readDesign(inLineText);
  const beside = readDesign(besideText);

  it("has the risks and fixes of the cache beside", () => {
    const adviceFor = (design: typeof inLine) => ({
      risks: analyze(design).risks.map(({ severity, title }) => `${severity} ${title}`),
      fixes: analyze(design, { load: 10, scale: true }).answer.edits,
    });
    expect(adviceFor(inLine)).toEqual(adviceFor(beside));
  });

  it("has the outage timeline of the cache beside", () => {
    const answerFor = (design: typeof inLine) => {
      const { result, rows } = whatIf(design, { down: "cache", first: 1 }).answer ?? {};
      return { result, rows };
    };
    expect(answerFor(inLine)).toEqual(answerFor(beside));
  });
});
