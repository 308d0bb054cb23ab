import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import type { Design } from "#src/core/design/document.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";

const app = "users 10k/s -> api";
const shards = "shard 1, shard 2, shard 3";
const replicas = "replica 1, replica 2";

describe("a drawn set", () => {
  it.each([
    ["shards", `${app} -> ${shards}`],
    ["replicas", `${app} -> postgres, ${replicas}; postgres -> ${replicas}`],
    ["caches", `${app} -> cache 1, cache 2, cache 3, postgres`],
    ["a standby", "users 10k/s -> active lb, passive lb; active lb -> api; passive lb -> api"],
    ["shards with replicas", `${app} -> shard 1, shard 2, ${replicas}; shard 1 -> replica 1; shard 2 -> replica 2`],
    ["shards behind a database", `${app} -> postgres -> ${shards}`],
    ["replicas behind a balancer", `${app} -> postgres, lb; lb -> ${replicas}; postgres -> ${replicas}`],
    ["replicas drawn backward", `${app} -> postgres, ${replicas}; replica 1 -> postgres; replica 2 -> postgres`],
  ])("keeps the rates and outages of %s once routes list the calls", (_, text) => {
    const design = sketchFrom(text);
    const journeys = mapValues(design.journeys, (journey) => ({
      ...journey,
      route: [...design.nodes.keys()]
        .map((caller) => ({ caller, calls: journeyCallsOf(design, catalog, journey.id, caller) }))
        .filter(({ calls }) => calls.length > 0),
    }));
    const listed = inferTraffic({ ...design, journeys });
    expect(callRates(listed)).toEqual(callRates(design));
    const membersIn = (each: Design) => [...findSets(each, catalog)].map(([id, { sort }]) => [id, sort]);
    expect(membersIn(listed)).toEqual(membersIn(design));
    for (const target of findSets(design, catalog).keys()) {
      const failedIn = (each: Design) =>
        solve(each, 1, [{ type: "down", target }]).report.journeys.map(({ errorRate }) => errorRate?.toFixed(6));
      expect(failedIn(listed), target).toEqual(failedIn(design));
    }
  });
});
