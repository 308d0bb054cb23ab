import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { describeUserImpact, formatOutageErrors } from "#src/analysis/what-if/format-what-if.ts";
import type { OutageScope } from "#src/analysis/what-if/outage.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { consequenceJson } from "#src/api/json/what-if-json.ts";
import { client, type DesignText, designOf, present, reportOf, serves } from "./design-reports.ts";

const fast = serves(0.1, 10);

function consequenceOf(text: DesignText, scope: OutageScope, target: string) {
  const { analysis } = reportOf(text);
  const { consequences } = whatIf(analysis, catalog, { load: 1 });
  const found = consequences.find(({ loss }) => loss.scope === scope && loss.target === target);
  if (found === undefined) throw new Error(`No failure case for ${scope} ${target}`);
  return { ...found, failedPerSecond: consequenceJson(found).failedPerSecond };
}

function instances(ratePerSecond: number): DesignText {
  return {
    ratePerSecond,
    nodes: [client, ["api", "service", serves(10, 1, { instances: 3, dispatch: "shared-queue" })]],
    edges: [["client", "api"]],
  };
}

it("one of three instances failing leaves 90% utilization at 180 req/s and causes an overload at 210 req/s", () => {
  const survivable = consequenceOf(instances(180), "instance", "api");
  expect(survivable).toMatchObject({ verdict: "fine", failedPerSecond: 0, saturated: [] });
  expect(survivable.fullestNext?.utilization).toBeCloseTo(0.9, 9);
  expect(survivable.moreLoaded).toMatchObject([{ node: "api", arrivalsBefore: 180 }]);
  expect(survivable.moreLoaded[0]?.utilizationBefore).toBeCloseTo(0.6, 9);

  const overloaded = consequenceOf(instances(210), "instance", "api");
  expect(overloaded.verdict).toBe("lost");
  expect(overloaded.failedPerSecond).toBeCloseTo(210, 9);
  expect(overloaded.saturated).toMatchObject([{ node: "api", round: 1, isDropped: false }]);
  expect(overloaded.saturated[0]?.utilization).toBeCloseTo(1.05, 9);
});

it("reports the excess of an overload as failed and the rest as slow, and not the journey as down", () => {
  const overloaded = consequenceOf(instances(260), "instance", "api");
  expect(overloaded.after).toEqual({ okPerSecond: 0, slowPerSecond: 200, failedPerSecond: 60 });
  expect(consequenceJson(overloaded).journeys).toMatchObject([{ offeredPerSecond: 260, failedPerSecond: 260 }]);
  expect(formatOutageErrors(overloaded)).toEqual(["23% fail, 77% slow"]);
  expect(describeUserImpact(designOf(instances(260)), overloaded)).toEqual(["23% of requests fail and 77% are slow."]);
  expect(formatOutageErrors(consequenceOf(instances(260), "part", "api"))).toEqual(["100% fail"]);
});

it("names the component that an instance failure leaves at exactly 100%", () => {
  const full = consequenceOf(instances(200), "instance", "api");
  expect(full.saturated).toMatchObject([{ node: "api", utilization: 1 }]);
  expect(formatOutageErrors(full)).toEqual(["100% slow"]);
});

it("attributes a missed latency SLO to failed requests if the others stay fast", () => {
  const text: DesignText = {
    nodes: [client, ["api", "service", fast], ["points", "service", fast]],
    edges: [
      ["client", "api"],
      ["api", "points", { calls: 0.1 }],
    ],
    journeys: [{ id: "j", source: "client", ratePerSecond: 100, latencyTargets: [{ percentile: 99, ms: 500 }] }],
  };
  const consequence = whatIf(reportOf(text).analysis, catalog, { load: 1 }).consequences.find(
    ({ loss }) => loss.target === "points",
  );
  expect(describeUserImpact(designOf(text), present(consequence)).join(" ")).toContain(
    "10% of requests fail. “j” misses its p99 latency SLO.",
  );
});

/** Two zones behind a load balancer, each with one 1,000 req/s service. */
function zones(ratePerSecond: number): DesignText {
  return {
    ratePerSecond,
    requirements: { recoveryTimeObjectiveMs: 60_000 },
    nodes: [
      client,
      ["za", "availability-zone", { mttrMinutes: 30 }],
      ["zb", "availability-zone"],
      ["lb", "load-balancer", fast],
      ["a", "service", serves(1), "za"],
      ["b", "service", serves(1), "zb"],
    ],
    edges: [
      ["client", "lb"],
      ["lb", "a"],
      ["lb", "b"],
    ],
  };
}

