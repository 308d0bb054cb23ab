import { describe, expect, it } from "vitest";
import { client, type DesignText, reportOf, serves, type TestReport } from "./design-reports.ts";

/** Client -> service -> database. The service and the database each have one server. */
function chain({ api = {}, store = {}, edge = {} }: { api?: object; store?: object; edge?: object } = {}): DesignText {
  return {
    nodes: [client, ["api", "service", serves(4, 1, api)], ["store", "relational-database", serves(5, 1, store)]],
    edges: [
      ["client", "api"],
      ["api", "store", edge],
    ],
  };
}

/** Omits the time to collapse, which does account for retry budgets and cancellation. */
const metricsOf = ({ report }: TestReport) => ({
  nodes: report.nodes.map(({ exactness: _, timeToCollapseSeconds: _time, ...nodeMetrics }) => nodeMetrics),
  journeys: report.journeys.map(({ exactness: _, ...journeyMetrics }) => journeyMetrics),
});

const exactnessKinds = (answers: TestReport) => [
  answers.journey().exactness.kind,
  ...["api", "store"].map((id) => answers.node(id).exactness.kind),
];

const plain = reportOf(chain());

describe("warnings about time-dependent behavior that the analysis ignores", () => {
  it("doesn't warn if no setting is ignored", () => {
    expect(plain.report.warnings).toEqual([]);
    expect(exactnessKinds(plain)).toEqual(["exact", "exact", "exact"]);
    const unused = reportOf(
      chain({
        api: { discipline: "processor-sharing", shedAfterMs: 5 },
        edge: { cancelOnTimeout: true, retryBudget: 0.1 },
      }),
    );
    expect(unused.report.warnings).toEqual([]);
  });

  it("uses FIFO metrics for a LIFO queue and warns about the percentiles", () => {
    const answers = reportOf(chain({ store: { discipline: "last-come" } }));
    expect(metricsOf(answers)).toEqual(metricsOf(plain));
    expect(answers.report.warnings).toEqual([
      "store serves the newest request first (LIFO). Its mean queueing delay is correct, but the percentiles assume FIFO.",
    ]);
    expect(exactnessKinds(answers)).toEqual(["approximation", "exact", "approximation"]);
    expect(answers.journey().exactness.typicalErrorPercent).toBeNull();
  });

  it("ignores load shedding and marks downstream metrics as approximate", () => {
    const answers = reportOf(chain({ api: { shedAfterMs: 20 } }));
    expect(metricsOf(answers)).toEqual(metricsOf(plain));
    expect(answers.report.warnings).toEqual([
      "The analysis ignores load shedding: api drops requests that wait 20 ms, but the metrics include no drops.",
    ]);
    expect(exactnessKinds(answers)).toEqual(["approximation", "approximation", "approximation"]);
  });

  it("ignores cancellation and retry budgets and marks the callee's metrics as approximate", () => {
    const call = { timeoutMs: 100, retries: 2 };
    const without = reportOf(chain({ edge: call }));
    const answers = reportOf(chain({ edge: { ...call, cancelOnTimeout: true, retryBudget: 0.2 } }));
    expect(metricsOf(answers)).toEqual(metricsOf(without));
    const added = answers.report.warnings.filter((warning) => !without.report.warnings.includes(warning));
    expect(added).toEqual([
      "The analysis ignores cancellation on timeout for calls from api to store. The metrics include the abandoned work.",
      "The analysis ignores the retry budget for calls from api to store. The metrics include all 2 retries.",
    ]);
    expect(answers.node("store").exactness.kind).toBe("approximation");
    expect(answers.node("api").exactness).toEqual(without.node("api").exactness);
    // A budget that covers every retry has no effect.
    const generousBudget = reportOf(chain({ edge: { ...call, retryBudget: 2 } }));
    expect(generousBudget.report.warnings).toEqual(without.report.warnings);
  });

  it("applies request coalescing only to the size of a cache stampede", () => {
    const cached = (settings: object): DesignText => ({
      nodes: [
        client,
        [
          "cache",
          "cache",
          { ...serves(0.1), keys: 10_000, memoryBytes: 1e6, recomputeMs: 200, strategy: "read-through", ...settings },
        ],
        ["store", "relational-database", serves(5)],
      ],
      edges: [
        ["client", "cache"],
        ["cache", "store"],
      ],
    });
    const uncoalesced = reportOf(cached({}));
    const coalesced = reportOf(cached({ coalesceMisses: true }));
    expect(coalesced.node("store").arrivalsPerSecond).toBe(uncoalesced.node("store").arrivalsPerSecond);
    expect(uncoalesced.node("cache").cache?.stampedeCalls).toBeGreaterThan(1.2);
    expect(coalesced.node("cache").cache?.stampedeCalls).toBe(1);
    expect(coalesced.report.warnings).toEqual([
      "Rates and latencies ignore request coalescing at cache. Every cache miss counts as a fetch.",
    ]);
  });

  it("marks the whole journey as approximate if arrivals aren't Poisson", () => {
    const journeys = (arrivals: object) => [{ id: "j", source: "client", ratePerSecond: 100, arrivals }];
    const even = reportOf({ ...chain(), journeys: journeys({ pattern: "deterministic" }) });
    expect(metricsOf(even)).toEqual(metricsOf(plain));
    expect(even.report.warnings).toEqual([
      "The analysis assumes random arrivals for “j”. Simulate to see the effect of evenly spaced arrivals.",
    ]);
    expect(exactnessKinds(even)).toEqual(["approximation", "approximation", "approximation"]);
    const poisson = reportOf({ ...chain(), journeys: journeys({ pattern: "poisson" }) });
    expect(poisson.report).toEqual(plain.report);
  });

  it("derives the arrival rate from a trace", () => {
    const arrivals = { pattern: "trace", timesMs: [1, 2, 2, 35], periodMs: 40 };
    const answers = reportOf({ ...chain(), journeys: [{ id: "j", source: "client", arrivals }] });
    expect(answers.journey().offeredPerSecond).toBeCloseTo(100, 12);
    expect(metricsOf(answers)).toEqual(metricsOf(plain));
  });
});

