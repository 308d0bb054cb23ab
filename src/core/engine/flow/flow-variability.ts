import type { Station } from "../model/analysis-model.ts";
import type { Inflow, StreamOrigins } from "./stream-origins.ts";

/** A resource's metrics at a given request rate, used to estimate how bursty its traffic is. */
export interface FlowStation {
  readonly station: Station;
  /** Fraction of servers that are busy, capped at 1. */
  readonly utilization: number;
  readonly serviceScv: number;
  /** Fraction of arrivals that complete. */
  readonly completedFraction: number;
}

/**
 * Traffic from a round-robin router to one resource, as a fraction of the router's requests (`fraction`) and of the
 * resource's (`arrivalFraction`). `inflows` is the traffic into the router.
 */
export interface RoundRobinFlow {
  readonly fraction: number;
  readonly arrivalFraction: number;
  readonly inflows: readonly Inflow[];
}

/**
 * Minimum service time variability (variance / mean²) used to estimate how bursty outgoing traffic is (Whitt 1983,
 * equation 38).
 */
const MIN_SERVICE_SCV = 0.2;
/**
 * Arrivals count as Poisson if their variability (variance / mean² of the gaps) is within `POISSON_TOLERANCE` of 1.
 * Beyond `NON_POISSON_THRESHOLD`, it isn't rounded.
 */
const POISSON_TOLERANCE = 0.01;
const NON_POISSON_THRESHOLD = 0.03;

/**
 * Estimates how bursty the traffic into each resource is (Queueing Network Analyzer, Whitt 1983, Bell Syst. Tech. J.
 * 62(9), section IV). Burstiness c² is variance / mean² of the time between requests. It's stored as c² − 1 so that
 * Poisson flows stay exactly Poisson. Below, ρ is utilization, λ is a request rate, and the subscripts a, s, and d mean
 * arrivals, service, and departures.
 *
 * - Departures from m servers: c_d² = 1 + (1 − ρ²)(c_a² − 1) + ρ²(max(c_s², 0.2) − 1)/√m.
 * - Random split with probability p, including rejections by a full queue or a limiter: p·c² + 1 − p.
 * - Merged streams: w·Σ(λᵢ/λ)cᵢ² + 1 − w, where w = 1/(1 + 4(1 − ρ)²(ν − 1)) and ν = 1/Σ(λᵢ/λ)².
 * - Random and hash dispatch emit one independent stream per queue. Round-robin queues act as a single queue.
 * - Delays and servers that block on calls leave c² unchanged.
 *
 * External traffic and call cycles are treated as Poisson. With cycles, the 1983 equations are less accurate than
 * Poisson flows (see `tests/models/networks-of-general-service.test.ts`). Without them, one topological pass solves the
 * equations. Batch arrivals from parallel calls and correlation between streams are ignored.
 *
 * Error in mean response time against simulation, for 4, 8, and 2 servers in series at ρ = 0.6 / 0.8 / 0.9:
 * - Exponential service: none.
 * - Hyperexponential (c² = 4): +1 / +2 / +1% (assuming Poisson flows: −2 / −7 / −11%).
 * - Erlang-4: 0 / +3 / +5% (Poisson: +1 / +7 / +14%).
 * - Constant: +3 / +12 / +29% (Poisson: +4 / +18 / +43%), because the real downstream queueing delay is 0.
 *
 * Individual queueing delays can be off by up to 35%.
 */
export class FlowVariability {
  /**
   * Burstiness of each resource's traffic, assuming random routing: variance / mean² of the time between requests,
   * minus 1.
   */
  private readonly excess: Float64Array;
  private readonly stations: readonly (FlowStation | null)[];
  private readonly origins: StreamOrigins;

  /** A `stations` entry is null if that resource's servers block on downstream calls. */
  constructor(stations: readonly (FlowStation | null)[], origins: StreamOrigins) {
    this.stations = stations;
    this.origins = origins;
    this.excess = new Float64Array(stations.length);
    for (const index of origins.order) {
      const station = stations[index] ?? null;
      if (station !== null) this.excess[index] = this.superposed(this.inflows(index), station.utilization);
    }
  }