it("a zone outage doubles the other zone's load, which is fine at 800 req/s but an overload at 1,200 req/s", () => {
  const survivable = consequenceOf(zones(800), "zone", "za");
  expect(survivable).toMatchObject({
    verdict: "fine",
    recoveryMs: null,
    moreLoaded: [{ node: "b", arrivalsBefore: 400, arrivalsAfter: 800 }],
  });
  expect(survivable.fullestNext?.utilization).toBeCloseTo(0.8, 9);
  // For one server, p99 latency is ln 100 / (capacity − load).
  expect(present(survivable.slowest?.afterMs ?? null)).toBeCloseTo(Math.log(100) / 0.2, 0);
  expect(consequenceOf(zones(1200), "zone", "za")).toMatchObject({
    verdict: "lost",
    failedPerSecond: 1200,
    saturated: [{ node: "b", utilization: 1.2 }],
    // The backlog holds a minute of 1,000 req/s. After the 30-minute outage, it drains at 400 req/s.
    aftermath: { node: "b" },
    recoveryMs: expect.closeTo(1_950_000, 3),
    meetsRecoveryTime: false,
  });
});

it("an outage of a cache with a 90% hit ratio multiplies the database load by 10", () => {
  const design = (ratePerSecond: number): DesignText => ({
    ratePerSecond,
    nodes: [
      client,
      ["api", "service", fast],
      ["cache", "cache", { ...fast, hitRatio: 0.9, instances: 1 }],
      ["db", "relational-database", serves(1)],
    ],
    edges: [
      ["client", "api"],
      ["api", "cache"],
      ["api", "db"],
    ],
  });
  expect(consequenceOf(design(900), "part", "cache").moreLoaded).toMatchObject([{ node: "db", arrivalsAfter: 900 }]);
  expect(consequenceOf(design(2000), "part", "cache")).toMatchObject({
    verdict: "lost",
    saturated: [{ node: "db", utilization: 2 }],
  });
});

it("retries triple the load after a failure and exhaust the threads of upstream callers", () => {
  const attempts = { timeoutMs: 1000, retries: 2 };
  const chain = (workers: number): DesignText => ({
    ratePerSecond: 100,
    nodes: [
      client,
      ["front", "service", serves(1, workers, { holdsWorkerWhileWaiting: true })],
      ["back", "service", serves(1)],
      ["store", "service", { ...serves(8), instances: 2, dispatch: "shared-queue" }],
    ],
    edges: [
      ["client", "front"],
      ["front", "back"],
      ["back", "store", attempts],
    ],
  });
  // The remaining instance has a capacity of 125 req/s, which is enough for 100 req/s.
  expect(consequenceOf(chain(500), "instance", "store").verdict).toBe("fine");
  const slow: DesignText = { ...chain(500), ratePerSecond: 130 };
  // At 130 req/s, every attempt hits the 1 s timeout. Three attempts per request block 130/s × 3 s = 390 of 500
  // threads.
  const enough = consequenceOf(slow, "instance", "store");
  expect(enough.saturated.map(({ node }) => node)).toEqual(["store"]);
  expect(enough.saturated[0]?.utilization).toBeCloseTo(130 / 125, 6);
  expect(enough.saturated[0]?.growthPerSecond).toBeCloseTo(3 * 130 - 125, 3);
  expect(enough.failedPerSecond).toBeCloseTo(130, 6);
  // With only 300 threads, the front service also saturates.
  const few = consequenceOf({ ...chain(300), ratePerSecond: 130 }, "instance", "store");
  expect(few.saturated.map(({ node }) => node).sort()).toEqual(["front", "store"]);
});

it("a one-hour consumer outage at 100 messages/s leaves a backlog of 360,000, which drains in 30 minutes at 200/s", () => {
  const design: DesignText = {
    nodes: [
      client,
      ["queue", "queue", fast],
      ["worker", "worker", { ...serves(10, 3), instances: 1, mttrMinutes: 60 }],
    ],
    edges: [
      ["client", "queue"],
      ["queue", "worker"],
    ],
  };
  const { verdict, journeys, backlogs } = consequenceOf(design, "part", "worker");
  expect([verdict, journeys]).toEqual(["degraded", []]);
  expect(backlogs).toHaveLength(1);
  expect(backlogs[0]).toMatchObject({ node: "worker", lostMessages: 0 });
  expect(present(backlogs[0]?.messages ?? null)).toBeCloseTo(360_000, 3);
  expect(present(backlogs[0]?.drainMs ?? null)).toBeCloseTo(1_800_000, 3);
});

