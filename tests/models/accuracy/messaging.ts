import { exponentialDistribution } from "#src/core/engine/latency/basic-distributions.ts";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { solveBatchStation } from "#src/core/engine/messaging/batch-station.ts";
import { solveBulkServiceChain } from "#src/core/engine/messaging/bulk-service-chain.ts";
import { solveBulkServiceQueue } from "#src/core/engine/messaging/bulk-service-queue.ts";
import type { StationSolution } from "#src/core/engine/queueing/solve-station.ts";
import { staleProbabilities } from "#src/core/engine/replication/quorum-staleness.ts";
import { responseToStep } from "#src/core/engine/sizing/autoscaling.ts";
import type { SimulatedBatches } from "../bulk-service-simulation.ts";
import { simulateLoadStep } from "../load-step-simulation.ts";
import { simulateStaleness } from "../quorum-simulation.ts";
import table from "../tables/bulk-service.json" with { type: "json" };
import type { AccuracyRow } from "./row.ts";
import { type Comparison, summarizeErrors } from "./summarize-errors.ts";

const seed = 1954;

interface BatchCase {
  readonly name: string;
  readonly solved: StationSolution;
  readonly simulated: SimulatedBatches;
}

/** Selects simulated cases by server count, batch timeout, and whether batches have a fixed overhead. */
function batchCases(servers: number, lingerMs: number, hasOverhead = true): readonly BatchCase[] {
  return table.rows
    .filter((row) => row.servers === servers && row.lingerMs === lingerMs && row.fixedMs > 0 === hasOverhead)
    .map(({ size, fixedMs, itemMs, variability, load, meanWaitMs, p99SojournMs }) => {
      const serviceTimeMs = fixedMs / size + itemMs;
      const solved = solveBatchStation(
        {
          arrivalRatePerSecond: (1000 * load * servers) / serviceTimeMs,
          serviceTimeMs,
          serviceVariability: variability,
          servers,
          queues: 1,
          dispatch: "shared-queue",
          queueLimit: null,
        },
        { size, lingerMs, fixedMs },
      );
      return {
        name: `${servers} ${servers === 1 ? "server" : "servers"}, batch size ${size}, ${fixedMs} ms + ${itemMs} ms per item, variability ${variability}, linger ${lingerMs} ms, load ${load}`,
        solved,
        simulated: { meanWaitMs, p99SojournMs },
      };
    });
}

const meanWaits = (cases: readonly BatchCase[]): readonly Comparison[] =>
  cases.map(({ name, solved, simulated }) => ({ name, model: solved.meanWaitMs ?? 0, truth: simulated.meanWaitMs }));

const p99Latencies = (cases: readonly BatchCase[]): readonly Comparison[] =>
  cases.map(({ name, solved, simulated }) => ({
    name,
    model: solved.sojournDistribution === null ? 0 : (quantiles(solved.sojournDistribution, [0.99])[0] ?? 0),
    truth: simulated.p99SojournMs,
  }));

/**
 * Compares the numerical batching model (a Markov chain) with the exact formula for exponential, size-independent batch
 * times.
 */
function chainAgainstClosedForm(): readonly Comparison[] {
  return [1, 2, 8, 16].flatMap((batchSize) =>
    [0.2, 0.5, 0.9, 0.98].map((load) => {
      const arrivalsPerMs = load * batchSize;
      const chain = solveBulkServiceChain({
        size: batchSize,
        lingerMs: 0,
        fixedMs: 1,
        itemMs: 0,
        variability: 1,
        arrivalsPerMs,
      });
      const closed = solveBulkServiceQueue({ servers: 1, batchSize, arrivalsPerMs, startsPerArrival: 1, batchMs: 1 });
      return {
        name: `batch size ${batchSize}, load ${load}`,
        model: chain?.meanWaitMs ?? 0,
        truth: (closed?.waitProbability ?? 0) * (closed?.conditionalMeanMs ?? 0),
      };
    }),
  );
}

const quorums = [
  { replicas: 3, writeQuorum: 1, readQuorum: 1 },
  { replicas: 3, writeQuorum: 2, readQuorum: 1 },
  { replicas: 5, writeQuorum: 2, readQuorum: 2 },
];

function consistentReadCases(): readonly Comparison[] {
  const one = exponentialDistribution(1);
  return quorums.flatMap((quorum) =>
    [10, 2, 0.5].flatMap((writeMs) => {
      const messages = { write: exponentialDistribution(writeMs), ack: one, read: one, response: one };
      const delaysMs = [0, 1];
      return staleProbabilities(quorum, messages, delaysMs).map((model, index) => {
        const afterMs = delaysMs[index] ?? 0;
        return {
          name: `N = ${quorum.replicas}, W = ${quorum.writeQuorum}, R = ${quorum.readQuorum}, read ${afterMs} ms after a ${writeMs} ms write`,
          // Compare the fraction of consistent reads. A stale read rate near 0 is too small to simulate with low
          // relative error.
          model: 1 - model,
          truth: 1 - simulateStaleness(quorum, writeMs, 1, afterMs, 100_000, seed),
        };
      });
    }),
  );
}

