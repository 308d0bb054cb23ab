import { limitsDelivery } from "#src/analysis/compile/link/rate-limits.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { spreads } from "#src/core/component-api/default-ranges.ts";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { replicaSetId } from "#src/core/design/replica-set-id.ts";
import { isBacklogged } from "#src/core/engine/model/journey-outcome.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import type { CostLine } from "#src/core/results/cost-report.ts";
import { isOverloadedOrBlocked, type NodeLoad } from "#src/core/results/loads-report.ts";
import { maxBy, sumBy } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { bisect, clamp } from "#src/core/util/numbers.ts";
import type { QuantityKey, ResourceLimit } from "./resource-limits.ts";
import { fromColumn, one, type Sampled, type Samples } from "./samples.ts";
import { scaleAt, spreadOfError, type UncertainInput } from "./uncertain-inputs.ts";

/** The multiple by which an input changes a term of the estimate, as measured on solved variants. */
export interface MeasuredEffect {
  readonly input: UncertainInput;
  at(value: number): number;
}

export interface EstimatorModel {
  readonly state: SolvedState;
  readonly inputs: readonly UncertainInput[];
  readonly limits: readonly ResourceLimit[];
  /** By term: a resource's key, `rate`, `cost`, or `latency`, `availability`, or `answeredRatio` and a journey's ID. */
  readonly effects: ReadonlyMap<string, readonly MeasuredEffect[]>;
  /** Returns the standard deviation of the logarithm of the solver's latency for a journey. */
  solverError(journey: string): number;
}

/** Whether the estimator knows how an input acts. The effects of other inputs are measured. */
export function isEstimated({ scales, of, basis }: UncertainInput): boolean {
  return scales.length > 0 || (of === "edge" && basis === "default");
}

/** A fixed number of users never overloads a queue, so the open queue formula stops at this utilization. */
const maxClosedUtilization = 0.95;

/** It's also true if a queue limit or a timeout keeps the journey's latency finite. */
export function isJourneyOverloaded(state: SolvedState, journey: JourneyReport): boolean {
  const queues = queueingNodes(state, journey).flatMap((id) => itemById(state.report.nodes, id) ?? []);
  return isBacklogged(journey.outcome) || queues.some(hasFullQueue);
}

/** A quota rejects requests at once, so exceeding it leaves latency as it is. */
export function hasFullQueue(node: NodeLoad): boolean {
  return isOverloadedOrBlocked(node) && node.limitBasis === undefined;
}

/** Returns the IDs of the nodes where a journey's requests can queue. */
export function queueingNodes({ analysis }: SolvedState, { breakdown }: JourneyReport): readonly string[] {
  return breakdown.map(({ node }) => node).filter((id) => !limitsDelivery(analysis.compiled.resolved.nodeById.get(id)));
}

/**
 * Estimates the key metrics of each sample from the central solution, thousands of times faster than solving it. The
 * estimates only need to put the samples in the right order, because solved samples set their scale.
 */
export class Estimator {
  readonly #model: EstimatorModel;
  readonly #samples: Samples;
  readonly #inputs = new Map<QuantityKey, UncertainInput>();
  readonly #utilizations = new Map<ResourceLimit, Float64Array>();

  constructor(model: EstimatorModel, samples: Samples) {
    this.#model = model;
    this.#samples = samples;
    for (const input of model.inputs.filter(isEstimated))
      for (const quantity of input.of === "edge" ? ["network" as const] : input.scales)
        this.#inputs.set(`${input.id} ${quantity}`, input).set(`${replicaSetId(input.id)} ${quantity}`, input);
  }

