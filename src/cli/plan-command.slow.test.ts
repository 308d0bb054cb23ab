import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import * as library from "#src/api/api.ts";
import { shownReportOf } from "#tests/support/io/shown-report.ts";
import { runCli } from "#tests/support/run-cli.ts";
import { runInProcess } from "#tests/support/run-in-process.ts";

let folder = "";

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "plimsoll-plan-"));
  writeFileSync(join(folder, "shop.plimsoll.json"), JSON.stringify(shop(60, {})));
  writeFileSync(join(folder, "slow.plimsoll.json"), JSON.stringify(shop(2, {})));
  writeFileSync(
    join(folder, "unsure.plimsoll.json"),
    JSON.stringify(shop(60, { ranges: { capacityPerSecond: [120, 300] } })),
  );
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

function shop(targetMs: number, overrides: object) {
  return {
    format: "plimsoll",
    version: 1,
    name: "Shop",
    journeys: [{ id: "buy", source: "user", ratePerSecond: 180, latencyTargets: [{ percentile: 99, ms: targetMs }] }],
    nodes: [
      { id: "user", kind: "client" },
      { id: "api", kind: "service", settings: { concurrency: 1, capacityPerSecond: 200, latencyMs: 5 }, ...overrides },
    ],
    edges: [{ id: "e", source: "user", target: "api", settings: { networkMs: 0 } }],
    scenarios: [{ id: "rush", effects: [{ type: "traffic", amount: 3 }] }],
  };
}

function plimsoll(...args: readonly string[]) {
  return runInProcess(args.map((arg) => (/\.[a-z]+$/.test(arg) ? resolve(folder, arg) : arg)));
}

test("plan prints each change with its reason, and passes --check", async () => {
  const { status, stdout } = await plimsoll("plan", "shop.plimsoll.json", "--check");
  expect(status).toBe(0);
  // Two instances with a capacity of 200 req/s get 90 req/s each, so p99 = ln(100) / (200 − 90) s = 42 ms.
  expect(stdout).toContain("Adding 1 instance handles peak load.");
  expect(stdout).toMatch(
    /api: 1 → 2 instances, .*\. With only 1, it would run at 90% utilization, above the 70% target\./u,
  );
  expect(stdout).toMatch(/p99 of “buy” \(SLO: 60\sms\) +230\sms +42\sms/u);
  const { changes } = JSON.parse((await plimsoll("plan", "shop.plimsoll.json", "--load", "2", "--json")).stdout);
  expect(changes).toMatchObject([{ node: "api", from: 1, to: 3 }]);
});

test("plan exits with 1 for an impossible SLO only with --check, and with 2 for an invalid headroom", async () => {
  expect((await plimsoll("plan", "slow.plimsoll.json")).status).toBe(0);
  const { status, stdout } = await plimsoll("plan", "slow.plimsoll.json", "--check");
  expect(status).toBe(1);
  expect(stdout).toMatch(/even with no queueing, so more instances can't meet the 2\sms SLO/u);
  expect((await plimsoll("plan", "shop.plimsoll.json", "--headroom", "1")).status).toBe(2);
});

test("plan --steps plans for 100× by default, and gives the same steps as the library", async () => {
  const sketch = "users 1000/s -> app -> postgres";
  writeFileSync(join(folder, "sketch.line.txt"), sketch);
  const json = JSON.parse(runCli(["plan", "sketch.line.txt", "--steps", "--json"], { cwd: folder }).stdout);
  const design = library.readDesign((await plimsoll("convert", "sketch.line.txt", "-", "--to", "json")).stdout);
  const plan = library.plan(design, { steps: true });
  expect(json).toEqual(JSON.parse(JSON.stringify(plan)));
  expect(json).toMatchObject({ format: "plimsoll-plan", stop: null });
  expect(plan.steps.length).toBeGreaterThan(1);
  expect([...plan.steps.map(({ fromLoad }) => fromLoad), 100]).toEqual([1, ...plan.steps.map(({ toLoad }) => toLoad)]);
  for (const step of plan.steps) expect(shownReportOf(step.design, { load: step.toLoad }).verdict.passed).toBe(true);
  const { status, stdout } = await plimsoll("plan", "sketch.line.txt", "--steps", "--check");
  expect(status).toBe(0);
  expect(stdout.split("\n").filter((line) => line.length > 80)).toEqual([]);
  for (const { change } of plan.steps) expect(stdout.replace(/\n */g, " ")).toContain(change.title);
});

test("plan --steps --check exits with 1 if no step can meet an SLO", async () => {
  const { status, stdout } = await plimsoll("plan", "slow.plimsoll.json", "--steps", "--load", "3", "--check");
  expect(stdout).toContain("1. Review the latency SLO of “buy”");
  expect(status).toBe(1);
});

test("analyze prints intervals only if the design has ranges, including with a scenario", async () => {
  const plain = JSON.parse((await plimsoll("analyze", "shop.plimsoll.json", "--json")).stdout);
  expect(Object.hasOwn(plain, "intervals")).toBe(false);
  const withRanges = (await plimsoll("analyze", "unsure.plimsoll.json", "--json")).stdout;
  expect(runCli(["analyze", "unsure.plimsoll.json", "--json"], { cwd: folder }).stdout).toBe(withRanges);
  const { intervals } = JSON.parse(withRanges);
  const load = intervals.figures[0];
  expect(load).toMatchObject({ figure: { of: "design", figure: "maxLoad" } });
  expect(load.low).toBeGreaterThan(120 / 180);
  expect(load.low).toBeLessThan(load.likely);
  expect(load.high).toBeLessThan(300 / 180);
  const rush = JSON.parse((await plimsoll("analyze", "unsure.plimsoll.json", "--json", "--scenario", "rush")).stdout);
  expect(rush.intervals.figures[0].high).toBeCloseTo(load.high / 3, 9);
  expect((await plimsoll("analyze", "unsure.plimsoll.json", "--all")).stdout).toMatch(
    /Measure next: .* Narrow the range of capacityPerSecond/,
  );
});

test("report --full lists the design's own ranges", async () => {
  expect((await plimsoll("report", "unsure.plimsoll.json", "--out", "unsure.md", "--full")).status).toBe(0);
  expect(readFileSync(join(folder, "unsure.md"), "utf8")).toContain("The range set in this design.");
});

test("a step names the components that grow and the machines that change, and the summary counts the changes", async () => {
  const file = join(folder, "pay.line.txt");
  writeFileSync(file, "users writes 40/s -> api x2 -> stripe\nvisitors 150/s -> site x2 on e2-small");
  const { stdout } = await plimsoll("plan", file, "--steps", "--load", "20");
  const text = stdout.replace(/\s+/g, " ");
  expect(text).toMatch(/with 2 changes, for/);
  expect(text).toMatch(/Move Site to n2-standard-2.*Site: instances/);
});
