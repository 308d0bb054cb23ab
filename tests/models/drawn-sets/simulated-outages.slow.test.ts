import { expect, it } from "vitest";
import { simulateDesign } from "#src/api/simulate-design.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { present } from "../design-reports.ts";
import { ownReplicas, replicas, shards } from "./set-diagrams.ts";

const app = "users reads 900/s writes 100/s -> api";

it.each([
  ["shards", `${app} -> ${shards}`, "shard-2"],
  ["shards behind a database", `${app} -> postgres -> ${shards}`, "shard-2"],
  ["caches", `${app} -> cache 1, cache 2, cache 3, postgres`, "cache-1"],
  ["replicas", `${app} -> postgres, ${replicas}; postgres -> ${replicas}`, "replica-1"],
  ["a lone replica", `${app} -> postgres, replica 1; postgres -> replica 1`, "replica-1"],
  ["replicas of shards", `${app} -> ${shards}, ${replicas}, replica 3; ${ownReplicas}`, "replica-2"],
  ["copies", "users 1000/s -> lb 1, lb 2; lb 1 -> api; lb 2 -> api", "lb-1"],
  ["a standby", "users 1000/s -> active lb, passive lb; active lb -> api; passive lb -> api", "active-lb"],
])("the simulator agrees on an outage among %s", async (_, text, target) => {
  const design = sketchFrom(text);
  const effects: ScenarioEffect[] = [{ type: "down", target }];
  const solved = solve(design, 1, effects).report;
  const scenarios = new Map([["outage", { id: "outage", effects }]]);
  const options = { scenario: "outage", seconds: 40, replications: 2, warmup: 0, seed: 1 };
  const { report } = await simulateDesign({ ...design, scenarios }, options);
  // The two runs cover 80 s, so each bound is at least four standard deviations of a Poisson count.
  const expectClose = (simulated: number, expected: number, subject: string): void =>
    expect(Math.abs(simulated - expected), `${subject}: ${simulated} and ${expected}`).toBeLessThan(
      Math.max(5, 0.05 * expected),
    );
  const seconds = report.series.length;
  const failed = sumBy(report.series, ({ journeys }) => sumBy(journeys, ({ failedPerSecond }) => failedPerSecond));
  expectClose(
    failed / seconds,
    sumBy(solved.journeys, ({ outcome }) => present(outcome).failedPerSecond),
    "failed",
  );
  for (const { id, arrivalsPerSecond } of solved.nodes.filter(({ id }) => id !== target && id !== "users")) {
    const simulated = report.nodes.find((node) => node.id === id)?.arrivalsPerSecond;
    expectClose(Number(simulated), arrivalsPerSecond, id);
  }
});
