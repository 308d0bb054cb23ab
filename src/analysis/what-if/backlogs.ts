import { outgoingEdges, type ResolvedEdge, type ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { consumerRates, flushedFraction, flushesOf } from "#src/analysis/compile/results/backlog-report.ts";
import { stationResultOf } from "#src/analysis/compile/results/solved-design.ts";
import { retryWindowMs } from "#src/core/engine/flow/redelivery.ts";
import { type ConsumerRates, drainMs } from "#src/core/engine/messaging/backlog.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import { required } from "#src/core/util/required.ts";
import type { Baseline } from "./baseline.ts";
import type { BacklogConsequence, RecoveryDelay } from "./outage-impact-types.ts";
import { brokerLimitsOf, isDelivery } from "./queue-limits.ts";
import type { SettledCascade } from "./settle-cascade.ts";

/** Message rates below this value are treated as rounding errors. */
const minMessageRate = 1e-6;

/** A consumer during an outage. Rates are in messages per second. */
interface Consumer {
  readonly node: ResolvedNode;
  readonly id: string;
  readonly deliveries: readonly ResolvedEdge[];
  readonly usual: number;
  readonly delivered: number;
  readonly completed: number;
  /** Its arrival rate and capacity after the outage. */
  rates(): ConsumerRates | null;
}

function consumersOf(baseline: Baseline, { compiled, solution }: SettledCascade): readonly Consumer[] {
  return compiled.resolved.nodes.flatMap((node): Consumer | [] => {
    const { id } = node.node;
    const deliveries = compiled.resolved.incoming[node.index]?.filter(isDelivery) ?? [];
    const usual = baseline.nodes.get(id)?.demandPerSecond;
    if (deliveries.length === 0 || !usual) return [];
    let [delivered, completed] = [0, 0];
    for (const call of deliveries.flatMap(({ index }) => compiled.callsOfEdge[index] ?? [])) {
      const rate = solution.calls[call]?.attemptsPerSecond ?? 0;
      const flushed = flushedFraction(flushesOf(compiled, call), (flush) => {
        const { visitsPerSecond = 0, successRatio = 0 } = solution.routines[flush.routine] ?? {};
        return (solution.calls[flush.call]?.failedPerSecond ?? 0) / (visitsPerSecond * successRatio);
      });
      delivered += rate;
      completed += rate * (solution.routines[compiled.model.calls[call]?.routine ?? -1]?.successRatio ?? 0) * flushed;
    }
    const rates = () => drainRates(baseline, id, compiled.state.down, 1 - completed / delivered || 1);
    return { node, id, deliveries, usual, delivered, completed, rates };
  });
}

/** Every message that a failed dependency left behind calls it again, so it blocks a worker for longer than average. */
function drainRates(
  { analysis, solution, nodes }: Baseline,
  id: string,
  down: ReadonlySet<string>,
  failedFraction: number,
): ConsumerRates | null {
  const { compiled, loadIndependent } = analysis;
  const { index, serving } = required(compiled.resolved.nodeById.get(id), "consumer");
  const rates = consumerRates(analysis, solution, index, (callee) => (down.has(callee) ? failedFraction : 1));
  const own = stationResultOf(compiled, solution, index);
  if (!rates || !own || !serving?.holdsWorkerWhileWaiting) return rates;
  const extraMs = sumBy(loadIndependent.consumerUsage(index), ({ of, resource, perMessage }) => {
    const callee = compiled.model.nodeIds[compiled.stationOfNode.indexOf(resource)] ?? "";
    if (of !== "stations" || !down.has(callee)) return 0;
    const extraCalls = Math.max(0, Math.min(1, perMessage / failedFraction) - perMessage);
    return extraCalls * (nodes.get(callee)?.residenceMs.mean ?? 0);
  });
  const { arrivalsPerSecond, capacityPerSecond } = rates;
  const ownCapacity = Math.max(own.capacityPerSecond, capacityPerSecond);
  const spare = (ownCapacity - arrivalsPerSecond) / (1 + ratioOrZero(extraMs, own.meanServiceMs));
  return { arrivalsPerSecond, capacityPerSecond: Math.min(capacityPerSecond, arrivalsPerSecond + spare) };
}

/**
 * Computes each consumer's backlog during an outage. It grows at the baseline message rate times the fraction of
 * messages that now fail or wait.
 */
export function computeBacklogs(
  baseline: Baseline,
  during: SettledCascade,
  forMs: number | null,
): readonly BacklogConsequence[] {
  const { resolved, model } = during.compiled;
  return consumersOf(baseline, during).flatMap(
    ({ node, id, deliveries, usual, delivered, completed, rates }): BacklogConsequence | [] => {
      const failedCopies = deliveries.flatMap(({ source, copyGroup }) =>
        outgoingEdges(resolved, source).filter(
          (edge) => edge.copyGroup === copyGroup && edge.isAvoided && edge.target !== node,
        ),
      );
      const inherited = sumBy(failedCopies, ({ target }) => baseline.nodes.get(target.node.id)?.demandPerSecond ?? 0);
      const usualGrowth = baseline.nodes.get(id)?.backlog?.growthPerSecond ?? 0;
      const growthPerSecond = Math.min(delivered, usual + inherited) * (1 - completed / delivered) - usualGrowth;
      const afterwards = growthPerSecond > Math.max(minMessageRate, 0.001 * usual) ? rates() : null;
      if (afterwards === null) return [];
      const policy = model.calls.find(({ edge }) => edge === deliveries[0]?.index)?.delivery;
      const windowMs = policy ? retryWindowMs(policy) : Number.POSITIVE_INFINITY;
      const { logs, maxMessages, retentionMs } = brokerLimitsOf(deliveries);
      const retained = Math.min(maxMessages, (retentionMs / 1000) * growthPerSecond);
      const senders = logs.find((log) => log.maxMessages === retained)?.whenFull;
      const accumulated = (growthPerSecond * Math.min(forMs ?? 0, windowMs)) / 1000;
      const messages = Math.min(accumulated, retained);
      return {
        node: id,
        growthPerSecond,
        messages: forMs && messages,
        drainMs: forMs && drainMs(afterwards, messages),
        lostMessages: accumulated - messages,
        ...(windowMs < (forMs ?? Number.MAX_VALUE) && { runsOutOfAttempts: true }),
        ...(senders !== undefined && senders !== "drop" && { senders }),
      };
    },
  );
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
  const { outgoing } = during.compiled.resolved;
  const consumers = consumersOf(baseline, during);
  const backlogOf = (id: string) => backlogs.find(({ node }) => node === id);
  const totalOf = (perSecond: number): number => (Math.max(0, perSecond) * forMs) / 1000;
  return consumers.flatMap((first) => {
    const backlog = backlogOf(first.id);
    if (!backlog?.messages || backlog.drainMs === null) return [];
    // The other messages were never sent, because their requests failed.
    const kept = Math.min(1, backlog.messages / totalOf(first.usual - first.completed));
    const reached = reachableFrom([first.node], ({ index }) => outgoing[index]?.map(({ target }) => target));
    return consumers.flatMap(({ node, id, usual, delivered, rates }): RecoveryDelay | [] => {
      const late = kept * totalOf(usual - delivered);
      const afterwards = late >= 1 && node !== first.node && reached.has(node) ? rates() : null;
      const lastsMs = afterwards && drainMs(afterwards, late + (backlogOf(id)?.messages ?? 0));
      return lastsMs === null ? [] : { node: id, by: "messages", lastsMs };
    });
  });
}