function loadStepCases(): readonly Comparison[] {
  return [
    { instances: 2, ratePerSecond: 400, seconds: 60 },
    { instances: 4, ratePerSecond: 500, seconds: 30 },
    { instances: 10, ratePerSecond: 1100, seconds: 60 },
  ].map(({ instances, ratePerSecond, seconds }) => ({
    name: `${instances} instances of 100 req/s each, ${ratePerSecond.toLocaleString("en")} req/s for ${seconds} s`,
    model: responseToStep({
      instancesBefore: instances,
      instancesAfter: instances,
      instanceCapacityPerSecond: 100,
      ratePerSecond,
      reactionMs: seconds * 1000,
    }).backlog,
    truth: simulateLoadStep(instances, 100, ratePerSecond, seconds, 20, seed),
  }));
}

const simulation = `simulation of ${table.seeds.length} × ${table.messages.toLocaleString("en")} messages`;

/** Compares the batching, staleness, and load step models with closed-form formulas and simulations. */
export function measureMessagingAccuracy(): readonly AccuracyRow[] {
  const single = batchCases(1, 0);
  const lingering = batchCases(1, 10);
  const multiServer = batchCases(4, 0);
  const multiServerLingering = batchCases(4, 10);
  const itemsOnly = batchCases(1, 0, false);
  return [
    {
      model: "M/M^[1,B]/1, embedded Markov chain",
      exactness: "exact",
      against: "closed-form formula (Bailey 1954)",
      figure: "mean queueing delay",
      ...summarizeErrors(chainAgainstClosedForm()),
      tolerancePercent: 1e-4,
      breaksWhere: "",
    },
    {
      model: "M/G^[1,B]/1 with size-dependent batch times",
      exactness: "exact",
      against: simulation,
      figure: "mean queueing delay",
      ...summarizeErrors(meanWaits([...single, ...itemsOnly])),
      tolerancePercent: 7,
      breaksWhere: "",
    },
    {
      model: "M/G^[1,B]/1 with a linger time",
      exactness: "approximation",
      against: simulation,
      figure: "mean queueing delay",
      ...summarizeErrors(meanWaits(lingering)),
      tolerancePercent: 15,
      breaksWhere: "constant batch times at light load, when batches run back to back",
    },
    {
      model: "M/G^[1,B]/4",
      exactness: "approximation",
      against: simulation,
      figure: "mean queueing delay",
      ...summarizeErrors(meanWaits(multiServer)),
      tolerancePercent: 42,
      breaksWhere: "highly variable batch times at light load",
    },
    {
      model: "M/G^[1,B]/4 with a linger time",
      exactness: "approximation",
      against: simulation,
      figure: "mean queueing delay",
      ...summarizeErrors(meanWaits(multiServerLingering)),
      tolerancePercent: 60,
      breaksWhere: "constant batch times at high load, when batches fill before the linger time ends",
    },
    {
      model: "M/G^[1,B]/1",
      exactness: "approximation",
      against: simulation,
      figure: "p99 latency",
      ...summarizeErrors(p99Latencies(single)),
      tolerancePercent: 20,
      breaksWhere: "highly variable batch times that grow with the batch size",
    },
    {
      model: "M/G^[1,B]/1 with no per-batch overhead",
      exactness: "approximation",
      against: simulation,
      figure: "p99 latency",
      ...summarizeErrors(p99Latencies(itemsOnly)),
      tolerancePercent: 60,
      breaksWhere: "all cases: long batches follow long batches, and the fitted distributions ignore this correlation",
    },
    {
      model: "Probabilistically bounded staleness (WARS), integrated",
      exactness: "approximation",
      against: `simulation of 100,000 operations, seed ${seed}`,
      figure: "fraction of consistent reads",
      ...summarizeErrors(consistentReadCases()),
      tolerancePercent: 1,
      breaksWhere: "correlated replica delays",
    },
    {
      model: "Backlog after a load step (fluid limit)",
      exactness: "approximation",
      against: `simulation of M/M/n, 20 runs, seed ${seed}`,
      figure: "backlog when the new instances start",
      ...summarizeErrors(loadStepCases()),
      tolerancePercent: 3,
      breaksWhere: "arrival rate barely above capacity",
    },
  ];
}
