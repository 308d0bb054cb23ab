import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Simulation } from "#src/api/types.ts";
import { cliPath, runCli } from "../support/run-cli.ts";

let folder = "";

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "plimsoll-simulate-"));
  writeFileSync(join(folder, "shop.plimsoll.json"), JSON.stringify(shop(140)));
  writeFileSync(join(folder, "busy.plimsoll.json"), JSON.stringify(shop(5e6)));
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

/**
 * A two-server service with a capacity of 200 req/s. At 140 req/s, mean latency is 10/(1 − 0.7²) = 19.6 ms (Erlang
 * 1917).
 */
function shop(ratePerSecond: number) {
  return {
    format: "plimsoll",
    version: 1,
    name: "Shop \u001b[31m",
    journeys: [
      {
        id: "buy",
        source: "user",
        ratePerSecond,
        latencyTargets: [
          { percentile: 90, ms: 60 },
          { percentile: 50, ms: 10 },
        ],
      },
    ],
    nodes: [
      { id: "user", kind: "client" },
      {
        id: "api",
        kind: "service",
        settings: { concurrency: 2, capacityPerSecond: 200, latencyMs: 10, holdsWorkerWhileWaiting: false },
      },
    ],
    edges: [{ id: "e", source: "user", target: "api", settings: { networkMs: 0 } }],
    scenarios: [
      { id: "outage", effects: [{ type: "down", target: "api", atMs: 5000, forMs: 5000 }] },
      { id: "slow", effects: [{ type: "slow", target: "api", amount: 1.2 }] },
    ],
  };
}

function simulate(...args: readonly string[]) {
  return runCli(["simulate", ...args], { cwd: folder });
}

const shortRunArgs = ["shop.plimsoll.json", "--seconds", "40", "--warmup", "2", "--json"];

describe("simulate", () => {
  test("prints measurements with confidence intervals and a comparison with the analytic model", () => {
    const { status, stdout, stderr } = simulate(...shortRunArgs);
    expect([status, stderr]).toEqual([0, ""]);
    const report: Simulation = JSON.parse(stdout);
    expect(report).toMatchObject({ seed: 1, seconds: 40, replications: 8 });
    const [journey] = report.journeys;
    const mean = journey?.latencyMs.mean;
    expect(Math.abs((mean?.value ?? 0) - 10 / (1 - 0.7 ** 2))).toBeLessThan(2 * (mean?.halfWidth95 ?? 0));
    // 140 req/s for 40 s gives 56 samples above p99 in each run. Pooled, that's enough for p99, but not for p99.9.
    expect(journey?.latencyMs.p99.halfWidth95).toBeGreaterThan(0);
    expect(journey?.latencyMs.p999).toMatchObject({
      value: null,
      halfWidth95: null,
      reason: expect.stringMatching(/100/),
    });
    expect(report.comparison.rows.filter(({ verdict }) => verdict === "off")).toEqual([]);
    expect(report.comparison.rows.length).toBeGreaterThan(15);
  });

  test("prints identical output for the same seed, and different output for another seed", () => {
    const once = simulate(...shortRunArgs).stdout;
    expect(simulate(...shortRunArgs).stdout).toBe(once);
    const other = simulate(...shortRunArgs, "--seed", "2").stdout;
    expect(other).not.toBe(once);
    expect(JSON.parse(other).journeys[0].offeredPerSecond).not.toBe(JSON.parse(once).journeys[0].offeredPerSecond);
  });

  test("applies a scenario's effects at their scheduled times", () => {
    const args = ["--scenario", "outage", "--seconds", "20", "--replications", "2", "--json"];
    const report: Simulation = JSON.parse(simulate("shop.plimsoll.json", ...args).stdout);
    expect(report.happenings.map(({ atSeconds, type }) => `${type} ${atSeconds}`)).toEqual(
      expect.arrayContaining(["down 5", "up 10"]),
    );
    const [journey] = report.journeys;
    // The outage lasts 25% of the run.
    expect(journey?.errorRate).toBeCloseTo(0.25, 1);
    expect(report.comparison).toEqual({ rows: [], withoutTheory: expect.stringMatching(/steady/) });
  });

  test("prints a readable summary and escapes terminal control characters", () => {
    const { status, stdout } = simulate("shop.plimsoll.json", "--seconds", "30", "--scenario", "slow", "--load", "0.5");
    expect(status).toBe(0);
    expect(stdout).toContain("Simulated 8 runs of 30 s with seed 1 (");
    expect(stdout).toMatch(/buy +Mean .*agrees/);
    expect(stdout).toMatch(/api +Busy servers +42/);
    expect(stdout).toContain("Shop \\u001b[31m at");
  });
});

describe("invalid input exits with 2 and prints one line per error", () => {
  test.each([
    [["shop.plimsoll.json", "--seed", "1.5"], /expected an integer/],
    [["shop.plimsoll.json", "--seconds", "0"], /expected a number greater than 0/],
    [["shop.plimsoll.json", "--warmup", "-1"], /expected a number of at least 0/],
    [["shop.plimsoll.json", "--replications", "0"], /integer from 1 to 1,000/],
    [["shop.plimsoll.json", "--load", "no"], /expected a number greater than 0/],
    [
      ["shop.plimsoll.json", "--scenario", "rain"],
      /^shop\.plimsoll\.json: \$\.scenarios: .*"rain" not found; expected /,
    ],
    [["absent.json"], /^absent\.json: \$: can't read the file/],
    [
      ["busy.plimsoll.json", "--seconds", "100"],
      /^busy.plimsoll.json: \$: .* million events; expected at most 200 million/,
    ],
  ])("%s", (args, message) => {
    const { status, stdout, stderr } = simulate(...args);
    expect([status, stdout]).toEqual([2, ""]);
    expect(stderr.trimEnd().split("\n")).toHaveLength(1);
    expect(stderr).toMatch(message);
  });
});

test("simulate stops without a result on SIGINT", async () => {
  // Progress shows that the run has started, and only a terminal gets it.
  const asTerminal = "--import=data:text/javascript,process.stdout.isTTY=process.stderr.isTTY=true";
  const args = [asTerminal, cliPath, "simulate", "shop.plimsoll.json", "--seconds", "20000"];
  const running = spawn(process.execPath, args, { cwd: folder });
  let stdout = "";
  running.stdout.on("data", (chunk) => (stdout += chunk));
  const [progress] = await once(running.stderr, "data");
  running.kill("SIGINT");
  const [, signal] = await once(running, "close");
  expect(String(progress)).toContain("Simulating");
  expect(signal).toBe("SIGINT");
  expect(stdout).toBe("");
});

test("lists the calls that a quota rejects, because its servers look idle", () => {
  const file = join(folder, "quota.txt");
  writeFileSync(file, "users writes 200/s -> api -> stripe");
  const { stdout } = runCli(["simulate", file, "--replications", "1", "--seconds", "60"]);
  const [, calls, admitted] = /Rate limited.*\nStripe +([\d.]+)\/s +([\d.]+)\/s/.exec(stdout) ?? [];
  // 12,000 Poisson arrivals vary by about 1%.
  expect(Math.abs(Number(calls) - 200)).toBeLessThan(8);
  expect(Math.abs(Number(admitted) - 100)).toBeLessThan(4);
});
