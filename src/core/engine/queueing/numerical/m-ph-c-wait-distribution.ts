import { memoizeTransform } from "#src/core/engine/latency/laplace-transform.ts";
import { smoothDistribution } from "#src/core/engine/latency/smooth-distribution.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import type { QueueMPHc } from "./m-ph-c.ts";
import { rowTimes } from "./matrix.ts";
import type { PhaseType } from "./phase-type.ts";

/** One term of P(wait > t) = Σ weight·e^(−rate·t), with t in mean service times. Weights can be negative. */
export interface ExponentialTerm {
  readonly weight: number;
  readonly rate: number;
}

/**
 * Exact P(wait > t) for c servers with two-phase service times (M/PH/c), as a sum of c + 1 exponentials.
 *
 * By the distributional Little's law (Keilson and Servi 1988), E[e^(−sW)] is the queue length's generating function at
 * z = 1 − s/λ. It has one pole above 1 for each i = 0 … c, at λ(z − 1) + iμ₁(1/z) + (c − i)μ₂(1/z) = 0. Here μ₁ and μ₂
 * solve S*(μ) = z: they're the eigenvalues of one server's phase process if service restarts with weight 1/z (compare
 * de Smit 1983 and Bertsimas 1990). The eigenvectors are symmetrized products of the single-server ones.
 */
export function waitTermsMPHc(
  servers: number,
  utilization: number,
  service: PhaseType,
  queue: QueueMPHc,
): readonly ExponentialTerm[] {
  const arrivals = servers * utilization;
  const server = oneServer(service);
  const { endAndStart, levels } = queue.servers;
  const start = levels[servers - 1]?.start ?? null;
  if (start === null) throw new Error("waitTermsMPHc: the queue has no servers");
  const fromBusy = rowTimes(queue.allBusy, endAndStart);
  const fromFree = rowTimes(queue.oneFree, start);
  const terms: ExponentialTerm[] = [];
  let arrangements = 1;
  for (let i = 0; i <= servers; i += 1) {
    if (i > 0) arrangements = (arrangements * (servers - i + 1)) / i;
    const y = findPole(server, i, servers - i, arrivals);
    const w = 1 / (1 + y);
    const slow = eigenvalue(server, y, "slow");
    const fast = eigenvalue(server, y, "fast");
    const ofSlow = eigenvectors(server, slow.mu);
    const ofFast = eigenvectors(server, fast.mu);
    const column = symmetrised(ofSlow.right, i, ofFast.right, servers - i);
    let source = 0;
    for (let x = 0; x <= servers; x += 1) {
      source += (column[x] ?? 0) * (w * (fromBusy[x] ?? 0) - arrivals * (fromFree[x] ?? 0));
    }
    // Slope of the function that `findPole` solves, with respect to z = 1/w.
    const slope = arrivals - w * w * (i * slow.slope + (servers - i) * fast.slope);
    const norm = ofSlow.product ** i * ofFast.product ** (servers - i);
    const mass = ofSlow.leftSum ** i * ofFast.leftSum ** (servers - i);
    const rate = arrivals * y;
    // Weight of this term of the delay distribution. Only one assignment of servers to phases contributes to the
    // eigenvectors' product.
    const weight = (-arrivals * arrangements * source * mass) / (norm * slope * rate);
    terms.push({ weight, rate });
  }
  return terms;
}

/**
 * Builds the queueing delay distribution for multi-phase service (M/PH/c). `terms` is evaluated lazily.
 * @param serviceTimeMs above 0
 */
export function waitDistributionMPHc(
  queue: QueueMPHc,
  terms: () => readonly ExponentialTerm[],
  serviceTimeMs: number,
): LatencyDistribution {
  const { waitProbability, meanWait, secondMomentOfWait } = queue;
  const atomAtZero = 1 - waitProbability;
  const transform = memoizeTransform(({ re, im }, values) => {
    values.re.fill(atomAtZero);
    values.im.fill(0);
    for (const { weight, rate } of terms()) {
      for (let k = 0; k < re.length; k += 1) {
        const x = rate + serviceTimeMs * (re[k] ?? 0);
        const y = serviceTimeMs * (im[k] ?? 0);
        const scale = (weight * rate) / (x * x + y * y);
        values.re[k] = (values.re[k] ?? 0) + scale * x;
        values.im[k] = (values.im[k] ?? 0) - scale * y;
      }
    }
  });
  const tail = (ms: number): number => {
    let sum = 0;
    for (const { weight, rate } of terms()) sum += weight * Math.exp((-rate * ms) / serviceTimeMs);
    return sum;
  };
  return smoothDistribution({
    meanMs: meanWait * serviceTimeMs,
    varianceMs2: (secondMomentOfWait - meanWait * meanWait) * serviceTimeMs * serviceTimeMs,
    transform,
    tail,
    atomAtZero,
  });
}

