import { describe, expect, it } from "vitest";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

/** Producers send to a queue that acknowledges immediately. The workers process 100 messages/s in total. */
const queue = (whenFull: string, maxMessages: number, ratePerSecond: number, workers = 1): DesignText => ({
  nodes: [
    client,
    ["queue", "queue", { ...serves(0.001, 100), whenFull, maxMessages }],
    ["worker", "worker", serves(10 * workers, workers, { variability: 1, holdsWorkerWhileWaiting: false })],
  ],
  edges: [
    ["client", "queue"],
    ["queue", "worker"],
  ],
  ratePerSecond,
});

/** Rejection probability at 80% load for one server that accepts at most five requests at a time. */
const blockingProbability = (0.2 * 0.8 ** 5) / (1 - 0.8 ** 6);

describe("a full queue", () => {
  it.each([
    ["refuse", blockingProbability],
    ["drop", 0],
  ])("with the %s policy, overflows as in M/M/1/K and gives producers an error rate of %f", (whenFull, failing) => {
    const text = queue(whenFull, 5, 80);
    const { node, journey } = reportOf(text);
    expectNear(node("worker").rejectedPerSecond, 80 * blockingProbability);
    expect(journey().errorRate).toBeCloseTo(failing, 8);
    const run = simulated(text, 300);
    expectNear(run.node("worker").rejectedPerSecond, 80 * blockingProbability, 0.12);
    expect(Math.abs(run.journey().errorRate - failing)).toBeLessThanOrEqual(0.12 * failing);
  });

  it("rejects all traffic above the consumer's capacity, so the backlog doesn't grow", () => {
    const { journey, node } = reportOf(queue("refuse", 10_000, 250));
    expectNear(journey().errorRate, 0.6);
    expect(node("worker").saturated).toBe(false);
    expect(reportOf(queue("not-stated", 10_000, 250)).journey().errorRate).toBe(0);
  });

  // The third column is the probability of queueing (Erlang C): 0.42865 for 4 servers at 70% utilization.
  it.each([
    [1, 3, 0.7],
    [4, 6, 0.42865],
  ])(
    "with %i workers, blocks producers for C·ρ^(K − c) / (cμ − λ) on average",
    (workers, maxLength, waitProbability) => {
      const text = queue("wait", maxLength, 70, workers);
      const meanMs = (1000 * waitProbability * 0.7 ** (maxLength - workers)) / 30;
      const { journey, node } = reportOf(text);
      expectNear(journey().latencyMs.mean, meanMs + 0.001, 1e-3);
      expectNear(node("worker").arrivalsPerSecond, 70);
      expectNear(simulated(text, 1000).journey().latencyMs.mean.value, meanMs, 0.2);
    },
  );

  it("has no steady state if open traffic exceeds the consumer's rate, but slows a fixed number of users to that rate", () => {
    const text = queue("wait", 100, 150);
    expect(reportOf(text).journey()).toMatchObject({ saturated: true, errorRate: 0 });
    expectNear(reportOf(text).journey().completedPerSecond, 100);
    const users = { ...text, journeys: [{ id: "j", source: "client", users: 30, thinkTimeMs: 100 }] };
    // By Little's law, 30 users at 100 req/s each send a request every 300 ms.
    expectNear(simulated(users, 100, { warmUpSeconds: 5 }).journey().latencyMs.mean.value, 200, 0.07);
  });

  it("fails blocked producers during its outage, and accepts new messages after it recovers", () => {
    const effects = [{ type: "down", target: "queue", atMs: 5000, forMs: 1000 }];
    const run = simulated({ ...queue("wait", 10, 150), scenarios: [{ id: "lost", effects }] }, 20, {
      scenario: "lost",
    });
    expect(run.node("queue").rejectedPerSecond).toBeGreaterThan(10);
    expect(run.journey().completedPerSecond).toBeGreaterThan(60);
  });

  it("produces a warning if the analysis can't model its overflow policy", () => {
    const text = queue("refuse", 5, 80);
    const { report } = reportOf({
      ...text,
      edges: [
        ["client", "queue"],
        ["queue", "worker", { retries: 2 }],
      ],
    });
    expect(report.warnings).toContainEqual(
      expect.stringContaining("The analysis ignores the overflow policy of queue"),
    );
  });
});
