import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { FlowStepReport, JourneyFlowReport } from "#src/core/results/journey-flow-report.ts";
import { type JourneySequence, mapCalls, sequenceCalls } from "#src/core/results/journey-sequence.ts";
import { sumBy, totalsBy } from "#src/core/util/collections.ts";

/**
 * Scales each call's latency as the simulation scaled its target's, so that the calls add up to the refined mean.
 * @param addedWaitMs The change in mean queueing delay per visit, by node ID. It applies to async work.
 */
export function refineSequence(
  { sequence, steps }: JourneyFlowReport,
  refinedSteps: readonly FlowStepReport[],
  addedWaitMs: ReadonlyMap<string, number>,
): JourneySequence {
  if (sequence.meanMs === null) return sequence;
  const [before, after] = [timeByOwner(steps), timeByOwner(refinedSteps)];
  const factorOf = (id: string): number => (after.get(id) ?? 1) / (before.get(id) || 1);
  const meanMs = sumBy(refinedSteps, ({ latency }) => latency?.addedMs ?? 0);
  const sourceMs = (sequence.sourceMs ?? 0) * factorOf(sequence.source);
  const callsMs = sumBy(
    sequenceCalls(sequence.items),
    ({ latency, target }) => (latency?.addedMs ?? 0) * factorOf(target),
  );
  // A call whose target's calls are omitted includes other components, so a small difference can remain.
  const correction = meanMs / (sourceMs + callsMs || 1);
  const items = mapCalls(sequence.items, ({ latency, target }) => {
    if (latency === null) return {};
    if (!before.has(target))
      return { latency: { ...latency, eachMs: Math.max(0, latency.eachMs + (addedWaitMs.get(target) ?? 0)) } };
    const factor = factorOf(target) * correction;
    return { latency: { addedMs: latency.addedMs * factor, eachMs: latency.eachMs * factor } };
  });
  return { ...sequence, items, meanMs, ...(sequence.sourceMs !== undefined && { sourceMs: sourceMs * correction }) };
}

function timeByOwner(steps: readonly FlowStepReport[]): ReadonlyMap<string, number> {
  const totals = totalsBy(
    steps,
    ({ node }) => ownerId(node),
    ({ latency }) => latency?.ownMs ?? 0,
  );
  return totals;
}
