import { describe, expect, it } from "vitest";
import { client, type DesignText, present, reportOf, serves } from "./design-reports.ts";

const fast = serves(0.1, 10);

/** A load balancer in front of two services in separate zones, with a cache-aside cache and a database. */
function system(...effects: readonly object[]): DesignText {
  return {
    nodes: [
      client,
      ["z1", "availability-zone"],
      ["z2", "availability-zone"],
      ["lb", "load-balancer", fast],
      ["a", "service", { ...fast, instances: 4, dispatch: "shared-queue" }, "z1"],
      ["b", "service", fast, "z2"],
      ["cache", "cache", { ...fast, hitRatio: 0.75 }, "z1"],
      ["db", "relational-database", fast],
    ],
    edges: [
      ["client", "lb"],
      ["lb", "a"],
      ["lb", "b"],
      ["a", "cache", {}],
      ["a", "db"],
      ["b", "cache"],
      ["b", "db"],
    ],
    scenarios: [{ id: "s", effects }],
  };
}

function reportWithEffects(...effects: readonly object[]) {
  return reportOf(system(...effects), { scenario: "s" });
}

function arrivals(answers: ReturnType<typeof reportWithEffects>): readonly number[] {
  return ["a", "b", "cache", "db"].map((id) => Number(answers.node(id).arrivalsPerSecond.toPrecision(9)));
}

describe("scenarios", () => {
  it("changes nothing if there are no effects", () => {
    expect(arrivals(reportWithEffects())).toEqual([50, 50, 100, 25]);
  });

  it("down: routes all traffic to the remaining targets", () => {
    const answers = reportWithEffects({ type: "down", target: "b" });
    expect(arrivals(answers)).toEqual([100, 0, 100, 25]);
    expect(answers.journey().errorRate).toBe(0);
    expect(answers.node("b").availability).toBe(0);
  });

  it("down: fails only the journeys that a gateway routes to the failed component", () => {
    const journey = (id: string) => ({ id, source: "client", ratePerSecond: 10 });
    const { journey: result, node } = reportOf(
      {
        journeys: [journey("one"), journey("two")],
        nodes: [client, ["gateway", "api-gateway", fast], ["a", "service", fast], ["b", "service", fast]],
        edges: [
          ["client", "gateway"],
          ["gateway", "a", { calls: { one: 1 } }],
          ["gateway", "b", { calls: { two: 1 } }],
        ],
        scenarios: [{ id: "s", effects: [{ type: "down", target: "a" }] }],
      },
      { scenario: "s" },
    );
    expect([result("one").errorRate, result("two").errorRate]).toEqual([1, 0]);
    expect(node("b").arrivalsPerSecond).toBeCloseTo(10, 9);
  });

  it("down: fails a shard's requests instead of moving them to other shards", () => {
    const shards = ["s1", "s2", "s3", "s4"];
    const { journey, node } = reportOf(
      {
        nodes: [client, ["router", "shard-router", fast], ...shards.map((id) => [id, "shard", fast] as const)],
        edges: [["client", "router"], ...shards.map((id) => ["router", id] as const)],
        scenarios: [{ id: "s", effects: [{ type: "down", target: "s1" }] }],
      },
      { scenario: "s" },
    );
    expect(journey().errorRate).toBeCloseTo(0.25, 9);
    expect(node("s2").arrivalsPerSecond).toBeCloseTo(25, 9);
  });

  it("down: fails every component in a zone and bypasses its cache", () => {
    expect(arrivals(reportWithEffects({ type: "down", target: "z1" }))).toEqual([0, 100, 0, 100]);
  });

  it("down: bypasses a cache-aside cache and sends every read to the database", () => {
    const answers = reportWithEffects({ type: "down", target: "cache" });
    expect(arrivals(answers)).toEqual([50, 50, 0, 100]);
    expect(answers.journey().completedPerSecond).toBeCloseTo(100, 9);
  });

  it("down: keeps serving on the remaining instances", () => {
    const { node } = reportWithEffects({ type: "down", target: "a", amount: 3 });
    expect(node("a").capacityPerSecond).toBeCloseTo(100_000, 6);
    expect(node("a").arrivalsPerSecond).toBeCloseTo(50, 9);
  });

  it("down: fails all requests without building a backlog if they all need the component", () => {
    const { journey, node } = reportWithEffects({ type: "down", target: "lb" });
    expect(journey()).toMatchObject({ completedPerSecond: 0, errorRate: 1, availability: 0, saturated: false });
    expect(journey().latencyMs.mean).toBeNull();
    expect(node("lb")).toMatchObject({ arrivalsPerSecond: 100, rejectedPerSecond: 100, completedPerSecond: 0 });
    expect(node("a").arrivalsPerSecond).toBe(0);
  });

  it("down: fails a router's requests if all its targets are down", () => {
    const { journey } = reportWithEffects({ type: "down", target: "a" }, { type: "down", target: "b" });
    expect(journey().errorRate).toBeCloseTo(1, 9);
  });

  it("slow: multiplies the service time and divides the capacity by the amount", () => {
    const { node } = reportWithEffects({ type: "slow", target: "db", amount: 20 });
    expect(node("db").capacityPerSecond).toBeCloseTo(5000, 6);
    expect(node("db").utilization).toBeCloseTo(25 / 5000, 9);
    expect(present(node("db").residenceMs.mean)).toBeCloseTo(2, 4);
  });

  it("traffic: multiplies all rates by the amount", () => {
    expect(arrivals(reportWithEffects({ type: "traffic", amount: 3 }))).toEqual([150, 150, 300, 75]);
  });

  it("errors: fails the given fraction of requests before service and counts them as arrivals", () => {
    const { node, journey } = reportWithEffects({ type: "errors", target: "b", amount: 0.2 });
    expect(node("b").arrivalsPerSecond).toBeCloseTo(50, 9);
    expect(node("b").rejectedPerSecond).toBeCloseTo(10, 9);
    expect(node("b").completedPerSecond).toBeCloseTo(40, 9);
    expect(node("cache").arrivalsPerSecond).toBeCloseTo(90, 9);
    expect(journey().errorRate).toBeCloseTo(0.1, 9);
  });

  it("cold: turns every cache lookup into a miss", () => {
    expect(arrivals(reportWithEffects({ type: "cold", target: "cache" }))).toEqual([50, 50, 100, 100]);
  });

  it("partition: blocks all calls on a connection, and routers avoid it", () => {
    const answers = reportWithEffects({ type: "partition", target: "lb-b" });
    expect(arrivals(answers)).toEqual([100, 0, 100, 25]);
    const partitioned = reportWithEffects({ type: "partition", target: "b-db" });
    // Only b's cache misses fail: 50 req/s × 0.25.
    expect(partitioned.journey().errorRate).toBeCloseTo(0.125, 9);
    expect(partitioned.node("db").arrivalsPerSecond).toBeCloseTo(12.5, 9);
  });

  it("partition: blocks all calls that cross a zone boundary", () => {
    const answers = reportWithEffects({ type: "partition", target: "z1" });
    // The load balancer routes to b, which can't reach the cache and calls the database instead.
    expect(arrivals(answers)).toEqual([0, 100, 0, 100]);
  });

  it("combines multiple effects", () => {
    expect(arrivals(reportWithEffects({ type: "traffic", amount: 2 }, { type: "down", target: "cache" }))).toEqual([
      100, 100, 0, 200,
    ]);
  });
});
