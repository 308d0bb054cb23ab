import { fails, hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import type { Finding } from "#src/core/component-api/rules/failure-rule.ts";
import { callRateOf, downstreamNodes, groupOf, writersOf } from "#src/core/component-api/rules/node-queries.ts";
import type { CallFacts, DesignFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { actionTitle } from "#src/core/component-api/rules/rule-helpers.ts";
import { autoSizeRule } from "#src/core/design/guesses.ts";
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
  category: "consistency",
  harm: "degradation",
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
      const effect =
        "Replication is async, so a read just after a write can return the old value. A write burst can raise the lag to seconds.";
      return {
        nodes: [call.to],
        title: `Users may not see their own writes to ${node.name}`,
        evidence: { readsPerSecond, lagMsP99: call.replica?.lagMs.p99 ?? null },
        impact: `${formatRateOf(readsPerSecond, "reads")} go to ${call.to.name}${crossesRegions(call) ? ` in ${regionOf(call.to)}` : ""}. ${effect}`,
        forSet: ({ name, count }) => ({
          title: `Users may not see their own writes to ${name}`,
          evidence: { readsPerSecond: count * readsPerSecond },
          impact: `${formatRateOf(count * readsPerSecond, "reads")} go to their replicas. ${effect}`,
        }),
        detection: "Replication lag above one second.",
        response: "Route these reads to the primary until the replicas catch up.",
        prevention:
          "After a user's write, read from the primary for a short time. If stale reads are fine, set the journey's consistency to eventual.",
      };
    }
    return null;
  },
});

/**
 * Reports the writes that a failover to an async replica or standby loses. A standby whose mode isn't set is as likely
 * to be synchronous, so it counts only against an RPO.
 */
function crashLossOf(node: NodeFacts, { requirements }: DesignFacts): Finding | null {
  const { name, store, settings, writesPerSecond } = node;
  if (store?.allLost == null || writesPerSecond === 0 || node.primary !== node) return null;
  const { remedy, lossMs, meetsLoss } = store.oneLost;
  if (remedy === "others-answer" || lossMs === 0 || meetsLoss === true) return null;
  if (remedy === "restart") return lossMs === null ? null : unflushedLossOf(node, lossMs, meetsLoss === false);
  const standbys = Number(settings["standbys"]);
  const hasLocalReplica = asyncReplicasOf(node).some((call) => !crossesRegions(call));
  // A guessed machine writes out the default mode, which says nothing about the standby.
  const isModeSet = node.isSet("replication") && node.definition.guessed?.["replication"] !== autoSizeRule;
  const isShown = standbys > 0 ? isModeSet : hasLocalReplica;
  if (!isShown && meetsLoss !== false) return null;
  const span = lossMs === null ? "all unreplicated writes" : `the last ${formatDurationMs(lossMs)} of writes`;
  const rpoMs = requirements.recoveryPointObjectiveMs ?? null;
  const rpo = rpoMs === null ? "" : ` The RPO is ${rpoMs === 0 ? "zero" : formatDurationMs(rpoMs)}.`;
  const change = { standbys: Math.max(1, standbys), replication: "synchronous-standby" };
  const action = standbys > 0 ? "Replicate synchronously to the standby of" : "Add a synchronous standby to";
  return {
    ...(meetsLoss === false && { harm: "missed-objective" }),
    ...(!isShown && standbys > 0 && { assumption: "whether its standby is synchronous" }),
    title: `A failover of ${name} loses confirmed writes`,
    evidence: { writesPerSecond, lossMs, recoveryPointObjectiveMs: rpoMs },
    impact: `Writes are confirmed before a replica has them. If the primary fails, it loses ${span}, and more if replication lags.${rpo}`,
    detection: "Replication lag.",
    response: "Keep the old primary's log, and reconcile the writes that the new one lacks.",
    prevention: "Fail over to a synchronous standby, or set an RPO that allows this loss.",
    ...(standbys >= 0 && { fix: { ...actionTitle(action, name), edit: { nodeSettings: { [node.id]: change } } } }),
    forSet: (members) => ({ title: `Failovers of ${members.name} lose confirmed writes` }),
  };
}

/** An in-memory store confirms a write before it's on disk. */
function unflushedLossOf({ name, writesPerSecond }: NodeFacts, lossMs: number, missesRpo: boolean): Finding {
  return {
    category: "failure",
    ...(missesRpo && { harm: "missed-objective" }),
    title: `A crash of ${name} loses confirmed writes`,
    evidence: { writesPerSecond, lossMs },
    impact: `Writes are confirmed before they're on disk, so a crash loses the last ${formatDurationMs(lossMs)} of them.`,
    detection: "A restart, and the time since the last save.",
    prevention: "Flush each write before confirming it, or set an RPO that allows this loss.",
  };
}

/** A failover loses writes that replicate asynchronously, within a region or to another one. */
export const failoverLoss = hazardRule({
  id: "structure.failover-data-loss",
  category: "recovery",
  harm: "data-loss",
  source,
  check(node, { design }) {
    const crashLoss = crashLossOf(node, design);
    if (crashLoss !== null) return crashLoss;
    const call = asyncReplicasOf(node).find(crossesRegions);
    if (call === undefined || design.requirements.recoveryPointObjectiveMs !== undefined) return null;
    const received = node.callers.filter(({ from, mode }) => from === call.to && mode === "replication");
    const writesPerSecond = node.writesPerSecond - callRateOf(received);
    if (writesPerSecond < 1e-9) return null;
    return {
      nodes: [call.to],
      harm: "rare-outage",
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
  category: "coupling",
  harm: "degradation",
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
  category: "consistency",
  harm: "degradation",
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
