import { describe, expect, it } from "vitest";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

function withEffect(effect: object, api: object): DesignText {
  return {
    nodes: [
      client,
      ["lb", "load-balancer", serves(1e-6, 1, { policy: "random" })],
      ["api", "service", serves(20, 1, api)],
    ],
    edges: [
      ["client", "lb"],
      ["lb", "api"],
    ],
    scenarios: [{ id: "s", effects: [{ target: "api", ...effect }] }],
  };
}
const scenario = "s";
const scalingEvents = ({ report }: ReturnType<typeof simulated>) =>
  report.happenings.filter(({ type }) => type === "scaled").map(({ atSeconds, amount }) => [atSeconds, amount]);

describe("a rolling deployment", () => {
  it("leaves 75% of the instances serving, each as an M/M/1 queue", () => {
    const text = withEffect({ type: "release" }, { instances: 8 });
    expectNear(reportOf(text, { scenario }).journey().latencyMs.mean, 30);
    expectNear(simulated(text, 200, { scenario }).journey().latencyMs.mean.value, 30, 0.06);
  });

  it.each(["random", "round-robin", "shared-queue", "hash"])(
    "fails no requests, unlike an outage, with %s dispatch",
    (dispatch) => {
      const run = (type: string) =>
        simulated(withEffect({ type, amount: 2, atMs: 5000, forMs: 10_000 }, { instances: 3, dispatch }), 20, {
          scenario,
        });
      const deployed = run("release");
      expect(deployed.journey().errorRate).toBe(0);
      expect(scalingEvents(deployed)).toEqual([
        [5, 1],
        [15, 3],
      ]);
      // For 10 s, the load was twice the capacity of the remaining instance.
      expect(deployed.journey().latencyMs.mean.value).toBeGreaterThan(500);
      if (dispatch !== "shared-queue") expect(run("down").journey().errorRate).toBeGreaterThan(0.1);
    },
  );

  it("causes an outage if there's only one instance", () => {
    const text = withEffect({ type: "release" }, {});
    expect(reportOf(text, { scenario }).journey().errorRate).toBe(1);
    expect(simulated(text, 2, { scenario }).journey().errorRate).toBe(1);
  });

  it("subtracts from the autoscaled instance count", () => {
    const text = withEffect({ type: "release", amount: 1 }, { instances: 4, maxInstances: 9, targetUtilization: 0.3 });
    const { node, report } = reportOf(text, { scenario });
    expect(node("api").instances).toBe(6);
    expectNear(report.maxLoad, 4);
    expectNear(simulated(text, 20, { scenario, warmUpSeconds: 60 }).node("api").servers, 6);
  });
});

it("scheduled scaling adds instances ahead of the load and removes them afterward", () => {
  const text = {
    ...withEffect({ type: "scale", amount: 8, atMs: 10_000, forMs: 40_000 }, { instances: 2, maxInstances: 9 }),
    ratePerSecond: 5,
  };
  expect(reportOf(text, { scenario }).node("api").instances).toBe(8);
  // Instances take 30 s to start. They run for five minutes after the last evaluation that required them.
  expect(scalingEvents(simulated(text, 400, { scenario }))).toEqual([
    [40, 8],
    [360, 2],
  ]);
});
