import { describe, expect, it } from "vitest";
import {
  latenciesOf,
  type PartialPlan,
  recordAfter,
  requestsAt,
  workOf,
} from "#tests/support/engine/simulation-plans.ts";
import { deserializeSketch } from "../sketch-data.ts";

type StationPlanOptions = Partial<PartialPlan> & {
  readonly station?: Partial<NonNullable<PartialPlan["stations"]>[number]>;
  readonly node?: PartialPlan["nodes"][number];
  readonly journey?: PartialPlan["journeys"][number];
  readonly meanMs?: number;
  readonly variability?: number;
};

/** Builds a plan with one node and one server pool. */
function singleStation({
  station = {},
  node = {},
  journey = {},
  meanMs = 10,
  variability = 0,
  ...plan
}: StationPlanOptions): PartialPlan {
  return {
    nodes: [node],
    stations: [{ node: 0, ...station }],
    routines: [{ node: 0, program: workOf(0, meanMs, variability) }],
    journeys: [journey],
    ...plan,
  };
}

const arrivalsAt = (...timesMs: readonly number[]) => ({ journey: requestsAt(...timesMs) });
const markov = { meanMs: 1, variability: 1 };

describe("simulated station", () => {
  it("serves requests in arrival order, one per server", () => {
    expect(latenciesOf(singleStation(arrivalsAt(0, 1, 2)), 100)).toEqual([10, 19, 28]);
    expect(latenciesOf(singleStation({ ...arrivalsAt(0, 1, 2), station: { servers: 2 } }), 100)).toEqual([10, 10, 18]);
  });

  it("rejects requests if the queue is full", () => {
    expect(latenciesOf(singleStation({ ...arrivalsAt(0, 1, 2, 3, 11), station: { queueLimit: 1 } }), 100)).toEqual([
      10,
      19,
      "queue-full",
      "queue-full",
      19,
    ]);
  });

  it("matches the rejection rates of M/M/1/K and Erlang B", () => {
    // With a limit of 4 requests and utilization ρ = 0.8, one server's rejection rate is (1 − ρ)ρ⁴ / (1 − ρ⁵).
    const finite = recordAfter(
      singleStation({ ...markov, station: { queueLimit: 3 }, journey: { ratePerSecond: 800 } }),
      60_000,
    );
    const [journey] = finite.journeys;
    expect((journey?.failed ?? 0) / (journey?.offered ?? 0)).toBeCloseTo((0.2 * 0.8 ** 4) / (1 - 0.8 ** 5), 2);
    // With 10 servers, no queue, and enough load to keep 6 busy, the rejection rate is 0.0431418 (Erlang B formula).
    const lossStation = { servers: 10, queueLimit: 0 };
    const lossRecord = recordAfter(
      singleStation({ ...markov, station: lossStation, journey: { ratePerSecond: 6000 } }),
      10_000,
    );
    const [lossJourney] = lossRecord.journeys;
    expect(Math.abs((lossJourney?.failed ?? 0) / (lossJourney?.offered ?? 0) - 0.0431418)).toBeLessThan(0.005);
  });

  it("matches the abandonment rate of Erlang A", () => {
    // With 48 calls/min, 50 agents, 1 min of service, and a mean wait of 2 min before callers give up, 3.1% hang up
    // (Garnett, Mandelbaum, and Reiman 2002).
    const station = { servers: 50, patienceMs: 2 };
    const record = recordAfter(singleStation({ ...markov, station, journey: { ratePerSecond: 48_000 } }), 1500, 20);
    const [journey] = record.journeys;
    expect(Math.abs((journey?.failed ?? 0) / (journey?.offered ?? 0) - 0.0309)).toBeLessThan(0.008);
    expect(journey?.failedByCause[7]).toBe(journey?.failed);
  });

  it("keeps the mean wait under LIFO, but scales its second moment by 1/(1 − ρ)", () => {
    const lastCome = { queueDiscipline: "last-come" } as const;
    expect(latenciesOf(singleStation({ ...arrivalsAt(0, 1, 2, 3), node: lastCome }), 100)).toEqual([10, 39, 28, 17]);
    const record = recordAfter(singleStation({ ...markov, node: lastCome, journey: { ratePerSecond: 500 } }), 200_000);
    const waits = record.nodes[0]?.waitMs;
    if (waits === undefined) throw new Error("Expected recorded wait times");
    const sketch = deserializeSketch(waits);
    const quantiles = Array.from({ length: 10_000 }, (_, index) => sketch.quantile((index + 0.5) / 10_000));
    const meanSquare = quantiles.reduce((sum, wait) => sum + wait * wait, 0) / quantiles.length;
    // For one server at 50% utilization (M/M/1), the mean queueing delay is 1. The mean squared delay is 4 under FIFO
    // and 4 / 0.5 under LIFO.
    expect(Math.abs(waits.sum / waits.total - 1)).toBeLessThan(0.06);
    expect(Math.abs(meanSquare - 8)).toBeLessThan(2);
  });

  it("sheds a request at dequeue if it has waited too long", () => {
    expect(latenciesOf(singleStation({ ...arrivalsAt(0, 1, 2, 3), node: { shedAfterMs: 17.5 } }), 100)).toEqual([
      10,
      19,
      "shed",
      27,
    ]);
  });

  it("divides capacity equally among jobs under processor sharing", () => {
    const sharing = { discipline: "processor-sharing" } as const;
    expect(latenciesOf(singleStation({ ...arrivalsAt(0, 5), station: sharing }), 100)).toEqual([15, 15]);
    expect(latenciesOf(singleStation({ ...arrivalsAt(0, 0, 0, 0), station: { ...sharing, servers: 2 } }), 100)).toEqual(
      [20, 20, 20, 20],
    );
    expect(
      latenciesOf(singleStation({ ...arrivalsAt(0, 1, 2), station: { ...sharing, queueLimit: 1 } }), 100),
    ).toContain("queue-full");
  });

  it("has a mean latency of S/(1 − ρ) under processor sharing for any service distribution", () => {
    for (const variability of [0, 1, 3]) {
      const station = { discipline: "processor-sharing" } as const;
      const plan = singleStation({ meanMs: 1, variability, station, journey: { ratePerSecond: 500 } });
      const { sum = 0, total = 1 } = recordAfter(plan, 60_000).journeys[0]?.latencyMs ?? {};
      expect(Math.abs(sum / total - 2)).toBeLessThan(0.15);
    }
  });

  it("slows down busy servers by the Universal Scalability Law", () => {
    // Contention of 0.5 cuts the capacity of two servers to 2 / (1 + 0.5), so each runs at 2/3 speed.
    const station = { servers: 2, scalability: { contention: 0.5, coherency: 0 } };
    expect(latenciesOf(singleStation({ ...arrivalsAt(0, 0, 50), station }), 100)).toEqual([15, 15, 10]);
  });

  it("starts a batch if it's full or its oldest request reaches the linger time", () => {
    // A batch of k requests takes 6 + k ms.
    const station = { batch: { size: 3, lingerMs: 5, fixedMs: 6 } };
    expect(latenciesOf(singleStation({ ...arrivalsAt(0, 1, 2, 3, 100), station, meanMs: 3 }), 200)).toEqual([
      11, 10, 9, 15, 12,
    ]);
  });

  it("distributes requests across instances by weighted round robin", () => {
    const roundRobin = { queues: 2, dispatch: "round-robin" } as const;
    expect(latenciesOf(singleStation({ ...arrivalsAt(0, 0, 0, 0), station: roundRobin }), 100)).toEqual([
      10, 10, 20, 20,
    ]);
    const weighted = { ...roundRobin, queueFractions: [2, 1] };
    const sorted = [...latenciesOf(singleStation({ ...arrivalsAt(0, 0, 0, 0, 0, 0), station: weighted }), 100)].sort();
    expect(sorted).toEqual([10, 10, 20, 20, 30, 40]);
  });

  it("picks the instance with the fewest connections, and an idle instance from a shared queue", () => {
    const leastConnections = { queues: 2, dispatch: "least-connections" } as const;
    expect(latenciesOf(singleStation({ ...arrivalsAt(0, 1, 12, 13), station: leastConnections }), 100)).toEqual([
      10, 10, 10, 10,
    ]);
    const shared = { queues: 2, scalability: { contention: 0, coherency: 0 } };
    expect(latenciesOf(singleStation({ ...arrivalsAt(0, 1, 2, 3), station: shared }), 100)).toEqual([10, 10, 18, 18]);
  });
});
