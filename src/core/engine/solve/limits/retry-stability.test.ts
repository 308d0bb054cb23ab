import { describe, expect, it } from "vitest";
import { ModelBuilder } from "#tests/support/engine/build-model.ts";
import { prepareModel } from "../prepare-model.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { type RetryStability, retryAmplification, retrySafeLoads, searchRetryStability } from "./retry-stability.ts";

function prepareOrThrow(builder: ModelBuilder): PreparedModel {
  const result = prepareModel(builder.build());
  if (!result.ok) throw new Error("Failed to prepare the model");
  return result.value;
}

function stability(model: PreparedModel): RetryStability | null {
  const search = searchRetryStability(model);
  for (;;) {
    const { done, value } = search.next();
    if (done === true) return value;
  }
}

/** Builds an M/M/1 station with a 1 s mean service time, called at 0.1 req/s. `timeout` is in seconds. */
function buildRetryModel(timeout: number, retries: number, overrides: object = {}): PreparedModel {
  const builder = new ModelBuilder();
  const server = builder.server("server", { serviceMs: 1000 });
  builder.journey(
    0.1,
    builder.routine("api", builder.call(server, { timeoutMs: timeout * 1000, retries, ...overrides })),
  );
  return prepareOrThrow(builder);
}

/**
 * Returns the highest request rate λ without a retry storm. For r retries and timeout τ, the attempt rate x must solve
 * x = λ Σ_{k ≤ r} e^{−k(1 − x)τ}, so λ is the maximum of x / Σ.
 */
function lowBranchLimit(timeout: number, retries: number): number {
  let best = 0;
  for (let x = 0; x < 1; x += 1e-5) {
    const failed = Math.exp(-(1 - x) * timeout);
    let attempts = 0;
    for (let k = 0; k <= retries; k++) attempts += failed ** k;
    best = Math.max(best, x / attempts);
  }
  return best;
}

describe("retry stability", () => {
  it.each([
    [10, 3, 0.6937],
    [10, 1, 0.7047],
    [20, 3, 0.808],
    [5, 2, 0.5507],
  ])(
    "for M/M/1 with a timeout of %s service times and %s retries ends at %s, and is safe up to μ/(1 + r)",
    (...row) => {
      const [timeout, retries, limit] = row;
      expect(lowBranchLimit(timeout, retries)).toBeCloseTo(limit, 4);
      const model = buildRetryModel(timeout, retries);
      const found = stability(model);
      expect(found?.nodes).toEqual([0]);
      expect(Math.abs((found?.load ?? 0) / 10 / limit - 1)).toBeLessThan(5e-4);
      expect(retrySafeLoads(model).get(0)).toBeCloseTo(10 / (retries + 1), 9);
    },
  );

  it("extends to the full capacity if the timeout never fires", () => {
    const builder = new ModelBuilder();
    const server = builder.server("server", { serviceMs: 1000, variability: 0 });
    builder.journey(0.1, builder.routine("api", builder.call(server, { timeoutMs: 1e9, retries: 3 })));
    const found = stability(prepareOrThrow(builder));
    expect(found?.load).toBeCloseTo(10, 2);
    expect(found?.nodes).toEqual([]);
  });

  it("is null if there are no timeouts or no retries", () => {
    for (const overrides of [{ timeoutMs: null }, { retries: 0 }]) {
      const model = buildRetryModel(10, 3, overrides);
      expect(stability(model)).toBeNull();
      expect(retrySafeLoads(model).size).toBe(0);
    }
  });
});

describe("retry amplification", () => {
  function chain(layers: number, retries: number): number | undefined {
    const builder = new ModelBuilder();
    let routine = builder.server("last", { serviceMs: 1 });
    for (let layer = 0; layer < layers; layer++) {
      routine = builder.routine(`layer ${layer}`, builder.call(routine, { retries }));
    }
    builder.journey(1, routine);
    return retryAmplification(prepareOrThrow(builder))[0];
  }

  it("multiplies across layers: 4³ = 64 and 3⁵ = 243", () => {
    expect(chain(3, 3)).toBeCloseTo(64, 9);
    expect(chain(5, 2)).toBeCloseTo(243, 9);
    expect(chain(4, 0)).toBe(1);
  });
});
