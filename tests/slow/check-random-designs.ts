import * as fc from "fast-check";
import { afterAll, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { findDesignViolations } from "../models/check-design-invariants.ts";
import { randomDesign } from "../models/random-designs.ts";
import { bySize, isFullSize, range } from "../support/sample-size.ts";

const { batches, batchSize } = bySize({ small: { batches: 1, batchSize: 30 }, full: { batches: 10, batchSize: 500 } });

/** Checks that the results of random designs are balanced, finite, and repeatable. Each batch has its own seed. */
export function checkRandomDesigns({ firstBatch }: { readonly firstBatch: number }): void {
  const solved = new Map<string, number>();

  it.each(range(batches).map((batch) => firstBatch + batch))(
    `${batchSize} random designs meet every invariant (batch %i)`,
    async (batch) => {
      await fc.assert(
        fc.property(randomDesign, ({ file, constructs }) => {
          const errors = findDesignViolations(file);
          expect(errors ?? []).toEqual([]);
          if (errors === null) return;
          for (const construct of ["designs", ...constructs]) solved.set(construct, (solved.get(construct) ?? 0) + 1);
        }),
        // Shrinking a failing design would take hundreds of further runs.
        { seed: 1000 + batch, numRuns: batchSize, endOnFailure: true },
      );
    },
  );

  afterAll(() => {
    // Guards against a vacuous pass: nearly all designs must be solved.
    expect(solved.get("designs") ?? 0).toBeGreaterThan(0.9 * batches * batchSize);
    // Only the full sample is large enough to contain every component type and construct ten times.
    if (!isFullSize) return;
    const constructs = [
      ...[...catalog.values()]
        .filter((kind) => !kind.isContainer && kind.role !== "source")
        .map((kind) => `kind:${kind.id}`),
      ...["plain", "joined", "protected", "looping", "holding", "waiting"].map((style) => `style:${style}`),
      ...["pooled", "guarded", "limited", "flowing", "keyed", "crowded"].map((style) => `style:${style}`),
      ...["shared-queue", "random", "round-robin", "least-connections", "power-of-two", "hash"].map(
        (policy) => `dispatch:${policy}`,
      ),
      ...["cache-aside", "read-through", "write-through", "write-behind", "write-around", "refresh-ahead"].map(
        (strategy) => `strategy:${strategy}`,
      ),
      ...["read", "write", "fallback"].map((condition) => `condition:${condition}`),
      ...["asynchronous", "replication"].map((mode) => `mode:${mode}`),
      ...[
        "instances",
        "variability",
        "queueLimit",
        "hitRatio",
        "rateLimitPerSecond",
        "zone",
        "loop",
        "order",
        "quorum",
      ],
      ...["discipline:processor-sharing", "patienceMs", "contention", "coherency"],
      ...["holdsWorkerWhileWaiting:true", "calls", "calls:by-journey", "weight", "networkMs", "payloadBytes"],
      ...["timeoutMs", "retries", "backoffMs", "hedgeAfterMs", "circuitBreaker"],
    ];
    expect(constructs.filter((construct) => (solved.get(construct) ?? 0) < 10)).toEqual([]);
  });
}
