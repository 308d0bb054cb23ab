import { hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import type { CallFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { formatNameList, numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import type { StructuralFinding, StructuralRule } from "../evaluation/structural-rule.ts";
import { coordinatorKinds, dependentTraffic, isRequiredCall } from "./dependent-traffic.ts";

export const sharedCoordinatorRule: StructuralRule = {
  id: "structure.shared-coordinator",
  title: "Most traffic depends on one coordinator",
  waitsForReview: true,
  firesWhen:
    "More than half of all requests need one self-hosted registry, configuration store, lock service, consensus store, or orchestrator.",
  source: "Burrows 2006, The Chubby Lock Service for Loosely-Coupled Distributed Systems (OSDI).",
  check: ({ design }) =>
    design.nodes.flatMap((node): readonly StructuralFinding[] => {
      const { id, name, kind, metrics, settings } = node;
      // A managed service's SLA covers whole outages, and clients of a registry without a quorum use stale entries.
      if (
        !(coordinatorKinds.has(kind) || kind === "orchestrator") ||
        metrics.availabilityFrom === "service-level" ||
        settings["agreement"] === "any"
      )
        return [];
      const calls = node.callers.filter(isHardDependency);
      const dependents = new Set(calls.map(({ from }) => from));
      const { journeys, perSecond, share } = dependentTraffic(design, dependents);
      if (share <= 0.5) return [];
      const names = formatNameList([...dependents].map((dependent) => dependent.name));
      const members = numericSetting(node, "members") ?? 1;
      const delay = calls.every(({ calls }) => typeof calls === "number" && calls < 1)
        ? " as cached values expire"
        : "";
      const isCacheable = kind !== "lock-service" && !calls.some(isWrite);
      return [
        {
          nodes: [id],
          edges: calls.map((call) => call.id),
          at: [id],
          budgetImpact: { journeys, lost: 1, minutesPerYear: hangMinutesPerYear },
          title: `An outage of ${name} stops ${names}`,
          evidence: { dependentComponents: dependents.size, trafficShare: share, affectedPerSecond: perSecond },
          impact: `Most requests depend on ${name}, and fail without it${delay}.${members > 1 ? ` Its ${members} members protect against a crash, but an overload or a bad change affects them all.` : ""}`,
          detection: `Leader elections or rising latency in ${name}, and errors in several services at once.`,
          response: `Shed load from ${name} until it has a stable leader, and then readmit clients gradually.`,
          prevention: isCacheable
            ? "Have callers use the last known values during an outage, and mark those connections as optional. Or run a separate cluster for each group of services."
            : "Run a separate cluster for each group of services, or take it off the request path.",
          ...(isCacheable && {
            fix: {
              title: `Use cached values if ${name} is down`,
              edit: { edgeSettings: Object.fromEntries(calls.map((call) => [call.id, { optional: true }])) },
            },
          }),
        },
      ];
    }),
};

function isHardDependency(call: CallFacts): boolean {
  const { from, callsPerSecond } = call;
  if (!isRequiredCall(call) || callsPerSecond === 0 || from.role === "source" || from.kind === "monitoring")
    return false;
  return !from.callees.some(({ condition, to }) => condition === "fallback" && coordinatorKinds.has(to.kind));
}

function isWrite(call: CallFacts): boolean {
  const { condition, operation } = call.followsRoutes ? call : userSettings(call.definition);
  return condition === "write" || operation === "write";
}