  /** In multiples of the central peak rate. NaN if no load meets a latency SLO. */
  maxThroughput(withSlos: boolean): Sampled {
    const [load, rate] = [this.maxLoad(withSlos), this.#measured("rate")];
    return (sample) => load(sample) * rate(sample);
  }

  /** In multiples of the sample's peak rate. Resources with `growth` follow the load. */
  maxLoad(withSlos: boolean): Sampled {
    const utilization = this.#highestUtilization(this.#model.limits, true);
    const { journeys, load } = this.#model.state.report;
    const slos = journeys.flatMap((journey) =>
      journey.targets.flatMap(({ percentile, ms, actualMs, isNotEvaluated }) => {
        if (!withSlos || isNotEvaluated === true) return [];
        const latency = this.latencyByLoad(journey, percentile, true);
        const bias = latency(0)(load) / Number(actualMs);
        return { latency, ms: Number.isFinite(bias) ? ms * bias : ms };
      }),
    );
    return (sample) => {
      let limit = 1 / utilization(sample);
      for (const { latency, ms } of slos) {
        const at = latency(sample);
        if (at(0.995 * limit) <= ms) continue;
        if (at(0) > ms) return Number.NaN;
        limit = bisect(0, limit, 8, (tried) => at(tried) <= ms).middle;
      }
      return limit;
    };
  }

  /**
   * Returns the mean plus the root of the summed squares of each hop's tail. It's infinite in an overload.
   * @param isResized whether auto counts are sized for each load, instead of once per sample
   */
  latencyByLoad(
    journey: JourneyReport,
    percentile: number,
    isResized = false,
  ): (sample: number) => (load: number) => number {
    const { state, limits, solverError } = this.#model;
    const { nodeById, incoming } = state.analysis.compiled.resolved;
    const isOverloaded = isJourneyOverloaded(state, journey);
    const thinkMs = state.design.journeys.get(journey.id)?.thinkTimeMs ?? 0;
    const tail = 1 - percentile / 100;
    const visited = new Set(journey.breakdown.map(({ node }) => node));
    const hops = journey.breakdown.flatMap(({ node: id, visits, serviceMs, networkMs }) => {
      const { serving, index } = nodeById.get(id) ?? {};
      if (!serving || !(visits > 0)) return [];
      const canQueue = !limitsDelivery(nodeById.get(id));
      const queues = limits.filter(({ node, station }) => canQueue && node === id && station !== null);
      const { station, times, isBlocking } = maxBy(queues, (each) => each.utilization) ?? {};
      const utilization = this.#highestUtilization(queues);
      const links = queues.some((each) => each.growth) ? queues.filter((each) => !each.growth) : [];
      const [demanded, actual] = [utilization(0) * state.report.load, itemById(state.report.nodes, id)];
      // A blocked server is less busy until its callees queue.
      const isBelowDemand = actual && journey.closed === null && !isOverloaded && isBlocking;
      const admitted = isBelowDemand ? Math.min(1, actual.demandUtilization / demanded || 1) : 1;
      const delayMs = clamp(serving.latencyMs - serviceTimeMs(serving), 0, serviceMs / visits);
      const callers = (incoming[index ?? -1] ?? []).filter(({ source }) => visited.has(source.node.id));
      const isPooled = station?.dispatch !== "random" && station?.dispatch !== "hash";
      const servers = (station?.servers ?? 1) * Math.sqrt(isPooled ? (station?.queues ?? 1) : 1);
      return {
        visits,
        admitted,
        utilization,
        // Bandwidth doesn't grow with the count.
        fixed: links.length > 0 ? this.#highestUtilization(links) : null,
        growth: this.#growth(id),
        isPooled,
        delayMs,
        servers,
        workMs: serviceMs / visits - delayMs,
        networkMs: networkMs / visits,
        deviation: serving.variability,
        // With contention, a request slows down by 1 / (1 − crowding × utilization).
        crowding: 1 - 1 / (1 + (station?.scalability?.contention ?? 0) * (serving.concurrency - 1)),
        // A blocked server is occupied for longer than its own work takes.
        occupancy: 1 / (times?.get(`${id} service`) ?? 1),
        service: this.#scale(`${id} service`),
        delay: this.#scale(`${id} delay`),
        variability: this.#scale(`${id} variability`),
        network: this.#scale(`${maxBy(callers, (edge) => edge.networkMs)?.edge.id} network`),
      };
    });
    const measured = this.#measured(`latency ${journey.id}`);
    const error = this.#samples.multiples("solver", spreadOfError(solverError(journey.id)));
    return (sample) => {
      // This runs thousands of times before V8 optimizes it, so it avoids array destructuring.
      let idleMs = 0;
      let idleSquares = 0;
      let rareMs = 0;
      const queues = hops.map((hop) => {
        const workMs = hop.workMs * hop.service(sample);
        const deviation = hop.deviation * hop.variability(sample);
        const visitMs = workMs + hop.delayMs * hop.delay(sample) + hop.networkMs * hop.network(sample);
        const reached = Math.min(1, hop.visits);
        // The slowest requests make a rare call, but seldom two.
        const tailMs = (1 - reached) * visitMs + deviation * workMs * (Math.log(reached / tail) - 1);
        idleMs += hop.visits * visitMs;
        if (reached > 0.5) idleSquares += (hop.visits / reached) * Math.max(0, tailMs) ** 2;
        else if (reached > tail) rareMs = Math.max(rareMs, tailMs);
        const stepMs = (workMs * hop.occupancy * (1 + deviation ** 2)) / 2;
        return {
          hop,
          stepMs,
          slowMs: hop.visits * workMs + Math.max(0, tailMs),
          utilization: hop.admitted * hop.utilization(sample),
          fixed: hop.admitted * (hop.fixed?.(sample) ?? 0),
          growth: hop.growth(sample),
        };
      });
      const factor = measured(sample) * error(sample);
      return (load) => {
        let meanMs = idleMs;
        let squares = idleSquares + rareMs ** 2;
        let highest = 1;
        for (const { hop, stepMs, slowMs, utilization, fixed, growth } of queues) {
          const grown = isResized ? hop.growth(sample, load) : growth;
          const offered = load * Math.max(utilization / grown, fixed);
          const busy = journey.closed === null ? offered : Math.min(maxClosedUtilization, offered);
          if (saturates(busy)) return Number.POSITIVE_INFINITY;
          highest = Math.max(highest, offered);
          const servers = hop.isPooled ? hop.servers * Math.sqrt(grown) : hop.servers;
          // The chance of waiting is from H. Sakasegawa, Annals of the Institute of Statistical Mathematics 29, 1977.
          const waits = hop.visits * busy ** (Math.sqrt(2 * servers + 2) - 1);
          const waitMs = stepMs / servers / (1 - busy);
          meanMs += waits * waitMs + slowMs * (1 / (1 - hop.crowding * busy) - 1);
          if (waits > tail) squares += (waitMs * (Math.log(waits / tail) - Math.min(1, waits))) ** 2;
        }
        // Past saturation, latency grows until the request rate equals the capacity.
        meanMs += (thinkMs + idleMs) * (highest - 1);
        return factor * (meanMs + Math.sqrt(squares));
      };
    };
  }

  /** Returns the fraction of a journey's requests that fail. Only the outages among the causes are estimated. */
  failures(term: string, { cutSets, availability }: JourneyReport, successRatio: number): Sampled {
    const causes = cutSets.map(({ nodes, copies = [], shareOfDowntime: share }) => ({
      share,
      scales: nodes.map((node): Sampled => {
        const [rate, time] = [this.#scale(`${node} failures`), this.#scale(`${node} repairs`)];
        // Copies mostly fail together, so they count as one failure.
        const together = copies.find((group) => group.nodes.includes(node))?.nodes.length ?? 1;
        return (sample) => (rate(sample) * time(sample)) ** (1 / together);
      }),
    }));
    const [total, measured] = [sumBy(causes, ({ share }) => share), this.#measured(term)];
    return (sample) => {
      const scaled = sumBy(causes, ({ share, scales }) => scales.reduce((all, scale) => all * scale(sample), share));
      return measured(sample) * (availability - successRatio + (1 - availability) * (total > 0 ? scaled / total : 1));
    };
  }

  cost(): Sampled {
    const { report, analysis } = this.#model.state;
    const lines = report.cost.lines.map((line) => {
      const isElastic =
        line.resource === "function-time" ||
        (line.paidFor === "capacity" && analysis.compiled.resolved.nodeById.get(line.id)?.serving?.autoscaling);
      const limits = isElastic ? this.#model.limits.filter(({ node, station }) => node === line.id && station) : [];
      const count = line.paidFor === "capacity" ? this.#growth(line.id) : one;
      const usage = limits.length > 0 ? this.#highestUtilization(limits) : count;
      return { amount: (line.monthlyCost ?? 0) / usage(0), usage, price: this.#price(line) };
    });
    const measured = this.#measured("cost");
    return (sample) =>
      measured(sample) * sumBy(lines, ({ amount, usage, price }) => amount * usage(sample) * price(sample));
  }

  #price({ citation, price, priceRange, priceSource, vendor, substituteFor }: CostLine): Sampled {
    if (!price || citation?.status === "custom") return one;
    if (substituteFor) return this.#samples.multiples(`price ${substituteFor}`, spreads.substitutePrice);
    const list = vendor ?? priceSource ?? this.#model.state.report.cost.priceList;
    const { low, high } = list === "neutral" ? spreads.neutralPrice : spreads.vendorPrice;
    const [lowest, highest] = priceRange ?? [price, price];
    return this.#samples.multiples(`price ${list}`, { low: low * (lowest / price), high: high * (highest / price) });
  }

  /** Returns the auto counts that differ in a sample, by node ID. */
  counts(sample: number, load?: number): ReadonlyMap<string, number> {
    return new Map(
      this.#model.state.analysis.compiled.resolved.nodes.flatMap(({ node: { id }, serving }) => {
        const growth = this.#growth(id)(sample, load);
        return serving && growth !== 1 ? [[id, Math.round(serving.instances * growth)]] : [];
      }),
    );
  }

  /** Returns the multiple of its count that a node gets if it's sized for a load. */
  #growth(id: string): (sample: number, load?: number) => number {
    const limits = this.#model.limits.filter(({ node, growth }) => node === id && growth);
    const growth = limits[0]?.growth;
    if (growth === undefined) return one;
    const [utilization, { sizingLoad = 1 }] = [this.#highestUtilization(limits), this.#model.state.design];
    return (sample, load = sizingLoad) => growth(utilization(sample) * load);
  }

  #highestUtilization(limits: readonly ResourceLimit[], isAtMaxCount = false): Sampled {
    const highest = this.#column(0);
    for (const limit of limits) {
      const column = this.#utilizations.getOrInsertComputed(limit, () => this.#utilization(limit));
      const growth = (isAtMaxCount && limit.growth?.(Number.POSITIVE_INFINITY)) || 1;
      for (let sample = 0; sample < highest.length; sample++)
        highest[sample] = Math.max(Number(highest[sample]), Number(column[sample]) / growth);
    }
    return fromColumn(highest);
  }

