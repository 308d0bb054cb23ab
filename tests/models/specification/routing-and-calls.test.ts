import { describe, expect, it } from "vitest";
import { client, type DesignText, type EdgeText, type NodeText, present, reportOf, serves } from "../design-reports.ts";

const fast = serves(0.01, 4);
/** Settings for a component with negligible latency. */
const noTime = serves(1e-6);

function rates(text: DesignText, ids: readonly string[], scenario?: string): readonly number[] {
  const { node } = reportOf(text, scenario === undefined ? {} : { scenario });
  return ids.map((id) => Number(node(id).arrivalsPerSecond.toPrecision(12)));
}

const services: readonly NodeText[] = ["a", "b", "d"].map((id) => [id, "service", fast]);

describe("routing by component type", () => {
  it.each(["load-balancer", "dns", "shard-router", "consistent-hash-ring", "api-gateway"])(
    "%s sends each request to one target, by weight",
    (kind) => {
      const text: DesignText = {
        nodes: [client, ["r", kind], ...services],
        edges: [
          ["client", "r"],
          ["r", "a", { weight: 3 }],
          ["r", "b"],
          ["r", "d", { weight: 0 }],
        ],
      };
      expect(rates(text, ["a", "b", "d"])).toEqual([75, 25, 0]);
    },
  );

  it("routes a journey through an API gateway to the connections that name it, or else by weight", () => {
    const text: DesignText = {
      nodes: [client, ["g", "api-gateway"], ...services],
      edges: [
        ["client", "g"],
        ["g", "a", { calls: { first: 1 } }],
        ["g", "b", { calls: { second: 1 } }],
        ["g", "d"],
      ],
      journeys: [
        { id: "first", source: "client", ratePerSecond: 10 },
        { id: "second", source: "client", ratePerSecond: 20 },
        { id: "third", source: "client", ratePerSecond: 40 },
      ],
    };
    expect(rates(text, ["a", "b", "d"])).toEqual([10, 20, 40]);
  });

  it("makes all calls sequentially for non-routing components", () => {
    const text: DesignText = {
      nodes: [client, ["s", "service", fast], ["a", "service", serves(2)], ["b", "service", serves(4)]],
      edges: [
        ["client", "s"],
        ["s", "a"],
        ["s", "b"],
      ],
    };
    expect(rates(text, ["a", "b"])).toEqual([100, 100]);
    // With queueing, the callees take 2 / 0.8 + 4 / 0.6 ms, and the service itself takes 0.01 ms.
    expect(present(reportOf(text).journey().latencyMs.mean)).toBeCloseTo(2.5 + 4 / 0.6 + 0.01, 6);
  });

  it("runs calls with the same order in parallel and waits for the slowest", () => {
    const text: DesignText = {
      nodes: [client, ["s", "service", noTime], ["a", "service", serves(2)], ["b", "service", serves(4)]],
      edges: [
        ["client", "s"],
        ["s", "a", { order: 1 }],
        ["s", "b", { order: 1 }],
      ],
      ratePerSecond: 0.001,
    };
    // The slower of two exponential calls with 2 and 4 ms means averages 2 + 4 − 1 / (1/2 + 1/4) ms.
    expect(present(reportOf(text).journey().latencyMs.mean)).toBeCloseTo(6 - 4 / 3, 3);
  });

  it("completes a quorum of k on the k-th response and still loads all targets", () => {
    const branch = (id: string): EdgeText => ["s", id, { order: 1, quorum: 2 }];
    const text: DesignText = {
      nodes: [client, ["s", "service", noTime], ...["a", "b", "d"].map((id): NodeText => [id, "service", serves(6)])],
      edges: [["client", "s"], branch("a"), branch("b"), branch("d")],
      ratePerSecond: 0.001,
    };
    // The second fastest of three exponential 6 ms calls averages (1/3 + 1/2) × 6 ms.
    expect(present(reportOf(text).journey().latencyMs.mean)).toBeCloseTo(5, 3);
    expect(rates(text, ["a", "b", "d"])).toEqual([0.001, 0.001, 0.001]);
  });

  it("delivers messages asynchronously: to one consumer of a queue, and to every consumer of a stream or topic", () => {
    const expected = { queue: [75, 25], stream: [100, 100], "pub-sub": [100, 100] } as const;
    for (const [kind, consumed] of Object.entries(expected)) {
      const text: DesignText = {
        nodes: [
          client,
          ["q", kind, serves(1, 1, { latencyMs: 3 })],
          ["a", "worker", serves(5)],
          ["b", "worker", serves(5)],
        ],
        edges: [
          ["client", "q", { networkMs: 2 }],
          ["q", "a", { weight: 3 }],
          ["q", "b"],
        ],
      };
      expect(rates(text, ["a", "b"]), kind).toEqual(consumed);
      // Queueing and service take 1 / 0.9 ms. The fixed delay and the network each add 2 ms.
      expect(present(reportOf(text).journey().latencyMs.mean), kind).toBeCloseTo(1 / 0.9 + 4, 6);
    }
  });

  it("waits for a queue's acknowledgment regardless of the connection mode", () => {
    for (const mode of ["synchronous", "asynchronous"]) {
      const text: DesignText = {
        nodes: [client, ["s", "service", noTime], ["q", "queue", serves(1)], ["w", "worker", serves(2)]],
        edges: [
          ["client", "s"],
          ["s", "q", { mode, networkMs: 7 }],
          ["q", "w"],
        ],
      };
      expect(present(reportOf(text).journey().latencyMs.mean), mode).toBeCloseTo(7 + 1 / 0.9, 5);
    }
  });

  it("reports the backlog at the consumer while the queue keeps acknowledging messages", () => {
    const text: DesignText = {
      nodes: [client, ["q", "queue", serves(1)], ["w", "worker", serves(20)]],
      edges: [
        ["client", "q"],
        ["q", "w"],
      ],
    };
    const { node, journey } = reportOf(text);
    expect(node("w")).toMatchObject({ saturated: true, queueLength: null });
    expect(node("w").backlogGrowthPerSecond).toBeCloseTo(50, 9);
    expect(node("w").completedPerSecond).toBeCloseTo(50, 9);
    expect(journey().completedPerSecond).toBeCloseTo(100, 9);
    expect(journey().saturated).toBe(false);
    expect(journey().latencyMs.p99).not.toBeNull();
  });
});

