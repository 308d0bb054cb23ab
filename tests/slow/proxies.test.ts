import { describe, expect, test } from "vitest";
import { simulateDesign } from "#src/api/simulate-design.ts";
import { envoyUpstream, haproxyUpstream, nginxUpstream } from "#src/core/component-api/upstream-settings.ts";
import { erlangB, erlangC, meanWaitMMc } from "#src/core/engine/queueing/erlang-formulas.ts";
import { client, type DesignText, designOf, named, present, reportOf, serves } from "#tests/models/design-reports.ts";

/** Four instances of two 100 ms workers, for a capacity of 80 req/s. */
function balanced(lb: object, ratePerSecond: number, edge: object = {}, more: Partial<DesignText> = {}): DesignText {
  return {
    nodes: [
      client,
      ["lb", "load-balancer", { instances: 1, ...lb }],
      ["api", "service", serves(100, 2, { instances: 4 })],
    ],
    edges: [
      ["client", "lb"],
      ["lb", "api", edge],
    ],
    ratePerSecond,
    ...more,
  };
}

const during = (...effects: object[]) => ({ scenarios: [{ id: "s", effects }] });

/** Runs a design in both solvers, under its scenario if it has one. */
async function solveBoth(text: DesignText, { seconds = 1000, journey = "j" } = {}) {
  const scenario = text.scenarios === undefined ? {} : { scenario: "s" };
  const analysis = reportOf(text, scenario);
  const { report: run } = await simulateDesign(designOf(text), { seconds, replications: 4, warmup: 0, ...scenario });
  const [analytic, simulated] = [analysis.journey(journey), named(run.journeys, journey)];
  return {
    analysis,
    run,
    errorRates: [present(analytic.errorRate), simulated.errorRate],
    meansMs: [analytic.latencyMs.mean ?? Number.NaN, simulated.latencyMs.mean?.value ?? Number.NaN],
  } as const;
}

/** With over 100,000 requests per case, the sampling error is below 3%. */
function expectAllNear(values: readonly number[], expected: number, tolerance = 0.05): void {
  for (const value of values)
    expect(Math.abs(value - expected), `${value} vs. ${expected}`).toBeLessThanOrEqual(tolerance * expected);
}

describe("connection limit", () => {
  test.each(["round-robin", "random"])(
    "makes one M/M/c queue under %s if it equals the concurrency",
    async (policy) => {
      const { meansMs } = await solveBoth(balanced({ policy, maxConnectionsPerInstance: 2 }, 64));
      expectAllNear(meansMs, 100 * (1 + meanWaitMMc(8, 6.4)));
    },
  );

  test("leaves workers idle and lowers capacity if it's below the concurrency", async () => {
    const { meansMs, analysis } = await solveBoth(balanced({ maxConnectionsPerInstance: 1 }, 30));
    expectAllNear(meansMs, 100 * (1 + meanWaitMMc(4, 3)));
    expect(analysis.node("api").utilization).toBeCloseTo(3 / 8, 9);
    expect(analysis.report.maxLoad).toBeCloseTo(4 / 3, 9);
  });

  test("counts separately in each proxy instance", async () => {
    const { meansMs } = await solveBoth(balanced({ instances: 2, maxConnectionsPerInstance: 1 }, 64));
    expectAllNear(meansMs, 100 * (1 + meanWaitMMc(8, 6.4)));
  });

  test("matches the simulator within the model's 10% if it's above the concurrency", async () => {
    const { meansMs } = await solveBoth(balanced({ policy: "random", maxConnectionsPerInstance: 4 }, 64));
    expectAllNear([meansMs[0]], meansMs[1], 0.1);
  });

  test("rejects requests by the Erlang B formula if there is no queue, as in nginx", async () => {
    const { errorRates } = await solveBoth(balanced({ ...nginxUpstream, maxConnectionsPerInstance: 2 }, 64));
    expectAllNear(errorRates, erlangB(8, 6.4));
  });

  test("fails requests at the queue timeout as an M/M/c+D queue does (Boots and Tijms 1999)", async () => {
    const { errorRates } = await solveBoth(balanced({ maxConnectionsPerInstance: 2, queueTimeoutMs: 100 }, 72));
    const late = erlangC(8, 7.2) * Math.exp(-0.8);
    expectAllNear([errorRates[1]], (0.1 * late) / (1 - 0.9 * late));
    // The analysis uses the equivalent queue length.
    expectAllNear([errorRates[0]], errorRates[1], 0.15);
  });

  test("starts the timeout after the queue", async () => {
    const { errorRates } = await solveBoth(balanced({ maxConnectionsPerInstance: 1 }, 36, { timeoutMs: 300 }));
    expectAllNear([errorRates[0]], Math.exp(-3));
    // Abandoned work occupies the second worker, so a few requests queue at an instance.
    expectAllNear([errorRates[1]], Math.exp(-3), 0.1);
  });
});

