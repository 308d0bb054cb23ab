import { fails, hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import { callRateOf, downstreamNodes, groupOf, writersOf } from "#src/core/component-api/rules/node-queries.ts";
import type { CallFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatDurationMs, formatNumber, formatRateOf } from "#src/core/util/format.ts";
import { clientCallsOf, skipProxies } from "../evaluation/proxied-calls.ts";
import { hazardRule } from "../evaluation/structural-rule.ts";
import { requestPathOf } from "../evaluation/user-impact.ts";
import { isRequiredCall } from "./dependent-traffic.ts";
import { isWriteCall } from "./ownership-rules.ts";

const source = "Kleppmann 2017, Designing Data-Intensive Applications, ch. 5: replication.";

const regionOf = (node: NodeFacts): string | undefined => groupOf(node, "region")?.name;

function crossesRegions({ from, to }: Pick<CallFacts, "from" | "to">): boolean {
  const [origin, destination] = [regionOf(from), regionOf(to)];
  return origin !== undefined && destination !== undefined && origin !== destination;
}

const asyncReplicasOf = ({ callees, writesPerSecond }: NodeFacts): readonly CallFacts[] =>
  callees.filter(({ replica }) => replica?.mode === "asynchronous" && writesPerSecond > 0);

/** A client writes to a primary and reads from its async replica, and the journey sets no consistency. */
export const readAfterWrite = hazardRule({
  id: "structure.read-after-write",
  source,
  check(node) {
    const isWriter = (client: string): boolean =>
      node.visits.some(({ journey, writesPerSecond }) => writesPerSecond > 0 && journey.definition.source === client);
    for (const call of asyncReplicasOf(node)) {
      // If both copies take writes, a client writes to the one that it reads.
      if (call.to.callees.some(({ to, mode }) => to === node && mode === "replication")) continue;
      const reads = call.to.visits.filter(
        ({ journey: { definition, staleSources } }) =>
          definition.consistency === undefined &&
          isWriter(definition.source) &&
          staleSources.some((stale) => stale.node === call.to.id && !stale.ownWritesVisible),
      );
      if (reads.length === 0) continue;
      const readsPerSecond = sumBy(reads, ({ perSecond, writesPerSecond }) => perSecond - writesPerSecond);
      return {
        nodes: [call.to],
        title: `Users may not see their own writes to ${node.name}`,
        evidence: { readsPerSecond, lagMsP99: call.replica?.lagMs.p99 ?? null },
        impact: `${formatRateOf(readsPerSecond, "reads")} go to ${call.to.name}${crossesRegions(call) ? ` in ${regionOf(call.to)}` : ""}. Replication is async, so a read just after a write can return the old value. A write burst can raise the lag to seconds.`,
        detection: "Replication lag above one second.",
        response: "Route these reads to the primary until the replicas catch up.",
        prevention:
          "After a user's write, read from the primary for a short time. If stale reads are fine, set the journey's consistency to eventual.",
      };
    }
    return null;
  },
});

/** A data store replicates asynchronously to another region, and the design sets no RPO. */
export const failoverLoss = hazardRule({
  id: "structure.failover-data-loss",
  source,
  check(node, { design }) {
    const call = asyncReplicasOf(node).find(crossesRegions);
    if (call === undefined || design.requirements.recoveryPointObjectiveMs !== undefined) return null;
    const received = node.callers.filter(({ from, mode }) => from === call.to && mode === "replication");
    const writesPerSecond = node.writesPerSecond - callRateOf(received);
    if (writesPerSecond < 1e-9) return null;
    return {
      nodes: [call.to],
      title: `A failover to ${regionOf(call.to)} loses recent writes to ${node.name}`,
      evidence: { writesPerSecond, lagMsP99: call.replica?.lagMs.p99 ?? null },
      impact: `Writes are acknowledged before they reach ${call.to.name}. If ${regionOf(node)} fails, each second of replication lag loses ${formatNumber(writesPerSecond)} writes.`,
      detection: `The replication lag of ${call.to.name}.`,
      response: "Fence the old primary, and recover its unreplicated writes when it returns.",
      prevention: "Set an RPO and alert on the lag, or replicate synchronously.",
    };
  },
});

/** A request waits for a write to a data store in another region. */
export const remoteWrites = hazardRule({
  id: "structure.cross-region-write",
  source,
  check(node, context) {
    const call = node.callees
      .filter(crossesRegions)
      .flatMap(skipProxies)
      .find(
        (each) =>
          each.to.role === "store" && isRequiredCall(each) && crossesRegions(each) && isWriteCall(context, each),
      );
    if (call === undefined || !requestPathOf(context.design).has(node)) return null;
    return {
      edges: [call],
      budgetImpact: fails(hangMinutesPerYear, writersOf(node)),
      title: `Writes in ${regionOf(node)} depend on ${call.to.name} in ${regionOf(call.to)}`,
      evidence: { callsPerSecond: call.callsPerSecond, networkMs: call.networkMs },
      impact: `Each query from ${node.name} adds a ${formatDurationMs(call.networkMs)} round trip. If the regions are partitioned, ${formatRateOf(call.callsPerSecond)} fail.`,
      detection: `Write latency and errors in ${regionOf(node)}.`,
      response: `Route writes to ${regionOf(call.to)}.`,
      prevention: "Forward the whole request to the primary's region, or give each record a home region.",
    };
  },
});

/** Another region writes the data behind a cache that has no TTL, and nothing from there reaches the cache. */
export const regionalCache = hazardRule({
  id: "structure.regional-cache",
  source: "Nishtala et al. 2013, Scaling Memcache at Facebook (citation not verified).",
  check(node) {
    if (node.kind !== "cache" || node.isSet("ttlMs") || regionOf(node) === undefined) return null;
    const writer = node.callers
      .flatMap(({ from }) => from.callees.filter(({ of }) => of === node.id))
      .flatMap(skipProxies)
      .flatMap(({ to }) => clientCallsOf(to.primary))
      .find(
        ({ from }) =>
          from.writesPerSecond > 0 && crossesRegions({ from, to: node }) && !downstreamNodes(from).has(node),
      );
    if (writer === undefined) return null;
    return {
      title: `Writes in ${regionOf(writer.from)} don't invalidate ${node.name}`,
      evidence: { writesPerSecond: writer.from.writesPerSecond },
      impact: `${writer.from.name} updates ${writer.to.name}, but has no path to ${node.name}. Users in ${regionOf(node)} get the old value until it expires or is evicted.`,
      detection: "Sampled cache entries differ from the database.",
      response: "Delete the affected keys.",
      prevention: "Invalidate each region's cache from the replication stream, or set a short TTL.",
    };
  },
});
