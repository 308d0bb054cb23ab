import { EventQueue } from "#src/core/engine/simulation/kernel/event-queue.ts";
import { QuantileSketch } from "#src/core/engine/simulation/kernel/quantile-sketch.ts";
import { randomStream } from "#tests/support/engine/random-stream.ts";
import { samplerOf } from "#tests/support/engine/simulation-mechanisms.ts";
import { littlesLawGap, TimeAverage } from "#tests/support/engine/time-average.ts";

/** A server pool with a FIFO queue and random (Poisson) arrivals. Times are multiples of the mean service time. */
export interface StationPlan {
  readonly servers: number;
  /** Arrival rate × mean service time: the average number of servers that the load needs. */
  readonly offeredLoad: number;
  /** Standard deviation of the service time divided by its mean. */
  readonly variability: number;
  /** Max queue length, or null if the queue is unbounded. */
  readonly queueLimit: number | null;
  readonly arrivals: number;
  readonly seed: number;
  readonly replication: number;
}

/** Results of one simulation run. Arrays are in arrival order, with NaN for rejected or unfinished requests. */
export interface StationRun {
  readonly events: number;
  /** Queueing delay of each request that started service before the run ended. */
  readonly waits: Float64Array;
  readonly sojourns: Float64Array;
  /** Every arrival before this index has been rejected or has started service. */
  readonly resolvedCount: number;
  /** Server utilization over the whole run. */
  readonly utilization: number;
  /**
   * Relative error in Little's law (requests in flight = rate × latency) over the run. `lost` counts accepted requests
   * that are neither completed nor in flight.
   */
  readonly littlesLawGap: number;
  readonly lost: number;
}

const ARRIVAL = 0;
const DEPARTURE = 1;

/** Simulates one run from an empty queue, using the engine's event queue, random streams, and statistics directly. */
export function simulateStation(plan: StationPlan): StationRun {
  const { servers, queueLimit, arrivals } = plan;
  const streamFor = (purpose: string) => randomStream({ ...plan, owner: "station", purpose });
  const [arrivalStream, serviceStream] = [streamFor("arrivals"), streamFor("service times")];
  const gap = samplerOf({ meanMs: 1 / plan.offeredLoad, variability: 1 });
  const service = samplerOf({ meanMs: 1, variability: plan.variability });
  const queue = new EventQueue();
  // Indexed by arrival. Rejected requests keep NaN for their wait and latency.
  const arrivedAt = new Float64Array(arrivals);
  const waits = new Float64Array(arrivals).fill(Number.NaN);
  const sojourns = new Float64Array(arrivals).fill(Number.NaN);
  const waiting = new Int32Array(arrivals);
  const inSystem = new TimeAverage(0, 0);
  const busy = new TimeAverage(0, 0);
  let [arrived, accepted, completed, waitingStart, waitingEnd, events] = [0, 0, 0, 0, 0, 0];

  const start = (visit: number): void => {
    waits[visit] = queue.time - (arrivedAt[visit] ?? 0);
    queue.schedule(queue.time + service.draw(serviceStream), DEPARTURE, visit, 0);
  };
  queue.schedule(gap.draw(arrivalStream), ARRIVAL, 0, 0);
  while (arrived < arrivals && queue.next()) {
    events++;
    const { time } = queue;
    if (queue.code === ARRIVAL) {
      const visit = arrived++;
      arrivedAt[visit] = time;
      queue.schedule(time + gap.draw(arrivalStream), ARRIVAL, 0, 0);
      if (busy.value < servers) {
        busy.change(time, busy.value + 1);
        start(visit);
      } else if (queueLimit === null || waitingEnd - waitingStart < queueLimit) waiting[waitingEnd++] = visit;
      else continue;
      accepted++;
      inSystem.change(time, inSystem.value + 1);
    } else {
      completed++;
      sojourns[queue.first] = time - (arrivedAt[queue.first] ?? 0);
      inSystem.change(time, inSystem.value - 1);
      if (waitingStart < waitingEnd) start(waiting[waitingStart++] ?? 0);
      else busy.change(time, busy.value - 1);
    }
  }

  const end = queue.time;
  let timeInStation = 0;
  for (let visit = 0; visit < arrived; visit++) {
    const isWaiting = Number.isNaN(waits[visit]) && waiting.subarray(waitingStart, waitingEnd).includes(visit);
    const isServed = !Number.isNaN(waits[visit]) && Number.isNaN(sojourns[visit]);
    timeInStation += isWaiting || isServed ? end - (arrivedAt[visit] ?? 0) : sojourns[visit] || 0;
  }
  const inStation = waitingEnd - waitingStart + busy.value;
  return {
    events,
    waits,
    sojourns,
    resolvedCount: waitingStart < waitingEnd ? (waiting[waitingStart] ?? 0) : arrivals,
    utilization: busy.meanUntil(end) / servers,
    littlesLawGap: littlesLawGap(inSystem.meanUntil(end), accepted / end, timeInStation / accepted),
    lost: accepted - completed - inStation,
  };
}

/** Each run's metrics, excluding the same warm-up. */
export interface StationMetrics {
  readonly meanWaits: readonly number[];
  readonly rejectedFractions: readonly number[];
  readonly sojourns: readonly QuantileSketch[];
}

/** Computes each run's metrics, starting at arrival index `first`. */
export function computeStationMetrics(first: number, runs: readonly StationRun[]): StationMetrics {
  const resolvedWaits = runs.map(({ waits, resolvedCount }) => waits.subarray(first, resolvedCount));
  const sketches = (series: readonly Float64Array[]): QuantileSketch[] =>
    series.map((values) => {
      const sketch = new QuantileSketch();
      for (const value of values) if (!Number.isNaN(value)) sketch.add(value);
      return sketch;
    });
  return {
    meanWaits: sketches(resolvedWaits).map(({ mean }) => mean),
    rejectedFractions: resolvedWaits.map((waits) => waits.filter((wait) => Number.isNaN(wait)).length / waits.length),
    sojourns: sketches(runs.map(({ sojourns }) => sojourns.subarray(first))),
  };
}
