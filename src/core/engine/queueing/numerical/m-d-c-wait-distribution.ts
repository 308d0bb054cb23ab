import { smoothDistribution } from "#src/core/engine/latency/smooth-distribution.ts";
import type { ComplexVector, LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import { type QueueMDc, waitTailMDc } from "./m-d-c.ts";

/**
 * Exact queueing delay distribution for constant service times (M/D/c). The tail follows Franx 2001. The transform is
 * W*(s) = E[z^Q] at z = 1 − s/a, by the distributional Little's law (Keilson and Servi 1988). Inside the circle |z| =
 * 1/ρ, E[z^Q] is the ascending Wiener–Hopf factor. Outside, it's 1/(1 − z^(−c)e^(a(z−1))) divided by the descending
 * factor, which has no singularities there.
 * @param serviceTimeMs above 0
 */
export function waitDistributionMDc(queue: QueueMDc, serviceTimeMs: number): LatencyDistribution {
  const { utilization, decay, ascending, descending, servers } = queue;
  const arrivals = servers * utilization;
  let constant = 0;
  for (let n = 1, weight = utilization; n < ascending.length; n += 1, weight *= utilization) {
    constant += weight * (ascending[n] ?? 0);
  }
  const emptyQueueProbability = (Math.exp(-constant) * decay) / (1 + decay);
  const atomAtZero = 1 - queue.waitProbability;
  const scale = emptyQueueProbability * Math.exp(-(descending[0] ?? 0));
  const transform = (points: ComplexVector): ComplexVector => {
    const { length } = points.re;
    const re = new Float64Array(length);
    const im = new Float64Array(length);
    for (let k = 0; k < length; k += 1) {
      const x = serviceTimeMs * (points.re[k] ?? 0);
      const y = serviceTimeMs * (points.im[k] ?? 0);
      const zx = 1 - x / arrivals;
      const zy = -y / arrivals;
      const normSquared = zx * zx + zy * zy;
      if (normSquared * utilization * utilization <= 1) {
        const { re: u, im: v } = seriesAt(ascending, zx * utilization, zy * utilization);
        const growth = Math.exp(u - constant) * decay;
        // Multiply by the Laplace transform's factor for long queues, (τ − 1)/(τ − z), where τ = 1 + `decay`.
        const a = decay + x / arrivals;
        const b = y / arrivals;
        const norm = a * a + b * b;
        const cos = Math.cos(v);
        const sin = Math.sin(v);
        re[k] = (growth * (cos * a + sin * b)) / norm;
        im[k] = (growth * (sin * a - cos * b)) / norm;
        continue;
      }
      const { re: u, im: v } = seriesAt(
        descending,
        zx / (normSquared * utilization),
        -zy / (normSquared * utilization),
      );
      // Denominator of the delay's Laplace transform, via logarithms: a + ib = 1 − z^(−servers)e^(−s).
      const logMagnitude = -x - (servers / 2) * Math.log(normSquared);
      const angle = -y - servers * Math.atan2(zy, zx);
      const magnitude = Math.exp(logMagnitude);
      const a = -Math.expm1(logMagnitude) + magnitude * 2 * Math.sin(angle / 2) ** 2;
      const b = -magnitude * Math.sin(angle);
      const norm = a * a + b * b;
      const growth = (scale * Math.exp(-u)) / norm;
      // Multiply by the Laplace transform's remaining factor, e^(−iv)(1 − 1/z)/(a + ib).
      const p = 1 - zx / normSquared;
      const q = zy / normSquared;
      const cos = Math.cos(v);
      const sin = -Math.sin(v);
      const c = p * cos - q * sin;
      const d = p * sin + q * cos;
      re[k] = growth * (c * a + d * b);
      im[k] = growth * (d * a - c * b);
    }
    return { re, im };
  };
  const meanMs = queue.meanWait * serviceTimeMs;
  return smoothDistribution({
    meanMs,
    varianceMs2: queue.secondMomentOfWait * serviceTimeMs * serviceTimeMs - meanMs * meanMs,
    transform,
    tail: (ms) => waitTailMDc(queue, ms / serviceTimeMs),
    atomAtZero,
  });
}

/** Evaluates a polynomial at the complex number x + iy, omitting its constant term. */
function seriesAt(coefficients: Float64Array, x: number, y: number): { readonly re: number; readonly im: number } {
  let re = 0;
  let im = 0;
  for (let n = coefficients.length - 1; n >= 1; n -= 1) {
    const a = re + (coefficients[n] ?? 0);
    const b = a * x - im * y;
    im = a * y + im * x;
    re = b;
  }
  return { re, im };
}
