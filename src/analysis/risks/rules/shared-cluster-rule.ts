import { hasTrait } from "#src/analysis/inference/traits/traits.ts";
import { subjectOf } from "#src/analysis/sets/name-members.ts";
import { fails, hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import type { Finding } from "#src/core/component-api/rules/failure-rule.ts";
import { isManaged, requestRateOf } from "#src/core/component-api/rules/node-queries.ts";
import type { CallFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { edgeFix, formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import type { StructuralFinding, StructuralRule, StructureContext } from "../evaluation/structural-rule.ts";
import { dependentsOf, hitsPerSecondOf, type SharedCluster, widestClusters } from "./widest-clusters.ts";

/**
 * More than half of all requests need one broker, cache, database, or coordinator. Redundancy covers a crash, but most
 * long outages take down a whole cluster. A managed one is reported by the outage risk that it already has.
 */
export const sharedClusterRule: StructuralRule = {
  id: "structure.shared-coordinator",
  category: "failure",
  harm: "rare-outage",
  source: "Gunawi et al. 2016, Why Does the Cloud Stop Computing? Lessons from Hundreds of Service Outages (SoCC).",
  check: (context) =>
    widestClusters(context)
      .filter(({ node }) => node.outageErrorRates.size === 0)
      .map((cluster) => describeCluster(context, cluster)),
};

/**
 * Ranks the risk (an estimate). Any hang stops a coordinator's clients or empties a cache, but a database or a broker
 * fails over in about half of them.
 */
const outageMinutesPerYear: Readonly<Record<SharedCluster["type"], number>> = {
  coordinator: hangMinutesPerYear,
  cache: hangMinutesPerYear,
  store: hangMinutesPerYear / 2,
  broker: hangMinutesPerYear / 2,
};

type ClusterText = Pick<Finding, "title" | "impact" | "detection" | "response" | "prevention" | "fix">;

function describeCluster(context: StructureContext, cluster: SharedCluster): StructuralFinding {
  const { design, resolved, catalog } = context;
  const { node, members, calls, journeys, share } = cluster;
  const { name } = subjectOf(resolved.design, catalog, idsOf(members));
  const isRedundant = !isManaged(node) && (members.length > 1 || node.metrics.units > 1);
  const cause = isRedundant ? "Redundancy covers a crash, but not an overload or a bad change. " : "";
  const text = describeLoss(context, cluster, name);
  return {
    ...text,
    impact: cause + text.impact,
    nodes: [node],
    edges: calls,
    at: [node],
    trigger: { type: "down", ...(members.length > 1 && { targets: idsOf(members) }) },
    budgetImpact: fails(outageMinutesPerYear[cluster.type], journeys),
    evidence: {
      dependentComponents: dependentsOf(cluster).length,
      trafficShare: share,
      affectedPerSecond: requestRateOf(design, journeys),
    },
  };
}

function describeLoss({ resolved, catalog }: StructureContext, cluster: SharedCluster, name: string): ClusterText {
  const { type, node, origins, cachesInFront } = cluster;
  const dependents = subjectOf(resolved.design, catalog, idsOf(dependentsOf(cluster))).name;
  const subject = `Losing all of ${name}`;
  const common = { title: `${subject} stops ${dependents}`, detection: `Errors in every caller of ${name} at once.` };
  if (type === "coordinator") return { ...common, ...coordinatorAdvice(cluster, name) };
  if (type === "broker") {
    const consumers = unique(node.callees.filter(({ mode }) => mode !== "replication").map(({ to }) => to.name));
    const stalled = consumers.length === 0 ? "" : `, and no work reaches ${formatNameList(consumers)}`;
    return {
      ...common,
      title: `${subject} blocks messages from ${dependents}`,
      impact: `Most requests send a message through ${name}. Without it, producers fail or drop their messages${stalled}.`,
      response: "Throttle producers until it's healthy, and then replay what they buffered.",
      prevention: "Have producers buffer messages on disk or in an outbox. Give critical traffic its own cluster.",
    };
  }
  if (origins.length > 0) {
    const behind = subjectOf(resolved.design, catalog, unique(idsOf(origins).map(ownerId))).name;
    return {
      title: `${subject} sends its reads to ${behind}`,
      impact: `While the cache is down or cold, its ${formatRateOf(hitsPerSecondOf(node), "hits")} go to ${behind}, a load that normal traffic never tests.`,
      detection: `The hit ratio of ${name} drops.`,
      response: "Throttle cache misses until the cache is warm.",
      prevention: `Limit the misses that reach ${behind}, and coalesce them. Restart the cache one node at a time.`,
    };
  }
  const store = {
    ...common,
    impact: `Most requests need ${name}, and have no other way to their data.`,
    response: "Shed low-priority queries, and roll back the last change.",
    prevention:
      "Serve cached or read-only results without it, and move low-priority work to another cluster. Rehearse a failover and a restore.",
  };
  if (cachesInFront.length === 0) return store;
  const caches = formatNameList(cachesInFront.map(({ cacheSet }) => cacheSet.name));
  return {
    ...store,
    title: `${subject} fails ${node.writesPerSecond > 0 ? "writes and " : ""}cache misses`,
    impact: `Only hits in ${caches} still succeed, and only until their entries expire.`,
  };
}

function coordinatorAdvice({ node, calls }: SharedCluster, name: string): Omit<ClusterText, "title" | "detection"> {
  const isOccasional = calls.every(({ calls: count }) => typeof count === "number" && count < 1);
  const common = {
    impact: `Most requests depend on ${name}, and fail without it${isOccasional ? " as cached values expire" : ""}.`,
    response: `Shed load from ${name} until it has a stable leader, and then readmit clients gradually.`,
  };
  if (node.kind === "lock-service" || calls.some(isWrite))
    return {
      ...common,
      prevention: "Run a separate cluster for each group of services, or take it off the request path.",
    };
  return {
    ...common,
    prevention:
      "Have callers use the last known values during an outage, and mark those connections as optional. Or run a separate cluster for each group of services.",
    fix: edgeFix(`Use cached values if ${name} is down`, calls, { optional: true }),
  };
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
