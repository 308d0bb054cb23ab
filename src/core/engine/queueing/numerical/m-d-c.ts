import { clamp } from "#src/core/util/numbers.ts";

/**
 * Exact solution for c servers with constant service times (M/D/c) at utilization ρ, in service times. Uses Wiener–Hopf
 * factorization.
 *
 * Sampled once per service time, the queue length is a reflected random walk: Q' = max(0, Q + A − c), where A is
 * Poisson with mean a = cρ (Crommelin 1932). By Spitzer 1956, E[z^Q] = exp(−Σ γₙ(1 − zⁿ)). The γₙ (n ≥ 1) are the
 * Fourier coefficients of −ln(1 − z^(−c)e^(a(z−1))) on a circle 1 < |z| < τ, where τ is the root above 1 of z^c =
 * e^(a(z−1)).
 *
 * The circle has radius r = 1/ρ, which minimizes z^(−c)e^(a(z−1)). The roots 1 and τ converge as ρ nears 1, so they're
 * factored out first. The remainder is smooth enough that a few hundred points give full precision.
 */
export interface QueueMDc {
  readonly servers: number;
  readonly utilization: number;
  readonly waitProbability: number;
  readonly meanWait: number;
  readonly secondMomentOfWait: number;
  /** τ − 1, where each extra request makes a long queue τ times less likely. */
  readonly decay: number;
  /**
   * Series coefficients that determine the queue length distribution: those of (z/r)ⁿ and (r/z)ⁿ in the log term of
   * `QueueMDc`, with its roots removed. Index 0 is the constant.
   */
  readonly ascending: Float64Array;
  readonly descending: Float64Array;
  /** Element n is P(more than n queued). Later values shrink by 1 + `decay` each. */
  readonly queueTail: Float64Array;
}

const FIRST_POINTS = 64;
const MAX_POINTS = 8192;
/** Smaller Fourier coefficients are only rounding error. */
const NEGLIGIBLE = 1e-16;

/**
 * Solves a server pool with constant service times.
 * @param servers c, an integer of 1 or more
 * @param utilization ρ, above 0 and below 1
 */
export function solveMDc(servers: number, utilization: number): QueueMDc {
  const decay = decayRoot(utilization);
  const { rising: ascending, falling: descending } = coefficientsOf(servers, utilization, decay);
  const mean = momentOf(ascending, utilization, 1) + 1 / decay;
  const variance = momentOf(ascending, utilization, 2) + (1 + decay) / (decay * decay);
  const queueTail = tailOfQueue(ascending, utilization, decay);
  const arrivals = servers * utilization;
  return {
    servers,
    utilization,
    waitProbability: waitTail(servers, arrivals, queueTail, decay, 0),
    meanWait: Math.max(0, mean) / arrivals,
    secondMomentOfWait: Math.max(0, variance + mean * mean - mean) / (arrivals * arrivals),
    decay,
    ascending,
    descending,
    queueTail,
  };
}

/** Returns how fast long queues become unlikely (`decay`): the positive root of x − ln(1 + x) = (1 − utilization)x. */
function decayRoot(utilization: number): number {
  const spare = 1 - utilization;
  // Start to the right of the minimum. Newton's method overshoots the root once and then converges from above.
  let x = (2 * spare) / utilization;
  for (let step = 0; step < 100; step += 1) {
    const next = x - (xMinusLog1p(x) - spare * x) / (x / (1 + x) - spare);
    const converged = Math.abs(next - x) <= 1e-15 * x;
    x = next;
    if (converged) break;
  }
  return x;
}

/** x − ln(1 + x) for x > −1, without precision loss near 0. */
function xMinusLog1p(x: number): number {
  if (Math.abs(x) > 0.1) return x - Math.log1p(x);
  let power = x * x;
  let sum = 0;
  for (let k = 2; k < 20; k += 1) {
    sum += power / k;
    power *= -x;
  }
  return sum;
}

function coefficientsOf(servers: number, utilization: number, decay: number) {
  for (let points = FIRST_POINTS; ; points *= 2) {
    const { rising: ascending, falling: descending } = fourier(servers, utilization, decay, points);
    let residual = 0;
    for (let n = Math.floor(ascending.length * 0.75); n < ascending.length; n += 1) {
      residual = Math.max(residual, Math.abs(ascending[n] ?? 0), Math.abs(descending[n] ?? 0));
    }
    if (residual < 1e-15 || points >= MAX_POINTS) return { rising: trimmed(ascending), falling: trimmed(descending) };
  }
}

function trimmed(coefficients: Float64Array): Float64Array {
  let length = coefficients.length;
  while (length > 1 && Math.abs(coefficients[length - 1] ?? 0) < NEGLIGIBLE) length -= 1;
  return coefficients.slice(0, length);
}

/**
 * Computes the series for the queue length distribution (see `QueueMDc`): the Fourier coefficients of −ln((1 − e^E)/((1
 * − ρe^(−iφ))(1 − e^(iφ)/(ρτ)))), E = c(ln ρ + e^(iφ) − ρ − iφ), at φ = 2πk/points.
 */