  #utilization({ key, node, station, isBlocking, utilization, times }: ResourceLimit): Float64Array {
    const column = this.#column(utilization);
    for (const [quantity, share] of times) {
      const scale = this.#scale(quantity);
      if (scale === one) continue;
      for (let sample = 0; sample < column.length; sample++)
        column[sample] = Number(column[sample]) + utilization * share * (scale(sample) - 1);
    }
    const hasWorkers = isBlocking && station?.edge === null;
    const [work, service] = hasWorkers ? [this.#scale(`${node} work`), this.#scale(`${node} service`)] : [one, one];
    const measured = this.#measured(key);
    if (!hasWorkers && measured === one) return column;
    return column.map((value, sample) => (value * measured(sample) * work(sample)) / service(sample));
  }

  #scale(key: QuantityKey): Sampled {
    const input = this.#inputs.get(key);
    const values = input && this.#samples.values(input);
    if (!input || !values) return one;
    return scalesByValues.getOrInsertComputed(values, () => fromColumn(values.map((value) => scaleAt(input, value))));
  }

  #column(value: number): Float64Array {
    return new Float64Array(this.#samples.count + 1).fill(value);
  }

  #measured(term: string): Sampled {
    const effects = (this.#model.effects.get(term) ?? []).map(({ input, at }): Sampled => {
      const values = this.#samples.values(input);
      return (sample) => at(values?.[sample] ?? input.value);
    });
    return effects.length === 0 ? one : (sample) => effects.reduce((all, each) => all * each(sample), 1);
  }
}

/** Dozens of estimators share each input's samples. */
const scalesByValues = new WeakMap<Float64Array, Sampled>();
