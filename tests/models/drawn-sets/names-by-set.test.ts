import { expect, it } from "vitest";
import { namesBySet } from "#src/analysis/metrics/equal-components.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

it.each([
  ["shard 1, shard 2, shard 3", ["API", "the three shards"]],
  ["shard 1 (capacityPerSecond: 900), shard 2, shard 3", ["API", "Shard 1", "Shard 2 and Shard 3"]],
])("lists equal members under one name, also if an ID repeats: %s", (shards, expected) => {
  const design = sketchFrom(`users 10k/s -> api -> ${shards}`);
  expect(namesBySet(design, ["api", "shard-1", "shard-2", "shard-3", "shard-1"])).toEqual(expected);
});