it("a router ejects an overloaded target, whose traffic then overloads the next one", () => {
  const design = (large: number): DesignText => ({
    ratePerSecond: 1200,
    nodes: [
      client,
      ["lb", "load-balancer", fast],
      ["a", "service", serves(1)],
      ["b", "service", { ...serves(1), capacityPerSecond: 500, latencyMs: 2 }],
      ["c", "service", serves(1, large)],
    ],
    edges: [
      ["client", "lb"],
      ["lb", "a"],
      ["lb", "b"],
      ["lb", "c"],
    ],
  });
  // b and c each get 600 req/s. b serves only 500 req/s and is ejected, so c gets 1,200 req/s with a capacity of 1,000.
  expect(consequenceOf(design(1), "part", "a")).toMatchObject({
    verdict: "lost",
    failedPerSecond: 1200,
    saturated: [
      { node: "b", utilization: 1.2, round: 1, isDropped: true },
      { node: "c", utilization: 1.2, round: 2, isDropped: false },
    ],
  });
  // With a capacity of 2,000 req/s, c handles the load.
  expect(consequenceOf(design(2), "part", "a")).toMatchObject({ verdict: "fine", failedPerSecond: 0 });
});

it("a primary failure with an async replica causes downtime until failover and loses unreplicated writes", () => {
  const found = consequenceOf(
    {
      operation: "write",
      requirements: { recoveryTimeObjectiveMs: 60_000, recoveryPointObjectiveMs: 0 },
      nodes: [
        client,
        ["db", "relational-database", { ...fast, failureDetectionMs: 20_000, promotionMs: 5000 }],
        ["copy", "read-replica", serves(1)],
      ],
      edges: [
        ["client", "db"],
        ["db", "copy", { networkMs: 40 }],
      ],
    },
    "part",
    "db",
  );
  expect(found).toMatchObject({
    verdict: "degraded",
    failedPerSecond: 0,
    interruption: { lastsMs: 25_000, after: { failedPerSecond: 100 } },
    recoveryMs: 25_000,
    meetsRecoveryTime: true,
    dataLosses: [{ node: "db", through: "asynchronous-copy", meetsRecoveryPoint: false }],
  });
  // The data loss window is half the round trip plus the replica's p99 latency: ln 100 / (1,000/s − 100/s).
  const [dataLoss] = found.dataLosses;
  expect(present(dataLoss?.windowMs ?? null)).toBeCloseTo(20 + Math.log(100) / 0.9, 2);
  expect(present(dataLoss?.writes ?? null)).toBeCloseTo(2.51, 2);
});

it("solves symmetric subsystems and equivalent router targets only once", () => {
  const systems = ["one", "two", "three"];
  const text: DesignText = {
    journeys: systems.map((id) => ({ id, source: `client-${id}`, ratePerSecond: 1500 })),
    nodes: systems.flatMap((id) => [
      [`client-${id}`, "client"],
      [`lb-${id}`, "load-balancer", fast],
      [`a-${id}`, "service", serves(1)],
      [`b-${id}`, "service", serves(1)],
    ]),
    edges: systems.flatMap((id) => [
      [`client-${id}`, `lb-${id}`],
      [`lb-${id}`, `a-${id}`],
      [`lb-${id}`, `b-${id}`],
    ]),
  };
  const { analysis } = reportOf(text);
  const found = whatIf(analysis, catalog, { load: 1 });
  // The distinct failures are the load balancer, one service, and three connections.
  expect(found.solved).toBe(5);
  expect(found.consequences).toHaveLength(3 * 6);
  const last = found.consequences.find(({ loss }) => loss.target === "b-three");
  expect(last).toMatchObject({ journeys: [{ id: "three" }], saturated: [{ node: "a-three", utilization: 1.5 }] });
});