  /**
   * Returns how bursty a resource's traffic is: variance / mean² of the time between requests (c²). A round-robin
   * router that sends every k-th request divides c² by k. Values very close to 1 are rounded to 1.
   */
  arrivalScv(index: number, utilization: number, roundRobinFlows: readonly RoundRobinFlow[]): number {
    const inflows = this.inflows(index);
    if (roundRobinFlows.length === 0) return snapToPoisson(1 + this.superposed(inflows, utilization));
    const rest = new Map(inflows.map((inflow) => [inflow.origin, inflow.fraction]));
    let excess = 0;
    let squares = 0;
    let externalFraction = 1;
    for (const { fraction, arrivalFraction, inflows: routerInflows } of roundRobinFlows) {
      excess += arrivalFraction * (fraction * (1 + this.superposed(routerInflows, utilization)) - 1);
      squares += arrivalFraction * arrivalFraction;
      externalFraction -= arrivalFraction;
      for (const { origin, fraction: inflowFraction } of routerInflows)
        rest.set(origin, (rest.get(origin) ?? 0) - inflowFraction * arrivalFraction);
    }
    for (const { origin, fraction, departureFraction } of inflows) {
      const remainder = Math.max(0, rest.get(origin) ?? 0);
      if (remainder <= ROUNDING) continue;
      excess += remainder * departureFraction * (remainder / fraction) * this.departureExcess(origin);
      squares += (remainder * remainder) / this.departureStreamCount(origin);
      externalFraction -= remainder;
    }
    // Ignore a remainder that's only rounding error.
    if (externalFraction > ROUNDING) squares += externalFraction * externalFraction;
    return 1 + superpositionWeight(squares, utilization) * excess;
  }

  /**
   * Whether a resource's real traffic is burstier or smoother than random (Poisson) arrivals, even if the model ignores
   * that.
   */
  isNonPoisson(index: number): boolean {
    if (this.inflows(index).some(({ origin }) => this.departureExcess(origin) !== 0)) return true;
    const loop = this.origins.loopOf[index] ?? -1;
    return loop >= 0 && this.stations.some((other, at) => this.origins.loopOf[at] === loop && other?.serviceScv !== 1);
  }

  private inflows(index: number): readonly Inflow[] {
    return this.origins.into[index] ?? [];
  }

  /**
   * Returns how bursty the merged incoming traffic is: variance / mean² of the time between requests, minus 1. External
   * traffic is Poisson, which gives 0.
   */
  private superposed(inflows: readonly Inflow[], utilization: number): number {
    let excess = 0;
    let squares = 0;
    let externalFraction = 1;
    for (const { origin, fraction, departureFraction } of inflows) {
      excess += fraction * departureFraction * this.departureExcess(origin);
      squares += (fraction * fraction) / this.departureStreamCount(origin);
      externalFraction -= fraction;
    }
    if (excess === 0) return 0;
    if (externalFraction > ROUNDING) squares += externalFraction * externalFraction;
    return superpositionWeight(squares, utilization) * excess;
  }

  /** Returns how many independent request streams leave a resource's queues. */
  private departureStreamCount(index: number): number {
    const found = this.stations[index];
    return found === undefined || found === null ? 1 : independentQueueCount(found.station);
  }

  /**
   * Returns how bursty the requests leaving one queue are: variance / mean² of the time between them, minus 1 (0 for
   * Poisson traffic).
   */
  private departureExcess(index: number): number {
    const found = this.stations[index] ?? null;
    if (found === null) return 0;
    const { station, utilization, serviceScv, completedFraction } = found;
    const queues = independentQueueCount(station);
    const servers = queues === 1 ? station.servers * station.queues : station.servers;
    const busy = Math.min(1, utilization) ** 2;
    const arriving = ((this.excess[index] ?? 0) * completedFraction) / queues;
    return (1 - busy) * arriving + (busy * (Math.max(serviceScv, MIN_SERVICE_SCV) - 1)) / Math.sqrt(servers);
  }
}

const ROUNDING = 1e-9;

function independentQueueCount({ queues, dispatch }: Station): number {
  return dispatch === "random" || dispatch === "hash" ? queues : 1;
}

/**
 * Returns the fraction of their burstiness that request streams keep when they merge. `squares` is the sum of their
 * squared traffic fractions (Whitt 1983, equations 29 and 30).
 */
function superpositionWeight(squares: number, utilization: number): number {
  const slack = 1 - Math.min(1, utilization);
  return 1 / (1 + 4 * slack * slack * Math.max(0, 1 / squares - 1));
}

/**
 * Rounds arrival variability (variance / mean²) near 1 to exactly 1, the value for Poisson traffic. The mapping is
 * continuous, so metrics don't jump as load changes.
 */
function snapToPoisson(scv: number): number {
  const deviation = Math.abs(scv - 1);
  if (deviation <= POISSON_TOLERANCE) return 1;
  if (deviation >= NON_POISSON_THRESHOLD) return scv;
  return (
    1 +
    (Math.sign(scv - 1) * (deviation - POISSON_TOLERANCE) * NON_POISSON_THRESHOLD) /
      (NON_POISSON_THRESHOLD - POISSON_TOLERANCE)
  );
}
