import { client, type DesignText } from "../design-reports.ts";
import type { RuleCase } from "./test-rules.ts";

const withFiles = (instances: number): DesignText => ({
  nodes: [client, ["api", "service", { instances, localFileRatio: 0.5 }]],
  edges: [["client", "api"]],
});

const limited = (requests: number): DesignText => ({
  nodes: [client, ["gateway", "api-gateway", { limiterPolicy: "sliding-log" }]],
  edges: [["client", "gateway"]],
  journeys: [{ id: "j", source: "client", ratePerSecond: 100, quota: { requests, windowMs: 1000, users: 100 } }],
});

export const rejectionRuleCases: Readonly<Record<string, RuleCase>> = {
  "structure.local-files": {
    fires: withFiles(2),
    evidence: { shareOfReads: 0.25, notFoundPerSecond: 25 },
    silent: withFiles(1),
  },
  // At a load of one busy slot, 1 in 65 requests is rejected with four slots, and 1 in 326 with five (Erlang B).
  "structure.over-quota": { fires: limited(4), evidence: { refusedShare: 1 / 65 }, silent: limited(5) },
};