function fourier(servers: number, utilization: number, decay: number, points: number) {
  const half = points / 2;
  const re = new Float64Array(half + 1);
  const im = new Float64Array(half + 1);
  const cos = new Float64Array(points);
  const sin = new Float64Array(points);
  const minExponent = -xMinusLog1p(utilization - 1);
  const scale = utilization * (1 + decay);
  // `scale` − 1, without precision loss.
  const rootOffset = utilization * decay - (1 - utilization);
  for (let k = 0; k < points; k += 1) {
    cos[k] = Math.cos((2 * Math.PI * k) / points);
    sin[k] = Math.sin((2 * Math.PI * k) / points);
  }
  for (let k = 0; k <= half; k += 1) {
    const angle = (2 * Math.PI * k) / points;
    const y = Math.sin(angle);
    const lift = 2 * Math.sin(angle / 2) ** 2;
    const magnitude = Math.exp(servers * (minExponent - lift));
    const phase = servers * (y - angle);
    const versine = 2 * Math.sin(phase / 2) ** 2;
    const a = -Math.expm1(servers * (minExponent - lift)) + magnitude * versine;
    const b = -magnitude * Math.sin(phase);
    const p = 1 - utilization + utilization * lift;
    const q = utilization * y;
    const u = (rootOffset + lift) / scale;
    const v = -y / scale;
    re[k] = -0.5 * Math.log((a * a + b * b) / ((p * p + q * q) * (u * u + v * v)));
    im[k] = Math.atan2(q, p) + Math.atan2(v, u) - Math.atan2(b, a);
  }
  const ascending = new Float64Array(half);
  const descending = new Float64Array(half);
  for (let n = 0; n < half; n += 1) {
    let even = (re[0] ?? 0) + (n % 2 === 0 ? 1 : -1) * (re[half] ?? 0);
    let odd = 0;
    for (let k = 1, at = n; k < half; k += 1, at = (at + n) % points) {
      even += 2 * (re[k] ?? 0) * (cos[at] ?? 0);
      odd += 2 * (im[k] ?? 0) * (sin[at] ?? 0);
    }
    ascending[n] = (even + odd) / points;
    descending[n] = (even - odd) / points;
  }
  return { rising: ascending, falling: descending };
}

/** Returns Σ n^power · ascending[n] · utilization^n, a term of the queue length's statistics. */
function momentOf(ascending: Float64Array, utilization: number, power: 0 | 1 | 2): number {
  let sum = 0;
  let weight = 1;
  for (let n = 1; n < ascending.length; n += 1) {
    weight *= utilization;
    sum += n ** power * weight * (ascending[n] ?? 0);
  }
  return sum;
}

/**
 * Computes P(Q > n) for the queue length Q, which is a geometric variable plus a lighter-tailed one with generating
 * function exp(−Σ hₙ(1 − zⁿ)), where hₙ = ascending[n] · utilization^n.
 */
function tailOfQueue(ascending: Float64Array, utilization: number, decay: number): Float64Array {
  const length = ascending.length;
  const steps = new Float64Array(length);
  for (let n = 1, weight = utilization; n < length; n += 1, weight *= utilization) {
    steps[n] = n * weight * (ascending[n] ?? 0);
  }
  const extra = new Float64Array(length);
  extra[0] = Math.exp(-momentOf(ascending, utilization, 0));
  for (let n = 1; n < length; n += 1) {
    let sum = 0;
    for (let j = 1; j <= n; j += 1) sum += (steps[j] ?? 0) * (extra[n - j] ?? 0);
    extra[n] = sum / n;
  }
  let last = length - 1;
  while (last > 0 && Math.abs(extra[last] ?? 0) < NEGLIGIBLE) last -= 1;
  const queueTail = new Float64Array(last + 1);
  let rest = 0;
  for (let n = last; n >= 0; n -= 1) {
    queueTail[n] = rest;
    rest += extra[n] ?? 0;
  }
  let geometric = 0;
  for (let n = 0; n <= last; n += 1) {
    geometric = (geometric + (extra[n] ?? 0)) / (1 + decay);
    queueTail[n] = clamp((queueTail[n] ?? 0) + geometric, 0, 1);
  }
  return queueTail;
}

/**
 * Exact P(wait > t), with t in service times. For k − 1 ≤ t < k, it's P(Q + A ≥ kc), for queue length Q, c servers, and
 * A arrivals (Poisson) during k − t (Franx 2001, "A simple solution for the M/D/c waiting time distribution"). Unlike
 * in the classical alternating sum, all terms are positive.
 */
export function waitTailMDc({ servers, utilization, queueTail, decay }: QueueMDc, serviceTimes: number): number {
  return waitTail(servers, servers * utilization, queueTail, decay, serviceTimes);
}

function waitTail(
  servers: number,
  arrivals: number,
  queueTail: Float64Array,
  decay: number,
  serviceTimes: number,
): number {
  const logDecay = -Math.log1p(decay);
  // Beyond this time, the probability of still waiting falls by a constant factor per service time, apart from
  // negligible outliers.
  const geometricFrom = Math.ceil((queueTail.length + arrivals + 12 * Math.sqrt(arrivals) + 40) / servers) + 1;
  const extraPeriods = Math.max(0, Math.floor(serviceTimes) - geometricFrom);
  const t = serviceTimes - extraPeriods;
  const k = Math.floor(t) + 1;
  const mean = arrivals * (k - t);
  const last = queueTail.length - 1;
  const moreThan = (count: number): number => {
    if (count < 0) return 1;
    return count <= last ? (queueTail[count] ?? 0) : (queueTail[last] ?? 0) * Math.exp(logDecay * (count - last));
  };
  let term = Math.exp(-mean);
  let sum = term * moreThan(k * servers - 1);
  for (let j = 1; j <= mean || term > sum * 1e-17; j += 1) {
    term *= mean / j;
    if (term === 0 && j > mean) break;
    sum += term * moreThan(k * servers - 1 - j);
  }
  return Math.min(1, sum) * Math.exp(logDecay * servers * extraPeriods);
}
