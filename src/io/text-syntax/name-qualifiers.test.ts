import { expect, test } from "vitest";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";

function workerUtilization(stream: string): number {
  const { report } = solve(sketchFrom(`users writes 20/s -> ${stream} -> workers x40 500ms`));
  return Number(report.nodes.find(({ id }) => id === "workers")?.utilization);
}

test.each(["kafka", "redis streams", "nats jetstream"])("a default of %s doesn't limit a typed count", (product) => {
  const allWorking = workerUtilization(`events (${product}, 40 partitions)`);
  expect(workerUtilization(`events (${product})`)).toBeCloseTo(allWorking, 6);
  expect(workerUtilization(product)).toBeCloseTo(allWorking, 6);
  expect(workerUtilization(`events (${product}, 10 partitions)`)).toBeGreaterThan(3 * allWorking);
});
