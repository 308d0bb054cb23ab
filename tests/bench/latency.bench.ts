import { bench, describe } from "vitest";
import { exponentialDistribution } from "#src/core/engine/latency/basic-distributions.ts";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { sequence } from "#src/core/engine/latency/sequence.ts";
import { smoothDistribution } from "#src/core/engine/latency/smooth-distribution.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";

const PERCENTILES = [0.5, 0.9, 0.95, 0.99, 0.999];
function chain(hops: number): LatencyDistribution {
  return sequence(Array.from({ length: hops }, (_, i) => exponentialDistribution(1 + (i % 7))));
}

/**
 * Measures the work to compute five percentiles, as Laplace transform evaluations per hop. It counts by adding a hop
 * with negligible latency.
 */
function pointsPerHop(distribution: LatencyDistribution): number {
  let points = 0;
  const probe = smoothDistribution({
    meanMs: 1e-9,
    varianceMs2: 1e-18,
    transform: ({ re }) => {
      points += re.length;
      return { re: new Float64Array(re.length).fill(1), im: new Float64Array(re.length) };
    },
  });
  quantiles(sequence([distribution, probe]), PERCENTILES);
  return points;
}

const VECTOR = 64;
const re = new Float64Array(VECTOR).fill(0.999);
const im = new Float64Array(VECTOR).fill(0.01);

/** Baseline: only the complex-number multiplications that computing a call chain's latency requires. */
function bareLoop(multiplications: number): number {
  let x = 1;
  let y = 0;
  for (let n = 0; n < multiplications; n++) {
    const u = re[n % VECTOR] ?? 0;
    const v = im[n % VECTOR] ?? 0;
    const product = x * u - y * v;
    y = x * v + y * u;
    x = product;
  }
  return x + y;
}

// The summary shows each time relative to the fastest, which compares chain lengths with each other and with the bare
// loop.
describe("five percentiles of a chain", () => {
  for (const hops of [10, 100, 1000]) {
    const distribution = chain(hops);
    const multiplications = hops * pointsPerHop(distribution);
    bench(`${hops} hops`, () => {
      quantiles(distribution, PERCENTILES);
    });
    bench(`${multiplications} bare complex multiplications (${hops} hops)`, () => {
      bareLoop(multiplications);
    });
  }
});