/** One server's service phases, and the coefficients of the quadratic that `eigenvalue` solves. */
interface OneServer {
  readonly service: PhaseType;
  /** Sum and product of the two service phases' rates, and the completion rate at the start of a service. */
  readonly sum: number;
  readonly product: number;
  readonly endRate: number;
}

function oneServer(service: PhaseType): OneServer {
  const [first = 0, second = 0] = service.rates;
  const ends = endRates(service);
  const endRate = (service.initial[0] ?? 0) * ends[0] + (service.initial[1] ?? 0) * ends[1];
  return { service, sum: first + second, product: first * second, endRate };
}

function endRates({ rates, next }: PhaseType): readonly [number, number] {
  return [next[0] === null ? (rates[0] ?? 0) : 0, next[1] === null ? (rates[1] ?? 0) : 0];
}

interface Eigenvalue {
  readonly mu: number;
  /** Derivative of `mu` with respect to w (see `eigenvalue`). */
  readonly slope: number;
}

/**
 * Returns the slow or fast decay rate μ of one server's service phases at w = 1/(1 + y): a real root of μ² + (sum −
 * w·endRate)μ + product·(1 − w) = 0, or S*(μ) = 1/w for service transform S*.
 */
function eigenvalue({ sum, product, endRate }: OneServer, y: number, which: "slow" | "fast"): Eigenvalue {
  const w = 1 / (1 + y);
  const b = sum - w * endRate;
  const larger = (b + Math.sqrt(Math.max(0, b * b - 4 * product * y * w))) / 2;
  const mu = which === "fast" ? -larger : (-product * y * w) / larger;
  return { mu, slope: (endRate * mu + product) / (2 * mu + b) };
}

interface Eigenvectors {
  readonly right: readonly [number, number];
  /** Sum of the left eigenvector's elements, and its dot product with the right eigenvector. */
  readonly leftSum: number;
  readonly product: number;
}

/**
 * Computes the eigenvectors of one server's phase transition matrix T by applying the adjugate of μ − T to the initial
 * vector and the completion rates.
 */
function eigenvectors({ service }: OneServer, mu: number): Eigenvectors {
  const [first = 0, second = 0] = service.rates;
  const [p = 0, q = 0] = service.initial;
  const [endFirst, endSecond] = endRates(service);
  const onward = service.next[0] === 1 ? first : 0;
  const right = normalized((mu + second) * endFirst + onward * endSecond, (mu + first) * endSecond);
  const left = normalized(p * (mu + second), p * onward + q * (mu + first));
  return { right, leftSum: left[0] + left[1], product: left[0] * right[0] + left[1] * right[1] };
}

function normalized(x: number, y: number): readonly [number, number] {
  const size = Math.max(Math.abs(x), Math.abs(y));
  return [x / size, y / size];
}

const MAX_HALVINGS = 1000;

/**
 * Finds the decay rate of one delay term, relative to `arrivals`: the positive y at which arrivals·y + slow·μ₁ +
 * fast·μ₂ turns positive. μ₁ and μ₂ come from `eigenvalue`. Uses bracketed Newton's method.
 */
function findPole(server: OneServer, slow: number, fast: number, arrivals: number): number {
  const at = (y: number): number =>
    arrivals * y + slow * eigenvalue(server, y, "slow").mu + fast * eigenvalue(server, y, "fast").mu;
  let low = 0;
  let high = 1;
  while (at(high) < 0) {
    low = high;
    high *= 2;
  }
  for (let halving = 0; low === 0 && halving < MAX_HALVINGS; halving += 1) {
    if (at(high / 2) < 0) low = high / 2;
    else high /= 2;
  }
  let y = (low + high) / 2;
  for (let step = 0; step < 80; step += 1) {
    const value = at(y);
    if (value > 0) high = y;
    else low = y;
    const w = 1 / (1 + y);
    const slopeSum = slow * eigenvalue(server, y, "slow").slope + fast * eigenvalue(server, y, "fast").slope;
    const newton = y - value / (arrivals - w * w * slopeSum);
    const next = newton > low && newton < high ? newton : (low + high) / 2;
    const converged = Math.abs(next - y) <= 1e-15 * y;
    y = next;
    if (converged) break;
  }
  return y;
}

/**
 * Combines per-server phase vectors into one for the pool: `count` copies of `one` times `rest` copies of `other`.
 * Element x is the mean over all arrangements with x servers in the second phase.
 */
function symmetrised(
  one: readonly [number, number],
  count: number,
  other: readonly [number, number],
  rest: number,
): readonly number[] {
  let coefficients = [1];
  for (let k = 0; k < count + rest; k += 1) {
    const [a, b] = k < count ? one : other;
    coefficients = Array.from(
      { length: coefficients.length + 1 },
      (_, x) => a * (coefficients[x] ?? 0) + b * (coefficients[x - 1] ?? 0),
    );
  }
  let combinations = 1;
  return coefficients.map((coefficient, x) => {
    if (x > 0) combinations = (combinations * (count + rest - x + 1)) / x;
    return coefficient / combinations;
  });
}
