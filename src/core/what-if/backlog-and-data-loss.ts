import { sharesStorage } from "#src/core/compile/resolve/replica-topology.ts";
import type { ResolvedEdge, ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import { consumerRates, flushedFraction, flushesOf } from "#src/core/compile/results/backlog-report.ts";
import type { ScenarioState } from "#src/core/compile/scenario.ts";
import { retryWindowMs } from "#src/core/engine/flow/redelivery.ts";
import { backlogAfterOutage, drainMs } from "#src/core/engine/messaging/backlog.ts";
import type { ReplicaReport } from "#src/core/results/data-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import type { Baseline } from "./baseline.ts";
import type { Outage } from "./outage.ts";
import type { BacklogConsequence, DataLoss, RecoveryDelay } from "./outage-impact-types.ts";
import type { SettledCascade } from "./settle-cascade.ts";

/** Message rates below this value are treated as rounding errors. */
const minMessageRate = 1e-6;

/**
 * Computes each consumer's backlog during an outage. It grows at the baseline message rate times the fraction of
 * messages that now fail or stall.
 */
export function computeBacklogs(
  baseline: Baseline,
  during: SettledCascade,
  repairMs: number | null,
): readonly BacklogConsequence[] {
  const { compiled } = during;
  const fromBrokers = compiled.resolved.edges.filter(isDelivery);
  const consumers = new Set(fromBrokers.map(({ target }) => target));
  return compiled.resolved.nodes.flatMap((consumer): readonly BacklogConsequence[] => {
    if (!consumers.has(consumer)) return [];
    const feeding = fromBrokers.filter(({ target }) => target === consumer);
    const now = baseline.nodes.get(consumer.node.id);
    if (now === undefined || now.arrivalsPerSecond === 0) return [];
    const { visits, done } = deliveriesOver(during, feeding);
    const fromFailedCopies = sumBy(
      feeding
        .flatMap(({ source, copyGroup }) =>
          (compiled.resolved.outgoing[source.index] ?? []).filter((edge) => edge.copyGroup === copyGroup),
        )
        .filter(({ isAvoided, target }) => isAvoided === true && target !== consumer),
      ({ target }) => baseline.nodes.get(target.node.id)?.arrivalsPerSecond ?? 0,
    );
    const arriving = Math.min(visits, now.arrivalsPerSecond + fromFailedCopies);
    const growthPerSecond = visits > 0 ? arriving * (1 - done / visits) - (now.backlog?.growthPerSecond ?? 0) : 0;
    if (growthPerSecond <= Math.max(minMessageRate, 0.001 * now.arrivalsPerSecond)) return [];
    const index = baseline.analysis.compiled.resolved.nodeById.get(consumer.node.id)?.index ?? -1;
    const rates = consumerRates(baseline.analysis, baseline.solution, index);
    if (rates === null) return [];
    const policy = compiled.model.calls.find(({ edge }) => edge === feeding[0]?.index)?.delivery;
    const windowMs = policy ? retryWindowMs(policy) : Number.POSITIVE_INFINITY;
    const accumulated =
      repairMs === null
        ? null
        : backlogAfterOutage({ ...rates, arrivalsPerSecond: growthPerSecond }, Math.min(repairMs, windowMs));
    const retained = maxRetainedMessages(
      feeding.map(({ source }) => source),
      growthPerSecond,
    );
    const messages = accumulated === null ? null : Math.min(accumulated, retained);
    const senders = feeding
      .flatMap(({ source }) => source.kind.messageLog(source.rawSettings) ?? [])
      .find(({ maxMessages }) => maxMessages === retained)?.whenFull;
    return [
      {
        node: consumer.node.id,
        growthPerSecond,
        messages,
        drainMs: messages === null ? null : drainMs(rates, messages),
        lostMessages: accumulated === null ? 0 : Math.max(0, accumulated - retained),
        ...(windowMs < (repairMs ?? Number.MAX_VALUE) && { runsOutOfAttempts: true }),
        ...(senders !== undefined && senders !== "drop" && { senders }),
      },
    ];
  });
}

function isDelivery({ source, condition }: ResolvedEdge): boolean {
  return source.kind.role === "broker" && condition !== "fallback";
}

/** Returns the messages per second that a consumer gets over these edges, and those that it completes. */
function deliveriesOver(
  { compiled, solution }: SettledCascade,
  feeding: readonly ResolvedEdge[],
): { readonly visits: number; readonly done: number } {
  let visits = 0;
  let done = 0;
  for (const call of feeding.flatMap((edge) => compiled.callsOfEdge[edge.index] ?? [])) {
    const outcome = solution.routines[compiled.model.calls[call]?.routine ?? -1];
    const rate = solution.calls[call]?.attemptsPerSecond ?? 0;
    visits += rate;
    const flushed = flushedFraction(flushesOf(compiled, call), (flush) => {
      const { visitsPerSecond = 0, successRatio = 0 } = solution.routines[flush.routine] ?? {};
      return (solution.calls[flush.call]?.failedPerSecond ?? 0) / (visitsPerSecond * successRatio);
    });
    done += rate * (outcome?.successRatio ?? 0) * flushed;
  }
  return { visits, done };
}

/**
 * Returns the drain time of each consumer that's downstream of a backlog. It gets the messages that it missed during
 * the outage only after the repair, and can be slower than the consumer that releases them.
 */
export function computeDownstreamDrains(
  baseline: Baseline,
  during: SettledCascade,
  backlogs: readonly BacklogConsequence[],
  forMs: number,
): readonly RecoveryDelay[] {
  const { nodeById, incoming, outgoing } = during.compiled.resolved;
  const missedBy = ({ node, index }: ResolvedNode, key: "visits" | "done"): number => {
    const feeding = (incoming[index] ?? []).filter(isDelivery);
    const usual = feeding.length === 0 ? 0 : (baseline.nodes.get(node.id)?.arrivalsPerSecond ?? 0);
    return (Math.max(0, usual - deliveriesOver(during, feeding)[key]) * forMs) / 1000;
  };
  return backlogs.flatMap(({ node, messages, drainMs: ownMs }) => {
    const first = nodeById.get(node);
    if (first === undefined || !messages || ownMs === null) return [];
    // The other messages were never sent, because their requests failed.
    const kept = Math.min(1, messages / missedBy(first, "done"));
    const reached = new Set([first]);
    for (const { index } of reached) for (const { target } of outgoing[index] ?? []) reached.add(target);
    return [...reached].slice(1).flatMap((consumer): RecoveryDelay | [] => {
      const [{ id }, late] = [consumer.node, kept * missedBy(consumer, "visits")];
      const index = baseline.analysis.compiled.resolved.nodeById.get(id)?.index ?? -1;
      const rates = late < 1 ? null : consumerRates(baseline.analysis, baseline.solution, index);
      const lastsMs = rates && drainMs(rates, late + (backlogs.find((own) => own.node === id)?.messages ?? 0));
      return lastsMs === null ? [] : { node: id, by: "messages", lastsMs };
    });
  });
}

/** Returns the most unconsumed messages that the brokers can retain, given their size and retention limits. */
function maxRetainedMessages(brokers: readonly ResolvedNode[], growthPerSecond: number): number {
  const limits = brokers.flatMap(({ kind, rawSettings }) => {
    const log = kind.messageLog(rawSettings);
    return [
      log?.maxMessages ?? Number.POSITIVE_INFINITY,
      ((log?.retentionMs ?? Number.POSITIVE_INFINITY) / 1000) * growthPerSecond,
    ];
  });
  return Math.min(...limits);
}

/**
 * Computes the acknowledged writes that an outage destroys: an async replica's lag (at p99) and a write-behind cache's
 * unflushed writes. Failing over to a standby loses no writes.
 */
export function computeDataLoss(
  baseline: Baseline,
  { down, zoneLosses }: ScenarioState,
  outage: Outage,
): readonly DataLoss[] {
  const { resolved, state } = baseline.analysis.compiled;
  const rpoMs = resolved.design.requirements.recoveryPointObjectiveMs;
  const withRpoCheck = (found: Omit<DataLoss, "meetsRecoveryPoint">): DataLoss => ({
    ...found,
    meetsRecoveryPoint: rpoMs === undefined ? null : found.windowMs !== null && found.windowMs <= rpoMs,
  });
  const isNewlyDown = (node: string): boolean => down.has(node) && !state.down.has(node);
  const { units = 1, partitions = 1 } = baseline.nodes.get(outage.target) ?? {};
  const isOneInstance = outage.scope === "instance";
  const lostFraction = (node: string): number => {
    const loss = state.zoneLosses?.has(node) === true ? undefined : zoneLosses?.get(node);
    return isNewlyDown(node) ? 1 : loss === undefined ? 0 : loss.failed / loss.instances;
  };
  const hasSpareInOtherZone = (node: string): boolean => {
    const placement = resolved.placements?.get(resolved.nodeById.get(node)?.index ?? -1);
    return (
      zoneLosses?.has(node) === true && placement !== undefined && Math.min(placement.units, placement.zones.length) > 1
    );
  };
  const failsOver = (primary: string): boolean =>
    isOneInstance
      ? primary === outage.target && units === 1
      : lostFraction(primary) > 0 && !hasSpareInOtherZone(primary);
  const survivors = baseline.report.data.replicas.filter(({ primary, node }) => failsOver(primary) && !down.has(node));
  const replicas = leastLaggingReplicas(survivors).filter(
    ({ primary }) =>
      !survivors.some((other) => other.primary === primary && sharesStorage(resolved.design, primary, other.node)),
  );
  return [
    ...replicas.map(({ primary, lagMs, appliesPerSecond }) =>
      withRpoCheck({
        node: primary,
        through: "asynchronous-copy",
        windowMs: lagMs.p99,
        writes:
          lagMs.p99 === null
            ? null
            : (appliesPerSecond * lagMs.p99) / 1000 / (isOneInstance ? partitions : 1 / lostFraction(primary)),
      }),
    ),
    ...baseline.report.nodes.flatMap(({ id, cache, instances }): readonly DataLoss[] => {
      const isFailedInstance = outage.scope === "instance" && outage.target === id;
      const fraction = isFailedInstance ? 1 / Math.max(1, instances ?? 1) : lostFraction(id);
      const writes = (cache?.unstoredWrites ?? 0) * fraction;
      return writes === 0
        ? []
        : [withRpoCheck({ node: id, through: "write-behind", windowMs: cache?.storeLagMs ?? null, writes })];
    }),
  ];
}

/** Selects the replica with the least lag for each primary. Omits synchronous replicas, which lose no writes. */
function leastLaggingReplicas(replicas: readonly ReplicaReport[]): readonly ReplicaReport[] {
  const lagOf = ({ lagMs }: ReplicaReport): number => lagMs.p99 ?? Number.POSITIVE_INFINITY;
  const newest = new Map<string, ReplicaReport>();
  for (const replica of replicas) {
    const best = newest.get(replica.primary);
    if (best === undefined || lagOf(replica) < lagOf(best)) newest.set(replica.primary, replica);
  }
  return [...newest.values()].filter(({ appliesPerSecond, mode }) => appliesPerSecond > 0 && mode === "asynchronous");
}
