import { hasTrait } from "#src/analysis/inference/traits/traits.ts";
import { defaultDuplicateRatio } from "#src/core/component-api/rules/broker/duplicate-delivery.ts";
import { minutesPerAverageYear } from "#src/core/component-api/rules/failure-impact.ts";
import { callRateOf, writersOf } from "#src/core/component-api/rules/node-queries.ts";
import type { CallFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { dailyTotal, edgeFix, numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { maxBy, unique } from "#src/core/util/collections.ts";
import { formatDurationMs, formatNumber, formatPercent } from "#src/core/util/format.ts";
import { nodeRule } from "../evaluation/structural-rule.ts";

/** A retry or a redelivered message can repeat a write to a payment provider that has no idempotency key. */
export const duplicateChargeRule = nodeRule({
  id: "structure.duplicate-charge",
  category: "duplicates",
  harm: "double-charge",
  source: "Hohpe and Woolf 2003, Enterprise Integration Patterns: idempotent receiver.",
  check(provider, { design }) {
    if (provider.kind !== "payment-provider" || provider.writesPerSecond === 0) return null;
    const repeats = findRepeats(provider);
    const worst = maxBy(repeats, (item) => item.ratio);
    if (worst === undefined) return null;
    const { id, name, callers } = provider;
    const { call, ratio, timeoutMs } = worst;
    const charges = unique(repeats.map(({ charge }) => charge));
    const chargesPerDay = dailyTotal(design, (provider.writesPerSecond * callRateOf(charges)) / callRateOf(callers));
    const duplicatesPerDay = chargesPerDay * ratio;
    const cause =
      call.from.role === "broker"
        ? `${call.from.name} redelivers a message if ${call.to.name} fails after the charge.`
        : `${call.from.name} repeats its call to ${call.to.name}, even if the charge already succeeded.`;
    const estimate =
      timeoutMs === null
        ? `If that happens to ${formatPercent(ratio)} of payments, there are`
        : `About ${formatPercent(ratio)} of payments take longer than ${formatDurationMs(timeoutMs)}, which causes`;
    return {
      nodes: [call.from],
      edges: charges,
      at: [id],
      // A caller that stores idempotency keys repeats a charge only if it crashes before it saves the result.
      ...(worst.charge.from.callees.some(({ to }) => hasTrait(to.definition, "deduplicates")) && {
        harm: "degradation",
      }),
      budgetImpact: { journeys: writersOf(provider), lost: ratio, minutesPerYear: minutesPerAverageYear },
      title: `A retry can charge a customer twice at ${name}`,
      evidence: { chargesPerDay, duplicateRatio: ratio, duplicatesPerDay },
      impact: `The design shows no idempotency key on this call. ${cause} ${estimate} ${formatNumber(duplicatesPerDay, { digits: 2 })} duplicate charges per day.`,
      detection: `Two charges at ${name} have the same order ID.`,
      response: "Turn off the retries, reconcile charges with orders, and refund the duplicates.",
      prevention: `Send ${name} an idempotency key that's the same for every attempt, such as the order ID.`,
      fix: edgeFix(`Send an idempotency key to ${name}`, charges, { idempotent: true }),
    };
  },
});

interface Repeat {
  /** The call that's retried, hedged, or redelivered. */
  readonly call: CallFacts;
  /** The call to the provider that it leads to. */
  readonly charge: CallFacts;
  /** Fraction of payments that are repeated after they succeed. */
  readonly ratio: number;
  /** The time limit that determines `ratio`, or null if it's an assumption or the broker's setting. */
  readonly timeoutMs: number | null;
}

/** Walks upstream from each call to the provider, and stops wherever duplicates are removed. */
function findRepeats(provider: NodeFacts): readonly Repeat[] {
  const payers = writersOf(provider);
  const canRepeatCharge = (call: CallFacts): boolean =>
    call.callsPerSecond > 0 &&
    call.mode !== "replication" &&
    call.condition !== "read" &&
    !call.idempotent &&
    !hasTrait(call.definition, "deduplicates") &&
    !hasTrait(call.to.definition, "deduplicates") &&
    (call.from.role === "source"
      ? call.to.visits.some(({ journey }) => payers.has(journey.id) && journey.definition.source === call.from.id)
      : call.from.visits.some(({ journey }) => payers.has(journey.id)));
  return provider.callers.filter(canRepeatCharge).flatMap((charge) => {
    const repeats: Repeat[] = [];
    const seen = new Set([provider]);
    // Each call maps to the shortest timeout between it and the provider.
    const pending = new Map([[charge, Number.POSITIVE_INFINITY]]);
    for (const [call, downstreamMs] of pending) {
      const { from } = call;
      const limitMs =
        call.mode === "synchronous" ? Math.min(downstreamMs, call.timeoutMs ?? downstreamMs) : Number.POSITIVE_INFINITY;
      if (from.role === "broker") {
        if (from.settings["repeatedMessages"] === "harmless" || from.settings["deliveryGuarantee"] === "exactly-once")
          continue;
        const ratio = numericSetting(from, "duplicateRatio") || defaultDuplicateRatio;
        if (from.settings["deliveryGuarantee"] === "at-least-once")
          repeats.push({ call, charge, ratio, timeoutMs: null });
      } else if (call.retriesWrites() || call.hedgeAfterMs !== null) {
        const timeoutMs = Math.min(limitMs, call.hedgeAfterMs ?? limitMs);
        const late = fractionSlowerThan(provider, timeoutMs);
        repeats.push(
          late > defaultDuplicateRatio
            ? { call, charge, ratio: late, timeoutMs }
            : { call, charge, ratio: defaultDuplicateRatio, timeoutMs: null },
        );
      }
      if (seen.has(from) || from.callees.some(({ to }) => hasTrait(to.definition, "deduplicates"))) continue;
      seen.add(from);
      for (const caller of from.callers) if (canRepeatCharge(caller)) pending.set(caller, limitMs);
    }
    return repeats;
  });
}

/** Fits a shifted exponential distribution to the mean and the p99. It exceeds its mean with probability 1/e. */
function fractionSlowerThan({ metrics }: NodeFacts, ms: number): number {
  const { mean, p99 } = metrics.residenceMs;
  if (mean === null || p99 === null) return 0;
  if (p99 <= mean) return ms < mean ? 1 : 0;
  const scaleMs = (p99 - mean) / (Math.log(100) - 1);
  return Math.min(1, Math.exp(-1 - (ms - mean) / scaleMs));
}
