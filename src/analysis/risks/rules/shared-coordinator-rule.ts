import { coordinatorKinds } from "#library/families.ts";
import { hasTrait } from "#src/analysis/inference/traits/traits.ts";
import { fails, hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import { isManaged } from "#src/core/component-api/rules/node-queries.ts";
import type { CallFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { edgeFix, listNames, numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { nodeRule } from "../evaluation/structural-rule.ts";
import { dependentTraffic, isRequiredCall } from "./dependent-traffic.ts";

/**
 * More than half of all requests need one self-hosted registry, configuration store, lock service, consensus store, or
 * orchestrator.
 */
export const sharedCoordinatorRule = nodeRule({
  id: "structure.shared-coordinator",
  category: "failure",
  harm: "rare-outage",
  source: "Burrows 2006, The Chubby Lock Service for Loosely-Coupled Distributed Systems (OSDI).",
  check(node, { design }) {
    const { id, name, kind, settings } = node;
    // A managed service's SLA covers whole outages, and clients of a registry without a quorum use stale entries.
    if (!(coordinatorKinds.has(kind) || kind === "orchestrator") || isManaged(node) || settings["agreement"] === "any")
      return null;
    const calls = node.callers.filter(isHardDependency);
    const dependents = new Set(calls.map(({ from }) => from));
    const { journeys, perSecond, share } = dependentTraffic(design, dependents);
    if (share <= 0.5) return null;
    const names = listNames([...dependents]);
    const members = numericSetting(node, "members") ?? 1;
    const delay = calls.every(({ calls }) => typeof calls === "number" && calls < 1) ? " as cached values expire" : "";
    const isCacheable = kind !== "lock-service" && !calls.some(isWrite);
    return {
      edges: calls,
      at: [id],
      budgetImpact: fails(hangMinutesPerYear, journeys),
      title: `An outage of ${name} stops ${names}`,
      evidence: { dependentComponents: dependents.size, trafficShare: share, affectedPerSecond: perSecond },
      impact: `Most requests depend on ${name}, and fail without it${delay}.${members > 1 ? ` Its ${members} members protect against a crash, but an overload or a bad change affects them all.` : ""}`,
      detection: `Leader elections or rising latency in ${name}, and errors in several services at once.`,
      response: `Shed load from ${name} until it has a stable leader, and then readmit clients gradually.`,
      prevention: isCacheable
        ? "Have callers use the last known values during an outage, and mark those connections as optional. Or run a separate cluster for each group of services."
        : "Run a separate cluster for each group of services, or take it off the request path.",
      ...(isCacheable && {
        fix: edgeFix(`Use cached values if ${name} is down`, calls, { optional: true }),
      }),
    };
  },
});

function isHardDependency(call: CallFacts): boolean {
  const { from, callsPerSecond } = call;
  if (!isRequiredCall(call) || callsPerSecond === 0 || from.role === "source" || from.kind === "monitoring")
    return false;
  return !from.callees.some(({ condition, to }) => condition === "fallback" && coordinatorKinds.has(to.kind));
}

/** Whether the call changes the coordinator's state, so that no cached value can stand in for it. */
function isWrite({ id, from, definition, followsRoutes }: CallFacts): boolean {
  const routed = from.visits.flatMap(({ journey }) => from.calleesFor(journey.id)).filter((call) => call.id === id);
  return (
    hasTrait(definition, "changesState") ||
    (followsRoutes ? routed : [userSettings(definition)]).some(
      ({ condition, operation }) => condition === "write" || operation === "write",
    )
  );
}
