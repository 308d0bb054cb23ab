import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { computeInstancePlan } from "#src/analysis/planning/instances/plan-instances.ts";
import { client, type DesignText, designOf, reportOf, serves } from "./design-reports.ts";
import { erlangC, erlangQuantile } from "./erlang-theory.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

const serviceMs = 200;
const ratePerSecond = 24;
const busyServers = (ratePerSecond * serviceMs) / 1000;
/** Mean queueing delay if each of six consumers has its own queue at 80% utilization. */
const separateDelayMs = 800;

function sharedDelayMs(servers: number): number {
  return (erlangC(servers, busyServers) * serviceMs) / (servers - busyServers);
}

function consumersOf(producer: string, settings: object = {}, kind = "worker"): DesignText {
  return {
    nodes: [client, ["producer", producer], ["consumer", kind, serves(serviceMs, 1, { instances: 6, ...settings })]],
    edges: [
      // A dead-letter queue gets only failed messages unless the connection has a condition.
      ["client", "producer", { condition: "always" }],
      ["producer", "consumer"],
    ],
    ratePerSecond,
    operation: "write",
  };
}

function delayMs(design: DesignText, scenario?: string): number | null {
  return reportOf(design, scenario === undefined ? {} : { scenario }).node("consumer").waitMs.mean;
}

function dispatchOf(design: DesignText): string | undefined {
  const { stationOfNode, model } = reportOf(design).analysis.compiled;
  return model.stations[stationOfNode[2] ?? -1]?.dispatch;
}

describe("consumers share one backlog", () => {
  it.each(["queue", "dead-letter-queue", "pub-sub", "log-pipeline", "task-scheduler"])(
    "matches Erlang C in both solvers behind a %s",
    (producer) => {
      const design = consumersOf(producer);
      expectNear(delayMs(design), sharedDelayMs(6), 1e-3);
      // The mean delay of 120,000 correlated messages has a standard error of about 4%.
      const { waitMs } = simulated(design, 5000, { warmUpSeconds: 20 }).node("consumer");
      expectNear(waitMs.mean.value, sharedDelayMs(6), 0.16);
    },
  );

  it("matches the p99 latency of M/M/c", () => {
    const { residenceMs } = reportOf(consumersOf("queue")).node("consumer");
    expectNear(residenceMs.p99, erlangQuantile(6, 0.8, serviceMs, 0.99), 0.01);
  });

  it("pools the instances that an autoscaler starts", () => {
    const design = consumersOf("queue", { minInstances: 1, maxInstances: 20, targetUtilization: 0.7 });
    expectNear(delayMs(design), sharedDelayMs(7), 1e-3);
  });

  it("pools the remaining instances if one fails", () => {
    const scenarios = [{ id: "outage", effects: [{ type: "down", target: "consumer", amount: 1 }] }];
    const design = { ...consumersOf("queue", { instances: 7 }), scenarios };
    expectNear(delayMs(design, "outage"), sharedDelayMs(6), 1e-3);
    const { waitMs } = simulated(design, 5000, { warmUpSeconds: 20, scenario: "outage" }).node("consumer");
    expectNear(waitMs.mean.value, sharedDelayMs(6), 0.16);
  });
});

describe("consumers keep separate backlogs", () => {
  it("keeps one per instance behind a stream", () => {
    const design = consumersOf("stream");
    const nodes = design.nodes.with(1, ["producer", "stream", { partitions: 6 }]);
    expectNear(delayMs({ ...design, nodes }), separateDelayMs, 1e-3);
  });

  it("uses a dispatch policy that the user set", () => {
    expectNear(delayMs(consumersOf("queue", { dispatch: "random" })), separateDelayMs, 1e-3);
  });

  it("uses instance weights that the user set", () => {
    expect(dispatchOf(consumersOf("queue", { instanceWeights: "2,1" }))).toBe("random");
  });

  it.each(["search-index", "websocket-gateway"])("doesn't pool the instances of a %s", (kind) => {
    expect(dispatchOf(consumersOf("queue", {}, kind))).not.toBe("shared-queue");
  });

  it("doesn't pool a service that also has direct callers", () => {
    const design = consumersOf("queue", {}, "service");
    expect(dispatchOf({ ...design, edges: [...design.edges, ["client", "consumer"]] })).toBe("random");
  });
});

describe("advice for consumers", () => {
  it("sizes an overloaded pool for the 70% utilization target", () => {
    const design = consumersOf("queue", { instances: 4 });
    const { instancesNeeded, backlog } = reportOf(design).node("consumer");
    expect(instancesNeeded).toBe(7);
    expectNear(backlog?.growthPerSecond, 4);
    const plan = computeInstancePlan(designOf(design), catalog);
    expect(plan.ok && plan.value.changes.find(({ node }) => node === "consumer")?.to).toBe(7);
  });
});
