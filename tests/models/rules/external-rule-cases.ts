import { client, type DesignText, serves } from "../design-reports.ts";
import type { RuleCase } from "./test-rules.ts";

const neverFails = { mtbfHours: 1e9, mttrMinutes: 0 };

export function externalRuleCases(kind: string): Readonly<Record<string, RuleCase>> {
  const callerDesign = (settings: object, call: object = {}, overrides: Partial<DesignText> = {}): DesignText => ({
    nodes: [client, ["api", "service", { ...serves(1, 10), ...neverFails }], ["outside", kind, settings]],
    edges: [
      ["client", "api"],
      ["api", "outside", call],
    ],
    ...overrides,
  });
  // 100 calls/s is 262.8 million calls in a 730-hour month. Machine prices are set to zero.
  const withBudget = (monthlyBudget: number): DesignText =>
    callerDesign(
      {},
      {},
      {
        requirements: { monthlyBudget },
        prices: { own: { "external-call": 10, "machine-cpu": 0, "machine-memory": 0 } },
      },
    );
  return {
    "external.down": {
      fires: callerDesign({ mtbfHours: 99, mttrMinutes: 60 }),
      evidence: { availability: 0.99, journeysLost: 1 },
      silent: callerDesign({ mtbfHours: 99, mttrMinutes: 60 }, { circuitBreaker: true }),
    },
    "external.rate-limited": {
      // A token bucket with a large burst accepts requests at its refill rate.
      fires: callerDesign({ rateLimitPerSecond: 80, burst: 1000 }),
      evidence: { callsPerSecond: 100, quotaPerSecond: 80, refusedPerSecond: 20, shareRefused: 0.2 },
      silent: callerDesign({ rateLimitPerSecond: 120, burst: 1000 }),
    },
    "external.slow": {
      // With no timeout, 100 calls/s pile up for a minute, so 6,000 are waiting.
      fires: callerDesign({}),
      evidence: { callsPerSecond: 100, callsWaiting: 6000, longestWaitMs: null },
      silent: callerDesign({}, { timeoutMs: 2000 }),
    },
    "external.breaking-change": {
      fires: callerDesign({ interfaceVersion: "current" }),
      evidence: { callsPerSecond: 100 },
      silent: callerDesign({ interfaceVersion: "pinned" }),
    },
    "external.cost-overrun": {
      fires: withBudget(2627),
      evidence: { monthlyCostOfCalls: 2628, monthlyBudget: 2627 },
      silent: withBudget(2629),
    },
    "external.data-quality": {
      fires: callerDesign({ answerChecks: "trusted" }),
      evidence: { answersPerSecond: 100, answersInHour: 360_000 },
      silent: callerDesign({ answerChecks: "checked" }),
    },
  };
}

/** Each call blocks a thread for two 1 s attempts, so 6 calls/s need 12 of the 10 threads and 4 calls/s need 8. */
export function hangingCallRuleCase(kind: string): RuleCase {
  const callerDesign = (ratePerSecond: number): DesignText => ({
    nodes: [
      client,
      ["api", "service", { ...serves(1, 10), ...neverFails, holdsWorkerWhileWaiting: true }],
      ["outside", kind, { variability: 0 }],
    ],
    edges: [
      ["client", "api"],
      ["api", "outside", { timeoutMs: 1000, retries: 1 }],
    ],
    ratePerSecond,
  });
  return { fires: callerDesign(6), evidence: { longestWaitMs: 2000, callsWaiting: 12 }, silent: callerDesign(4) };
}