describe("calls on a connection", () => {
  const chain = (settings: object, overrides: Partial<DesignText> = {}): DesignText => ({
    nodes: [client, ["s", "service", noTime], ["a", "service", serves(2)]],
    edges: [
      ["client", "s"],
      ["s", "a", settings],
    ],
    ...overrides,
  });

  it("makes n sequential calls, and treats a fractional part as the probability of one more", () => {
    for (const calls of [0, 0.3, 1, 2, 2.5]) {
      const { node, edge, journey } = reportOf(chain({ calls }));
      expect(node("a").arrivalsPerSecond).toBeCloseTo(100 * calls, 9);
      expect(edge("s-a").callsPerSecond).toBeCloseTo(100 * calls, 9);
      const sojournMs = 2 / (1 - 0.2 * calls);
      expect(present(journey().latencyMs.mean)).toBeCloseTo(calls * sojournMs, 5);
    }
  });

  it("makes no call for a journey that the calls object omits", () => {
    const journeys = [
      { id: "few", source: "client", ratePerSecond: 10 },
      { id: "many", source: "client", ratePerSecond: 20 },
      { id: "none", source: "client", ratePerSecond: 40 },
    ];
    expect(rates(chain({ calls: { few: 0.5, many: 3 } }, { journeys }), ["a"])).toEqual([65]);
  });

  it("computes a connection's data rate from payloadBytes × calls", () => {
    expect(reportOf(chain({ calls: 2, payloadBytes: 10_000 })).edge("s-a").bytesPerSecond).toBeCloseTo(2_000_000, 6);
  });

  it("adds networkMs as a constant round trip to each call", () => {
    const { latencyMs } = reportOf(chain({ networkMs: 8, calls: 2 }, { ratePerSecond: 0.001 })).journey();
    expect(present(latencyMs.mean)).toBeCloseTo(20, 3);
    // Latency is 16 ms plus two exponential 2 ms delays, whose sum has a median of 1.67834699 × 2.
    expect(present(latencyMs.p50)).toBeCloseTo(16 + 1.67834699 * 2, 3);
  });

  it("defaults networkMs to 0.5 within a zone, and to more across zones and regions", () => {
    const { edge } = reportOf({
      nodes: [
        client,
        ["r1", "region"],
        ["r2", "region"],
        ["z1", "availability-zone", {}, "r1"],
        ["z2", "availability-zone", {}, "r1"],
        ["a", "service", fast, "z1"],
        ["b", "service", fast, "z1"],
        ["d", "service", fast, "z2"],
        ["e", "service", fast, "r2"],
      ],
      edges: [
        ["client", "a"],
        ["a", "b"],
        ["a", "d"],
        ["a", "e"],
      ],
      inferNetwork: true,
    });
    expect(["a-b", "a-d"].map((id) => edge(id).networkMs)).toEqual([0.5, 1]);
    expect(edge("a-e").networkMs).toBeGreaterThan(edge("a-d").networkMs);
  });

  it("loads the target of an async call without adding latency", () => {
    const { node, journey } = reportOf(chain({ mode: "asynchronous", networkMs: 50 }));
    expect(node("a").arrivalsPerSecond).toBeCloseTo(100, 9);
    expect(present(journey().latencyMs.p99)).toBeLessThan(0.001);
  });

  it("excludes skipped calls from a join and runs repeated calls sequentially within their branch", () => {
    const text: DesignText = {
      nodes: [
        client,
        ["s", "service", noTime],
        ["a", "service", serves(10, 1, { variability: 0 })],
        ["b", "service", serves(4, 1, { variability: 0 })],
      ],
      edges: [
        ["client", "s"],
        ["s", "a", { order: 1, calls: 0.25 }],
        ["s", "b", { order: 1, calls: 2 }],
      ],
      ratePerSecond: 1e-6,
    };
    // 25% of requests wait max(10, 8) ms, and the rest wait 8 ms.
    expect(present(reportOf(text).journey().latencyMs.mean)).toBeCloseTo(0.25 * 10 + 0.75 * 8, 4);
  });
});
