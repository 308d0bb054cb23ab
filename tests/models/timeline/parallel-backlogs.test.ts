import { expect, test } from "vitest";
import { outcomesOf } from "#src/analysis/transient/network-results.ts";
import { RequestLog } from "#src/analysis/transient/request-log.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { sketchFrom } from "../../support/sketches.ts";
import { designOf, present } from "../design-reports.ts";
import { serves, spike, timed } from "./timeline-designs.ts";

const scatterGather = sketchFrom(`users -> api x20 -> orders postgres (4 shards, 200 rps each)
  orders postgres holds Order by user_id
  journey Find order: reads Order by email 100/s`);

const parallelCalls = (settings: object) =>
  designOf({
    nodes: [
      ["client", "client"],
      ["api", "service", serves(5000)],
      ["first", "service", serves(200, settings)],
      ["second", "service", serves(250, settings)],
    ],
    edges: [
      ["client", "api"],
      ["api", "first", { order: 1 }],
      ["api", "second", { order: 1 }],
    ],
    journeys: [{ id: "read", source: "client", ratePerSecond: 100 }],
  });

const replicatedWrites = sketchFrom("users writes 100/s -> api x20 -> cache x3 (replication factor: 3, 200 rps each)");

test.each([
  // Every replica has the same requests in its backlog, so waiting for only the first gains nothing.
  { name: "a write to every replica", design: replicatedWrites, failed: 0.6 },
  { name: "a read of every shard", design: scatterGather, failed: 0.6 },
  { name: "parallel calls", design: parallelCalls({}), failed: 0.6 },
  // Full queues reject independently, so 40% × 50% succeed.
  { name: "parallel calls to bounded queues", design: parallelCalls({ queueLimit: 100 }), failed: 0.8 },
])("an overload fails as many requests of $name as in the steady state", ({ design, failed }) => {
  const { network, settled, impact } = timed(design, [spike(5, 6 * 3600)]);
  expect(sharesOf(present(settled.solution().journeys[0]?.outcome)).failed).toBeCloseTo(failed, 2);
  expect(sharesOf(present(outcomesOf(network)[0])).failed).toBeCloseTo(failed, 2);
  expect(new RequestLog().add(network, 1).errorRateOf("api")).toBeCloseTo(failed, 2);
  expect(impact.failedRequests / (500 * 6 * 3600)).toBeCloseTo(failed, 2);
});
