import { spend } from "#src/core/util/work-budget.ts";
import { constantDistribution } from "../latency/basic-distributions.ts";
import { composeDistribution } from "../latency/distribution-cache.ts";
import { memoizeTransform, retainResults } from "../latency/laplace-transform.ts";
import { mixture } from "../latency/mixture.ts";
import { scaleDistribution } from "../latency/scale-distribution.ts";
import { serviceTimeDistribution } from "../latency/service-time-distribution.ts";
import { smoothDistribution } from "../latency/smooth-distribution.ts";
import { tailProbability } from "../latency/tail-sampler.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";

/** Grid of remaining service times, in mean service times: 0, then geometric from `FIRST_TIME`. */
const FIRST_TIME = 1 / 128;
const STEPS_PER_DOUBLING = 8;
const MAX_STEPS = 400;
const NEGLIGIBLE = 1e-8;
const times = Array.from({ length: MAX_STEPS + 2 }, (_, index) =>
  index === 0 ? 0 : FIRST_TIME * 2 ** ((index - 1) / STEPS_PER_DOUBLING),
);
const timeAt = (index: number): number => times[index] ?? Number.NaN;

interface TwoMomentWait {
  /** Servers that share one queue. */
  readonly servers: number;
  readonly utilization: number;
  readonly waitProbability: number;
  /** Mean delay if only the mean and variance of the service time are known. */
  readonly meanWaitMs: number;
}

/**
 * Returns the queueing delay of an unbounded FIFO queue for any service time distribution.
 *
 * A request that waits does so for a geometric number of steps. With one server, each step is a remaining service
 * time, which is exact (Pollaczek–Khinchine). With c servers, one long request delays others only while the spare
 * servers are stuck too, so a step is k/c times the shortest of k remaining times. k = 1 + (c − 1)(1 − ρ)² interpolates
 * between the exact limits for light traffic (k = c) and heavy traffic (k = 1). Every k is exact for exponential times.
 *
 * The two-moment mean is scaled by the ratio of the step means, which keeps the effects of arrivals and load balancing.
 */
export function shapedWait(
  service: LatencyDistribution,
  { servers, utilization, waitProbability, meanWaitMs }: TwoMomentWait,
): { readonly meanMs: number; readonly distribution: LatencyDistribution } {
  const stuck = 1 + (servers - 1) * (1 - utilization) ** 2;
  const twoMoments = serviceTimeDistribution(1, Math.sqrt(service.varianceMs2) / service.meanMs);
  const meanMs =
    meanWaitMs *
    (servers === 1 ? 1 : meanOf(shortestMasses(service, stuck)) / meanOf(shortestMasses(twoMoments, stuck)));
  // Rounding lets nearby loads share the step's Laplace transform.
  const rounded = 2 ** (Math.round(16 * Math.log2(stuck)) / 16);
  const step = composeDistribution("step", [service], () => shortestOf(service, rounded, servers), [rounded, servers]);
  const conditionalMs = meanMs / waitProbability;
  const conditional = composeDistribution("steps", [step], () => geometricSum(step, conditionalMs), [conditionalMs]);
  return {
    meanMs,
    distribution: mixture([
      { probability: 1 - waitProbability, distribution: constantDistribution(0) },
      { probability: waitProbability, distribution: conditional },
    ]),
  };
}

const remainingTails = new WeakMap<LatencyDistribution, readonly number[]>();

/** P(remaining service time > t) on the grid: the integral of the service time's tail from t, by Simpson's rule. */
function remainingTail(service: LatencyDistribution): readonly number[] {
  const cached = remainingTails.get(service);
  if (cached !== undefined) return cached;
  const tail = (time: number) => Math.max(0, tailProbability(service, time * service.meanMs));
  const areas: number[] = [];
  for (let index = 0, atStart = tail(0); index < MAX_STEPS; index++) {
    const [from, to] = [timeAt(index), timeAt(index + 1)];
    if (from > 1 && atStart * from < NEGLIGIBLE) break;
    const atEnd = tail(to);
    areas.push(((to - from) * (atStart + 4 * tail((from + to) / 2) + atEnd)) / 6);
    atStart = atEnd;
  }
  const integrals = [0];
  for (const area of areas.reverse()) integrals.push((integrals.at(-1) ?? 0) + area);
  const total = integrals.at(-1) ?? 1;
  const tails = integrals.reverse().map((integral) => integral / total);
  remainingTails.set(service, tails);
  return tails;
}