describe("retries", () => {
  const crash = during({ type: "down", target: "api", amount: 1, atMs: 1000 });
  const withoutEjection = { ...nginxUpstream, ejectAfterFailures: 0 };

  test("reach another instance in nginx, but not in HAProxy without redispatch", async () => {
    const nginx = await solveBoth(balanced(withoutEjection, 20, {}, crash));
    expect(nginx.errorRates).toEqual([0, 0]);
    const haproxy = await solveBoth(balanced({ ...haproxyUpstream, healthCheck: "none" }, 20, {}, crash));
    expectAllNear(haproxy.errorRates, 1 / 4);
  });

  test("reach a target that is drawn as a separate component", async () => {
    const text = (lb: object): DesignText => ({
      nodes: [client, ["lb", "load-balancer", lb], ["api", "service"], ["spare", "service"]],
      edges: [
        ["client", "lb"],
        ["lb", "api"],
        ["lb", "spare"],
      ],
      ...during({ type: "down", target: "api", atMs: 1000 }),
    });
    expect((await solveBoth(text(withoutEjection), { seconds: 60 })).errorRates).toEqual([0, 0]);
    expectAllNear((await solveBoth(text({ healthCheck: "none" }), { seconds: 200 })).errorRates, 1 / 2);
  });

  test.each([
    ["read", Math.exp(-2 * 2)],
    ["write", Math.exp(-2)],
  ] as const)("follow a timeout in nginx only if the request is a read (%s)", async (operation, errorRate) => {
    const text = balanced({ ...withoutEjection, retries: 1 }, 2, { timeoutMs: 200 }, { operation });
    expectAllNear((await solveBoth(text, { seconds: 20_000 })).errorRates, errorRate);
  });

  test("don't follow an error response in nginx, unless the connection sets its own", async () => {
    const failing = during({ type: "errors", target: "api", amount: 0.3 });
    expectAllNear((await solveBoth(balanced(nginxUpstream, 30, { timeoutMs: 5000 }, failing))).errorRates, 0.3);
    expectAllNear((await solveBoth(balanced(nginxUpstream, 30, { retries: 1 }, failing))).errorRates, 0.09);
  });
});

describe("passive ejection", () => {
  test("changes nothing if timeouts are rare", async () => {
    const { errorRates } = await solveBoth(balanced(nginxUpstream, 40, { timeoutMs: 3000 }));
    for (const errorRate of errorRates) expect(errorRate).toBeLessThan(1e-6);
  });

  test("fails most requests if the remaining instances can't take the load", async () => {
    const { errorRates } = await solveBoth(balanced(nginxUpstream, 56, { timeoutMs: 600 }));
    expect(errorRates[1]).toBeGreaterThan(0.5);
    expectAllNear([errorRates[0]], errorRates[1], 0.15);
  });

  test("doesn't cascade if the ejected percentage is capped", async () => {
    const capped = { ...envoyUpstream, ejectAfterFailures: 1, maxEjectedRatio: 0.25 };
    const { run, errorRates } = await solveBoth(balanced(capped, 30, { timeoutMs: 600 }));
    expect(run.happenings.some(({ type }) => type === "ejected")).toBe(true);
    for (const errorRate of errorRates) expect(errorRate).toBeLessThan(0.02);
  });

  test("never removes a single instance", async () => {
    const text: DesignText = {
      ...balanced({}, 0.2, { timeoutMs: 200 }),
      nodes: [client, ["lb", "load-balancer", nginxUpstream], ["api", "service", serves(100, 8)]],
    };
    expectAllNear((await solveBoth(text, { seconds: 100_000 })).errorRates, Math.exp(-2));
  });
});

describe("health checks", () => {
  /** Journey "page" doesn't use the database. */
  const shop = (lb: object, effect: object): DesignText => ({
    nodes: [
      client,
      ["lb", "load-balancer", { ...haproxyUpstream, healthCheck: "dependencies", healthCheckTimeoutMs: 500, ...lb }],
      ["api", "service", { instances: 3 }],
      ["db", "relational-database", serves(10, 100, { variability: 0 })],
    ],
    edges: [
      ["client", "lb"],
      ["lb", "api"],
      ["api", "db", { calls: { j: 1 } }],
    ],
    journeys: ["j", "page"].map((id) => ({ id, source: "client", ratePerSecond: 10 })),
    ...during({ ...effect, target: "db", atMs: 1000 }),
  });

  test.each([{ type: "down" }, { type: "slow", amount: 100 }])(
    "fail unrelated requests if a dependency is $type",
    async (effect) => {
      const solve = async (lb: object) =>
        (await solveBoth(shop(lb, effect), { seconds: 300, journey: "page" })).errorRates;
      expectAllNear(await solve({}), 1);
      expect(await solve({ failOpenThreshold: 0 })).toEqual([0, 0]);
      expect(await solve({ healthCheck: "request" })).toEqual([0, 0]);
    },
  );

  test("make every journey's availability depend on the dependency", () => {
    const availability = (lb: object) => reportOf(shop(lb, { type: "down" })).journey("page").availability;
    expect(availability({})).toBe(reportOf(shop({}, { type: "down" })).journey("j").availability);
    expect(availability({ failOpenThreshold: 0 })).toBeGreaterThan(availability({}));
  });

  test("are ignored below Envoy's panic threshold, so failed instances get requests", async () => {
    const lost = (amount: number) =>
      solveBoth(balanced(envoyUpstream, 10, {}, during({ type: "down", target: "api", amount })));
    expect((await lost(2)).errorRates).toEqual([0, 0]);
    expectAllNear((await lost(3)).errorRates, 3 / 4);
  });
});
