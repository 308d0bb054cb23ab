import { client, type DesignText, serves } from "../design-reports.ts";
import type { RuleCase } from "./test-rules.ts";

/** Failure rates of self-hosted machines, which override a managed service's SLA. */
const selfHosted = { mtbfHours: 4380, mttrMinutes: 5 };
const neverFails = { mtbfHours: 1e9, mttrMinutes: 0 };

function brokerDesign(kind: string, settings: object, worker: object, ratePerSecond = 100, sent = {}): DesignText {
  return {
    nodes: [client, ["log", kind, settings], ["group", "worker", { ...worker, ...neverFails }]],
    edges: [
      ["client", "log", sent],
      ["log", "group"],
    ],
    ratePerSecond,
  };
}

function sharedRuleCases(kind: string): Readonly<Record<string, RuleCase>> {
  return {
    // With 1 message/s of headroom, the 5,940 messages from a one-minute outage take 99 minutes to drain.
    "queue.consumer-lag": {
      fires: brokerDesign(kind, {}, serves(10), 99),
      evidence: { demandPerSecond: 99, capacityPerSecond: 100, backlogAfterMinute: 5940, drainMs: 5_940_000 },
      silent: brokerDesign(kind, {}, serves(10), 90),
    },
    "queue.duplicates": {
      fires: brokerDesign(kind, { repeatedMessages: "harmful", duplicateRatio: 0.01 }, serves(1)),
      evidence: { messagesPerSecond: 100, duplicateRatio: 0.01, duplicatesPerSecond: 1 },
      silent: brokerDesign(kind, { repeatedMessages: "harmless", duplicateRatio: 0.01 }, serves(1)),
    },
    "queue.message-loss": {
      fires: brokerDesign(kind, { deliveryGuarantee: "at-most-once", lostRatio: 0.02 }, serves(1)),
      evidence: { messagesPerSecond: 100, lostRatio: 0.02, lostPerSecond: 2 },
      silent: brokerDesign(kind, { lostRatio: 0.02 }, serves(1)),
    },
    "queue.message-size": {
      fires: brokerDesign(kind, { maxMessageBytes: 1_048_576 }, serves(1), 100, { payloadBytes: 2_000_000 }),
      evidence: { messageBytes: 2_000_000, maxMessageBytes: 1_048_576, refusedPerSecond: 100 },
      silent: brokerDesign(kind, { maxMessageBytes: 1_048_576 }, serves(1), 100, { payloadBytes: 1_000_000 }),
    },
    "queue.broker-down": {
      fires: brokerDesign(kind, { instances: 1, ...selfHosted }, serves(1)),
      evidence: { machines: 1, messageCopies: 1, shareOfPartitionsLost: 1, arrivalsPerSecond: 100 },
      silent: brokerDesign(kind, { instances: 3, ...selfHosted }, serves(1)),
    },
  };
}

export function messageRuleCases(kind: string): Readonly<Record<string, RuleCase>> {
  return {
    ...sharedRuleCases(kind),
    "queue.poison": {
      fires: brokerDesign(kind, {}, serves(10, 4)),
      evidence: { workers: 4, capacityLost: 0.25 },
      silent: brokerDesign(kind, { maxReceives: 5 }, serves(10, 4)),
    },
    // On average, one of the four workers is busy, so 50 message pairs per second can be reordered.
    "queue.out-of-order": {
      fires: brokerDesign(kind, { messageOrder: "needed" }, serves(10, 4)),
      evidence: { workers: 4, messagesPerSecond: 100, pairsAtRiskPerSecond: 50 },
      silent: brokerDesign(kind, { messageOrder: "needed" }, serves(5)),
    },
  };
}

export function streamRuleCases(): Readonly<Record<string, RuleCase>> {
  return {
    ...sharedRuleCases("stream"),
    "stream.poison": {
      fires: brokerDesign("stream", { partitions: 4 }, serves(1)),
      evidence: { partitions: 4, shareHeldUp: 0.25 },
      silent: brokerDesign("stream", { partitions: 4, deliveryGuarantee: "at-most-once" }, serves(1)),
    },
    // A 3 s pause delays 300 messages at 100/s.
    "queue.rebalance-storm": {
      fires: brokerDesign("stream", { rebalancePauseMs: 3000 }, serves(5, 1, { maxInstances: 4 })),
      evidence: { pauseMs: 3000, messagesHeldBack: 300, arrivalsPerSecond: 100 },
      silent: brokerDesign("stream", { rebalancePauseMs: 3000 }, serves(5)),
    },
  };
}