describe("a replication factor above the instance count", () => {
  const withStore = (kind: string, settings: object) =>
    reportOf({
      nodes: [client, ["api", "service", {}], ["store", kind, settings]],
      edges: [
        ["client", "api"],
        ["api", "store"],
      ],
    }).report;

  it.each([
    ["wide-column-store", { replicas: 3 }],
    ["key-value-store", { replicas: 3, billing: "machines", mtbfHours: 4380, mttrMinutes: 60 }],
    ["time-series-database", { replicationFactor: 3 }],
    ["stream", { messageCopies: 3 }],
    ["queue", { messageCopies: 3, mtbfHours: 4380, mttrMinutes: 5 }],
    ["cache", { copies: 3 }],
  ])("warns that two instances of a %s can't store three replicas", (kind, settings) => {
    const warningsAt = (instances: number) => withStore(kind, { ...settings, instances }).warnings.join();
    expect(warningsAt(2)).toContain("store has too few instances for its replication factor of 3");
    expect(warningsAt(3)).not.toContain("replication factor");
  });

  it("reports the replicas that fit, unless the product is serverless", () => {
    const settings = { instances: 2, replicas: 3, writeQuorum: 2, readQuorum: 2 };
    expect(withStore("wide-column-store", settings).data.stores).toMatchObject([
      { copies: 2, tolerates: { writes: 0, reads: 0 } },
    ]);
    const serverless = withStore("wide-column-store", { ...settings, billing: "requests" });
    expect(serverless.data.stores).toMatchObject([{ copies: 3 }]);
    expect(serverless.warnings).toEqual([]);
  });
});
