import { describe, expect, test } from "vitest";
import { leadFixes } from "#src/analysis/advice/lead-fixes.ts";
import { simulateDesign } from "#src/api/simulate-design.ts";
import { solveWithoutRisks } from "#src/api/solved-state.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { findById } from "#src/core/util/collections.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";

const ids = ["server-1", "server-2", "server-3"];
const drawn = (rate: number, size = ""): string =>
  `users reads ${rate}/s -> lb -> server 1${size}, server 2${size}, server 3${size}`;
const countOf = (text: string, id: string) => findById(solve(sketchFrom(text)).report.nodes, id)?.instances;

// One server handles 2,000 req/s.
test.each([1100, 4100, 6000, 7200, 8300, 12_400, 30_000])(
  "three copies at %i req/s get the instances of one component, rounded up to divide evenly",
  (rate) => {
    const counted = Number(countOf(`users reads ${rate}/s -> lb -> server`, "server"));
    for (const id of ids) expect(countOf(drawn(rate), id)).toBe(Math.ceil(counted / 3));
  },
);

test("a fix adds no spare for each copy", () => {
  const [fix] = leadFixes(solveWithoutRisks(sketchFrom(drawn(7200, " x1")), {}));
  expect(fix?.title).toMatch(/^Run 2\sinstances of each of Server 1 to 3$/);
});

describe("if one of six instances fails", () => {
  const effects: ScenarioEffect[] = [{ type: "down", target: "server-1", amount: 1 }];

  test("the other five share its requests, as in one component", () => {
    const { nodes } = solve(sketchFrom(drawn(7200, " x2")), 1, effects).report;
    for (const id of ids) expect(findById(nodes, id)?.demandUtilization).toBeCloseTo(0.72, 3);
  });

  test("copies keep the shares that the user set, and so each needs a spare", () => {
    const text = "users reads 7200/s -> lb -> server 1 34%, server 2 33%, server 3 33%";
    const { nodes } = solve(sketchFrom(text), 1, effects).report;
    expect(findById(nodes, "server-1")?.demandPerSecond).toBeCloseTo(0.34 * 7200, 0);
    expect(countOf(text, "server-1")).toBe(3);
  });

  test.each(["lb", "nginx"])("the simulator moves the same requests behind %s", async (router) => {
    const design = sketchFrom(drawn(1000, " x2").replace("lb", router));
    const scenarios = new Map([["outage", { id: "outage", effects }]]);
    const options = { scenario: "outage", seconds: 40, replications: 2, warmup: 0, seed: 1 };
    const { report } = await simulateDesign({ ...design, scenarios }, options);
    for (const [index, rate] of [200, 400, 400].entries())
      expect(Number(findById(report.nodes, ids[index])?.arrivalsPerSecond) / rate).toBeCloseTo(1, 1);
  });
});
