import { describe, expect, test } from "vitest";
import { seededRandom } from "#src/core/util/random.ts";
import { coldStartRatio } from "./cold-starts.ts";

/** Simulates the cold start ratio. Each request uses the first idle warm instance, or else starts a new one. */
function simulatedRatio(ratePerSecond: number, timeMs: number, idleMs: number, requests: number): number {
  const random = seededRandom(7);
  const freeAt: number[] = [];
  let now = 0;
  let cold = 0;
  for (let request = 0; request < requests; request += 1) {
    now += (-Math.log(1 - random.next()) / ratePerSecond) * 1000;
    const busyMs = -Math.log(1 - random.next()) * timeMs;
    const warm = freeAt.findIndex((since) => since <= now && now - since <= idleMs);
    if (warm >= 0) freeAt[warm] = now + busyMs;
    else {
      cold += 1;
      const expired = freeAt.findIndex((since) => since + idleMs < now);
      freeAt[expired >= 0 ? expired : freeAt.length] = now + busyMs;
    }
  }
  return cold / requests;
}

describe("coldStartRatio", () => {
  test("equals the probability of a long gap if requests are rare", () => {
    expect(coldStartRatio(1 / 600, 1, 600_000)).toBeCloseTo(Math.exp(-1), 4);
    expect(coldStartRatio(0, 50, 600_000)).toBe(1);
  });

  test("is 1 if instances never stay warm, and 0 if they always do", () => {
    expect(coldStartRatio(10, 50, 0)).toBeCloseTo(1, 9);
    expect(coldStartRatio(10, 50, 1e12)).toBeLessThan(1e-6);
  });

  test.each([
    [0.5, 200, 2000, 0.95, 1.05],
    [10, 100, 10_000, 0.65, 1.05],
    [100, 50, 2000, 0.45, 1.05],
  ])(
    "at %d req/s, %d ms per request, and a %d ms idle timeout, is %d to %d times the simulated ratio",
    (rate, timeMs, idleMs, minFactor, maxFactor) => {
      const factor = coldStartRatio(rate, timeMs, idleMs) / simulatedRatio(rate, timeMs, idleMs, 300_000);
      expect(factor).toBeGreaterThan(minFactor);
      expect(factor).toBeLessThan(maxFactor);
    },
  );
});