it("component removal: a cache is removable only if the database can handle the misses", () => {
  const removalOf = (ratePerSecond: number, id: string) => {
    const { analysis } = reportOf({
      ratePerSecond,
      nodes: [
        client,
        ["cdn", "cdn", { hitRatio: 0.5 }],
        ["api", "service", fast],
        ["cache", "cache", { ...fast, hitRatio: 0.9 }],
        ["db", "relational-database", serves(1)],
      ],
      edges: [
        ["client", "cdn"],
        ["cdn", "api"],
        ["api", "cache"],
        ["api", "db", { condition: "miss", of: "cache" }],
      ],
    });
    const { spared } = whatIf(analysis, catalog, { load: 1, withSpared: true });
    return spared.find(({ node }) => node === id);
  };
  expect(removalOf(1000, "cache")).toMatchObject({ isSpared: true, bypass: "misses" });
  expect(removalOf(4000, "cache")).toMatchObject({ isSpared: false, overloaded: [{ node: "db" }] });
  expect(removalOf(1000, "cdn")).toMatchObject({ isSpared: true, bypass: "asks-behind" });
  expect(removalOf(1000, "db")).toMatchObject({ isSpared: true, bypass: "goes-without" });
});

it.each([false, true])("component removal: a cache without an origin is needed unless optional (%s)", (optional) => {
  const { analysis } = reportOf({
    nodes: [client, ["api", "service", fast], ["sessions", "cache", fast]],
    edges: [
      ["client", "api"],
      ["api", "sessions", { optional }],
    ],
  });
  const { spared } = whatIf(analysis, catalog, { load: 1, withSpared: true });
  expect(spared.find(({ node }) => node === "sessions")).toMatchObject({ isSpared: optional, bypass: "goes-without" });
});

/** A gateway that routes each journey to a dedicated service, or both journeys to either service. */
function gateway(isShared: boolean): DesignText {
  const to = (journey: string) => ({ targetGroup: "api", ...(!isShared && { calls: { [journey]: 1 } }) });
  return {
    journeys: [
      { id: "read", source: "client", ratePerSecond: 10 },
      { id: "write", source: "client", ratePerSecond: 10 },
    ],
    nodes: [client, ["entry", "api-gateway", fast], ["a", "service", fast], ["b", "service", fast]],
    edges: [
      ["client", "entry"],
      ["entry", "a", to("read")],
      ["entry", "b", to("write")],
    ],
  };
}

it("component removal: traffic moves to copies only if the router sends them the same journeys", () => {
  const bypassOf = (text: DesignText) => {
    const { spared } = whatIf(reportOf(text).analysis, catalog, { load: 1, withSpared: true });
    return spared.find(({ node }) => node === "a")?.bypass;
  };
  expect(bypassOf(gateway(true))).toBe("asks-others");
  expect(bypassOf(gateway(false))).toBe("goes-without");
});

it("component removal: bypassing an async callee keeps the call async", () => {
  const { analysis } = reportOf({
    nodes: [client, ["api", "service", fast], ["nat", "nat-gateway"], ["mail", "external-api", { latencyMs: 1000 }]],
    edges: [
      ["client", "api"],
      ["api", "nat", { mode: "asynchronous" }],
      ["nat", "mail"],
    ],
    ratePerSecond: 1,
  });
  const { spared } = whatIf(analysis, catalog, { load: 1, withSpared: true });
  expect(spared.find(({ node }) => node === "nat")).toMatchObject({ bypass: "asks-behind", slowest: null });
});

it("component removal: skips components where journeys start, regardless of type", () => {
  const { analysis } = reportOf({
    journeys: [
      { id: "ask", source: "client", ratePerSecond: 1 },
      { id: "load", source: "api", ratePerSecond: 1 },
    ],
    nodes: [client, ["api", "service", fast], ["db", "relational-database", fast]],
    edges: [
      ["client", "api"],
      ["api", "db"],
    ],
  });
  const { spared } = whatIf(analysis, catalog, { load: 1, withSpared: true });
  expect(spared.map(({ node }) => node)).toEqual(["db"]);
});

it("3× traffic on two 100 req/s services in series fails 150 req/s, and the second shows its full demand", () => {
  const found = consequenceOf(
    {
      ratePerSecond: 50,
      nodes: [client, ["a", "service", serves(10)], ["b", "service", serves(10)]],
      edges: [
        ["client", "a"],
        ["a", "b", { mode: "asynchronous" }],
      ],
      scenarios: [{ id: "rush", effects: [{ type: "traffic", amount: 3 }] }],
    },
    "scenario",
    "rush",
  );
  expect(found.failedPerSecond).toBeCloseTo(150, 9);
  expect(found.moreLoaded.find(({ node }) => node === "b")).toMatchObject({
    arrivalsAfter: 150,
    utilizationAfter: 1.5,
  });
});
