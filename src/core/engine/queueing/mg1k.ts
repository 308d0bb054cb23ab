import { balancedHyperexponential } from "../latency/service-moments.ts";
import { conditionalWaitScv } from "./mg1.ts";
import { type FiniteQueue, solveMMcK } from "./mmck.ts";
import { scaledGeometricSum, truncatedGeometricMean } from "./truncated-geometric.ts";

/** Above this load, the queue is full 99.99% of the time, so summing over arrivals isn't worth the cost. */
const MAX_UTILIZATION = 1e4;
/** Beyond this queue length, the state probabilities are treated as geometric even if their ratio hasn't converged. */
const MAX_HEAD_LENGTH = 2000;

/**
 * Solves one server with a bounded queue and any service distribution (M/G/1/K, K = queueLimit + 1). The rejection rate
 * and mean delay are exact at any load. They come from the chain embedded at departures (Kendall 1953; Tijms 2003,
 * section 9.8), using the subtraction-free recursion of Ramaswami 1988. Delay variability is that of M/M/1/K times the
 * M/G/1 correction.
 * @param utilization offered load ρ in erlangs, above 0
 * @param variability coefficient of variation of the service time, 0 or more
 * @param queueLimit an integer, 0 or more
 * @returns times in units of the mean service time, or null if ρ is so large that the chain overflows
 */
export function solveMG1K(utilization: number, variability: number, queueLimit: number): FiniteQueue | null {
  const departures = departureWeights(utilization, variability);
  if (departures === null) return null;
  const { head, logRatio } = departures;
  // Sum the busy states and the queue length at departures, relative to an empty system. The queue length is tiny at
  // low load, so it's summed separately to keep precision.
  let busy = 0;
  let queued = 0;
  const listed = Math.min(queueLimit + 1, head.length);
  for (let n = 1; n < listed; n += 1) {
    busy += head[n] ?? 0;
    queued += (n - 1) * (head[n] ?? 0);
  }
  // Beyond `head`, each queue length's probability changes by a constant ratio. All probabilities are multiplied by
  // `rescale` to stay finite in overload.
  const rest = queueLimit + 1 - listed;
  const rescale = Math.exp(-Math.max(0, logRatio) * rest);
  const first = Math.exp(logRatio) * (head[head.length - 1] ?? 0);
  const tail = rest === 0 ? 0 : first * scaledGeometricSum(logRatio, rest);
  const tailMean = rest === 0 ? 0 : listed + truncatedGeometricMean(logRatio, rest);
  const sum = rescale + busy * rescale + tail;
  const empty = rescale / sum;
  const queuedAtDeparture = (queued * rescale + tail * (tailMean - 1)) / sum;
  if (!Number.isFinite(sum) || !Number.isFinite(queuedAtDeparture)) return null;

  // Dividing by this converts the probabilities that departures see to time averages, except for a full queue.
  const norm = empty + utilization;
  let rejectedFraction = (norm - 1) / norm;
  if (utilization < 1 && rejectedFraction < 1e-3) {
    // Compute a tiny rejection rate from the states beyond the queue limit, because P(empty) − (1 − utilization) loses
    // precision.
    let above = (first * Math.exp(logRatio * rest)) / -Math.expm1(logRatio);
    for (let n = queueLimit + 1; n < head.length; n += 1) above += head[n] ?? 0;
    rejectedFraction = ((1 - utilization) * above) / sum / norm;
  }
  const meanWaiting = queuedAtDeparture / norm + queueLimit * rejectedFraction;
  const waitProbability = queueLimit === 0 ? 0 : (busy * rescale + tail) / sum;
  const accepted = utilization * (1 - rejectedFraction);
  return {
    rejectedFraction,
    waitProbability,
    conditionalMeanWait: waitProbability === 0 ? 0 : Math.max(0, meanWaiting) / accepted / waitProbability,
    conditionalScv: solveMMcK(1, utilization, queueLimit).conditionalScv * conditionalWaitScv(utilization, variability),
  };
}

/**
 * Returns w(n), the probability that a departure leaves n requests relative to that of leaving 0. The list ends when
 * successive weights reach the ratio e^logRatio. The weights don't depend on the queue limit. Level crossing gives
 * w(n)·P(A = 0) = w(0)·P(A ≥ n) + Σ w(i)·P(A ≥ n − i + 1), where A is the number of arrivals during a service.
 */
export function departureWeights(
  utilization: number,
  variability: number,
): { readonly head: readonly number[]; readonly logRatio: number } | null {
  if (utilization > MAX_UTILIZATION) return null;
  const arrivals =
    variability > 1 ? hyperexponentialTail(utilization, variability) : gammaTail(utilization, variability);
  const none = arrivals.none;
  if (none < 1e-250) return null;
  const head = [1];
  const tails = [1];
  let ratio = 0;
  for (let n = 1, steady = 0; n < MAX_HEAD_LENGTH && steady < 3; n += 1) {
    tails.push(arrivals.atLeast(n));
    let weight = tails[n] ?? 0;
    for (let i = 1; i < n; i += 1) weight += (head[i] ?? 0) * (tails[n - i + 1] ?? 0);
    weight /= none;
    if (!Number.isFinite(weight) || weight > 1e280) return null;
    if (weight < 1e-280) break;
    const next = weight / (head[n - 1] ?? 1);
    steady = Math.abs(next / ratio - 1) < 1e-14 ? steady + 1 : 0;
    ratio = next;
    head.push(weight);
  }
  return { head, logRatio: ratio > 0 ? Math.log(ratio) : Number.NEGATIVE_INFINITY };
}

/** Distribution of the number A of Poisson arrivals during one service, as P(A = 0) and P(A ≥ n). */
interface ArrivalsDuringService {
  readonly none: number;
  readonly atLeast: (count: number) => number;
}

/** Distribution of arrivals during a gamma service time: negative binomial, or Poisson at variability 0. */
function gammaTail(utilization: number, variability: number): ArrivalsDuringService {
  const scv = variability * variability;
  const spread = utilization * scv;
  const none = Math.exp(scv === 0 ? -utilization : -Math.log1p(spread) / scv);
  const probabilities = [none];
  const probability = (count: number): number => {
    for (let k = probabilities.length - 1; k < count; k += 1) {
      probabilities.push(((probabilities[k] ?? 0) * utilization * (1 + k * scv)) / ((1 + spread) * (k + 1)));
    }
    return probabilities[count] ?? 0;
  };
  const mode = Math.ceil(utilization);
  const atLeast = (count: number): number => {
    let sum = 0;
    for (let k = count; ; k += 1) {
      const term = probability(k);
      sum += term;
      if (k >= mode && term <= sum * 1e-17) return sum;
    }
  };
  return { none, atLeast };
}

function hyperexponentialTail(utilization: number, variability: number): ArrivalsDuringService {
  const { probabilities, means } = balancedHyperexponential(variability * variability);
  const [shortProbability, longProbability] = probabilities;
  const short = (utilization * means[0]) / (1 + utilization * means[0]);
  const long = (utilization * means[1]) / (1 + utilization * means[1]);
  return {
    none: shortProbability * (1 - short) + longProbability * (1 - long),
    atLeast: (count) => shortProbability * short ** count + longProbability * long ** count,
  };
}
