// Version 1.1 saved these diagrams with wrong guesses. A file keeps them, and gets today's result.

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readDesign } from "#src/api/api.ts";
import { ratesOf } from "./set-diagrams.ts";

const twoReplicas = { postgresql: 1000, "replica-1": 5500, "replica-2": 5500 };
const standby = { "active-lb": 10_000, "passive-lb": 0, api: 10_000 };

it.each([
  ["backward", twoReplicas],
  ["replica-balancer", twoReplicas],
  ["balancers", standby],
  ["heartbeat", standby],
  ["database-shards", { "shard-1": 3333, "shard-2": 3333, "shard-3": 3333 }],
  ["shard-replicas", { "shard-1": 333, "replica-1": 3333, "replica-2": 3333, "replica-3": 3333 }],
])("%s opens unchanged, with the right rates", (name, rates) => {
  const saved = readFileSync(new URL(`saved-by-1.1/${name}.plimsoll.json`, import.meta.url), "utf8");
  const design = readDesign(saved);
  expect(design).toMatchObject({ ...JSON.parse(saved), version: 2 });
  expect(ratesOf(design)).toMatchObject(rates);
});
