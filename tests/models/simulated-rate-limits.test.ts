import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { Replication } from "#src/core/engine/simulation/replication.ts";
import { assertConserved } from "#src/core/engine/simulation/results/run-result.ts";

const seconds = 20;

/** Simulates 200 evenly spaced req/s against a gateway with a 100 req/s limit. */
function simulateLimiter(settings: object) {
  const read = readDesignFile(
    JSON.stringify({
      format: "plimsoll",
      version: 1,
      journeys: [{ id: "j", source: "client", ratePerSecond: 200, arrivals: { pattern: "deterministic" } }],
      nodes: [
        { id: "client", kind: "client" },
        {
          id: "gateway",
          kind: "api-gateway",
          settings: { concurrency: 50, capacityPerSecond: 100_000, latencyMs: 1, rateLimitPerSecond: 100, ...settings },
        },
      ],
      edges: [{ id: "e", source: "client", target: "gateway", settings: { networkMs: 0 } }],
    }),
    kindDirectory,
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const options = { load: 1, seed: 1, durationMs: 1000 * seconds, warmUpMs: 0, scenario: null };
  const planned = planSimulation(read.value, catalog, options);
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const run = new Replication(planned.value.plan, 0);
  run.advance(1000 * seconds);
  const record = run.record();
  assertConserved(record);
  return record;
}

describe("simulated rate limiters", () => {
  it("allow the rate plus the burst with a token bucket", () => {
    const [journey] = simulateLimiter({ limiterPolicy: "token-bucket", burst: 50 }).journeys;
    // The bucket starts with 50 tokens and refills at 100/s.
    expect(Math.abs((journey?.completed ?? 0) - (50 + 100 * seconds))).toBeLessThanOrEqual(2);
    expect(journey?.failedByCause[1]).toBe(journey?.failed);
  });

  it("allow the limit in each window with window-based policies", () => {
    for (const limiterPolicy of ["fixed-window", "sliding-log"]) {
      const record = simulateLimiter({ limiterPolicy, windowMs: 1000 });
      expect(Math.abs((record.journeys[0]?.completed ?? 0) - 100 * seconds)).toBeLessThanOrEqual(101);
      expect(record.limiters[0]?.asked).toBe(record.journeys[0]?.offered);
    }
    // The first window accepts its 100 requests in half its duration, and then the weighted count converges to the
    // rate.
    const counter = simulateLimiter({ limiterPolicy: "sliding-counter", windowMs: 1000 });
    expect(Math.abs((counter.journeys[0]?.completed ?? 0) / (100 * seconds) - 1)).toBeLessThan(0.06);
  });

  it("release one queued request every 10 ms with a leaky bucket", () => {
    const record = simulateLimiter({ limiterPolicy: "leaky-bucket", burst: 5 });
    const [journey] = record.journeys;
    expect(Math.abs((journey?.completed ?? 0) - 100 * seconds)).toBeLessThanOrEqual(3);
    // Requests are rejected if the queue is full. The rest wait up to 10 ms per queue position.
    expect((journey?.offered ?? 0) - (journey?.completed ?? 0) - (journey?.inFlightAtEnd ?? 0)).toBe(journey?.failed);
    expect(journey?.latencyMs.maximum).toBeGreaterThan(35);
    expect(journey?.latencyMs.maximum).toBeLessThan(75);
  });
});