/** Returns the probability that the shortest of `count` remaining service times is in each interval of the grid. */
function shortestMasses(service: LatencyDistribution, count: number): readonly number[] {
  const tails = remainingTail(service);
  const masses: number[] = [];
  for (let index = 1, above = 1; above > NEGLIGIBLE ** 2; index++) {
    const next = (tails[index] ?? 0) ** count;
    masses.push(above - next);
    above = next;
  }
  return masses;
}

/** Treats the time as uniform within each interval. */
function meanOf(masses: readonly number[]): number {
  return masses.reduce((sum, mass, index) => sum + (mass * (timeAt(index) + timeAt(index + 1))) / 2, 0);
}

function shortestOf(service: LatencyDistribution, count: number, servers: number): LatencyDistribution {
  const unitMs = (service.meanMs * count) / servers;
  const masses = shortestMasses(service, count);
  const mean = meanOf(masses);
  const square = masses.reduce((sum, mass, index) => {
    const [from, to] = [timeAt(index), timeAt(index + 1)];
    return sum + (mass * (from * from + from * to + to * to)) / 3;
  }, 0);
  const densities = masses.map((mass, index) => mass / (timeAt(index + 1) - timeAt(index)));
  const transform = memoizeTransform((points, values) => {
    spend(values.re.length * densities.length);
    for (let k = 0; k < values.re.length; k++) {
      // The transform is the sum of (drop in density at t) · (1 − e^(−st)) / s over the grid.
      const x = unitMs * (points.re[k] ?? 0);
      const y = unitMs * (points.im[k] ?? 0);
      let re = 0;
      let im = 0;
      for (let first = 1; first <= STEPS_PER_DOUBLING; first++) {
        const time = timeAt(first);
        const decay = Math.exp(-x * time);
        let u = -Math.expm1(-x * time) + 2 * decay * Math.sin((y * time) / 2) ** 2;
        let v = decay * Math.sin(y * time);
        for (let index = first; index <= densities.length; index += STEPS_PER_DOUBLING) {
          const drop = (densities[index - 1] ?? 0) - (densities[index] ?? 0);
          re += drop * u;
          im += drop * v;
          // Doubling t turns d = 1 − e^(−st) into d(2 − d), so no more exponentials are needed.
          const doubled = u * (2 - u) + v * v;
          v *= 2 * (1 - u);
          u = doubled;
        }
      }
      values.re[k] = (re * x + im * y) / (x * x + y * y);
      values.im[k] = (im * x - re * y) / (x * x + y * y);
    }
  });
  const varianceMs2 = (square - mean * mean) * unitMs * unitMs;
  return smoothDistribution({ meanMs: mean * unitMs, varianceMs2, transform: retainResults(transform) });
}

/** Returns the sum of one or more steps with the given mean. If one step is already longer, it's scaled down. */
function geometricSum(step: LatencyDistribution, meanMs: number): LatencyDistribution {
  const count = meanMs / step.meanMs;
  const inner = step.pieces[0]?.smooth ?? null;
  if (count <= 1 || inner === null) return scaleDistribution(step, count);
  const transform = memoizeTransform(
    (points, values) => {
      const { re, im } = inner(points);
      for (let k = 0; k < values.re.length; k++) {
        // φ / (n − (n − 1)φ), for a step's transform φ and a mean of n steps.
        const [x, y] = [re[k] ?? 0, im[k] ?? 0];
        const [a, b] = [count - (count - 1) * x, (1 - count) * y];
        values.re[k] = (x * a + y * b) / (a * a + b * b);
        values.im[k] = (y * a - x * b) / (a * a + b * b);
      }
    },
    [inner],
  );
  const varianceMs2 = count * step.varianceMs2 + count * (count - 1) * step.meanMs ** 2;
  return smoothDistribution({ meanMs, varianceMs2, transform });
}
