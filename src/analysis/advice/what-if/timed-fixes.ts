import { maxRequestWaitMs } from "#src/analysis/compile/link/request-deadline.ts";
import { evaluateFix, harmlessFix } from "#src/analysis/fixes/evaluate-fix.ts";
import { explainLimit } from "#src/analysis/remedies/explain-limit.ts";
import { type TimedResult, timedImpact } from "#src/analysis/transient/timed-impact.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { createKindDirectory } from "#src/core/component-api/kind-directory.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import { mergeEdits } from "#src/core/design/design-edit.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { exceedsTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { NodeLoad } from "#src/core/results/loads-report.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import type { AnswerFix } from "#src/core/results/what-if-answer.ts";
import { descending, joinNonEmpty, maxBy, sumBy } from "#src/core/util/collections.ts";
import { formatDurationMs, formatUtilization } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatCostDelta } from "#src/core/util/precision.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { hourMs, hoursPerYear } from "#src/core/util/time-units.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import { formatActionCost } from "../recommended-fix.ts";
import { type CandidateFix, capacityFixes, scaleAheadFix } from "./capacity-fixes.ts";
import { combineFixes } from "./combine-fixes.ts";
import { failureFixes } from "./failure-fixes.ts";
import { isSlowed } from "./timed-limits.ts";
import { manuallyPromoted, overloadedBy } from "./timed-marks.ts";
import type { FixedResult } from "./timed-rows.ts";

interface TimedFixes {
  readonly fixes: readonly AnswerFix[];
  /** The result with all fixes, if there are any. */
  readonly fixed?: FixedResult;
  readonly notes: readonly string[];
}

interface Trial extends TimedResult {
  readonly fixes: readonly CandidateFix[];
  /** The price of all fixes. */
  readonly monthlyCost: number;
}

type PricedFix = AnswerFix & {
  readonly monthly: number;
  readonly hasPrice: boolean;
  readonly isPermanent: boolean | undefined;
};
type Search<Value> = Generator<Progress, Value, undefined>;

/** Another round is needed only if a remedy falls short, or if a raised rate limit lets more demand through. */
const maxSizingRounds = 5;
const maxBusyComponents = 2;
const maxRecheckedFixes = 4;
/** A smaller relative change in an impact counts as none. */
const minChange = 0.02;

/** Finds the changes that reduce the impact of a spike or a failure. Each step is verified with the earlier ones. */
export function* timedFixes(
  today: SolvedState,
  effects: readonly ScenarioEffect[],
  original: TimedResult,
): Search<TimedFixes> {
  // An outage of an overloaded design is compared with the design as if that were fixed.
  const base = original.impact.isRelieved ? { ...today, report: original.normal.report() } : today;
  const kinds = createKindDirectory(base.catalog);
  const isHarmed = (result: TimedResult): boolean => harmsOf(base, result).some((harm) => harm > 0);
  const tried = new Set<string>();
  function* attempt(from: Trial, added: readonly CandidateFix[]): Search<Trial | null> {
    const fixes = combineFixes(from.fixes, added);
    const key = JSON.stringify(fixes.map(({ edit }) => edit));
    if (added.length === 0 || tried.has(key)) return null;
    tried.add(key);
    return yield* verify(fixes);
  }

  function* verify(fixes: readonly CandidateFix[]): Search<Trial | null> {
    const evaluated = harmlessFix(today, { title: "", edit: mergeEdits(fixes.map(({ edit }) => edit)) });
    if (evaluated === null) return null;
    const result = yield* timedImpact(evaluated.state, effects, original.normal.load);
    return result.ok ? { ...result.value, fixes, monthlyCost: evaluated.price.monthlyCost ?? 0 } : null;
  }

  /** Overloads in series are sized together, because relieving only one of them changes nothing. */
  function* addCapacity(start: Trial, select = overloadedBy): Search<Trial> {
    let trial = start;
    const unscalable = new Set<string | null>();
    for (let round = 0; round < maxSizingRounds; round++) {
      const before = trial;
      const overloads = select(before).filter(
        ({ id }) => base.design.nodes.has(ownerId(id)) && !unscalable.has(ownerId(id)),
      );
      // No team migrates data to prepare for a slowdown.
      const added = capacityFixes(before, overloads).filter(
        ({ edit, node, isPermanent }) =>
          !(isPermanent && isSlowed(effects, node)) && applyEdit(before.normal.design, { edit, kinds }).ok,
      );
      const next = yield* attempt(before, added);
      if (next === null) break;
      const useless = added.filter(
        ({ node }) => !overloads.some((row) => ownerId(row.id) === node && isRelieved(row, next)),
      );
      for (const { node } of useless) unscalable.add(node);
      if (useless.length === 0) trial = next;
    }
    return trial;
  }

  if (!isHarmed(original)) return { fixes: [], notes: describeNextLimit(effects, original, original) };
  let best: Trial = { ...original, fixes: [], monthlyCost: 0 };
  const keepIfBetter = (trial: Trial | null): void => {
    if (trial !== null && improves(base, best, trial)) best = trial;
  };
  const { redundancy, isolation } = failureFixes(original, base.catalog, effects);
  for (const fix of redundancy) if (isHarmed(best)) keepIfBetter(yield* attempt(best, [fix]));
  const sized = isHarmed(best) ? yield* addCapacity(best) : best;
  keepIfBetter(sized);
  const ahead = isHarmed(sized) ? scaleAheadFix(sized) : null;
  const scaled = ahead && (yield* attempt(sized, [ahead]));
  if (scaled !== null) keepIfBetter(yield* addCapacity(scaled));
  // Queueing can slow or fail requests without an overload.
  for (const { id } of busierIn(best).slice(0, maxBusyComponents)) {
    const select = (result: TimedResult): readonly NodeLoad[] =>
      busierIn(result).filter((row) => row.id === id && exceedsTarget(row.demandUtilization));
    if (isHarmed(best)) keepIfBetter(yield* addCapacity(best, select));
  }
  for (const fix of isolation) if (isHarmed(best)) keepIfBetter(yield* attempt(best, [fix]));
  const isSpike = effects.every(({ type }) => type === "traffic");
  // A failure's fixes are alternatives, so a later one can make an earlier one unnecessary.
  for (const fix of isSpike ? [] : best.fixes.slice(0, -1).slice(0, maxRecheckedFixes)) {
    const without = yield* verify(best.fixes.filter((other) => other !== fix));
    if (without !== null && improves(base, original, without) && isNearlyAsGood(base, original, without, best))
      best = without;
  }

  if (best.fixes.length === 0)
    return {
      fixes: [],
      notes: [
        explainNoFix(original, effects),
        ...(overloadedBy(original).length > 0 ? describeNextLimit(effects, original, sized) : []),
      ],
    };
  const monthly = best.monthlyCost;
  const priced = best.fixes.map((fix) => withPrice(today, original, fix, isSpike));
  const lasting = isSpike ? sumBy(priced, (each) => (each.isPermanent ? each.monthly : 0)) : monthly;
  const price = [
    monthly - lasting >= 1 && formatCostDuring(monthly - lasting, best),
    lasting >= 1 && `${formatCostDelta(lasting)}/month`,
  ].filter(Boolean);
  const isPartial = priced.some(({ hasPrice }) => !hasPrice);
  const total =
    monthly - lasting >= 1
      ? [
          `The table prices temporary fixes for the spike only. Keeping all fixes costs ${formatCostDelta(monthly)}/month.`,
        ]
      : [];
  return {
    fixes: priced.map(({ node, title, detail, edit }) => ({ node, title, detail, edit })),
    fixed: { ...best, ...(monthly >= 1 && { price: `${price.join(" + ")}${isPartial ? " or more" : ""}` }) },
    notes: [...describeNextLimit(effects, best, sized, " after the fixes"), ...total],
  };
}

/** Lists the components that get busier and don't scale by themselves, busiest first. */
function busierIn({ normal, settled, impact }: TimedResult): readonly NodeLoad[] {
  return settled
    .loads()
    .filter(
      ({ id, demandUtilization, blockedBy }) =>
        blockedBy === undefined &&
        !settled.compiled.state.down.has(id) &&
        !impact.scaled.some(({ node }) => node === id) &&
        demandUtilization > (itemById(normal.loads(), id)?.demandUtilization ?? 0) * (1 + minChange),
    )
    .sort(descending(({ demandUtilization }) => demandUtilization));
}

function isRelieved({ id, capacityPerSecond, demandUtilization }: NodeLoad, after: TimedResult): boolean {
  const row = itemById(overloadedBy(after), id);
  return (
    row === undefined ||
    (row.capacityPerSecond ?? 0) > (capacityPerSecond ?? 0) * (1 + minChange) ||
    row.demandUtilization < demandUtilization * (1 - minChange)
  );
}

/** Returns the measures of an impact, most important first. One that's too small to act on is 0. */
function harmsOf({ report }: SolvedState, result: TimedResult): readonly number[] {
  const { journeys, failedRequests, lostMessages, deadLetters, peakBacklog, recoveryMs } = result.impact;
  const slowdown = sumBy(journeys, ({ id, p99Ms }) => {
    const { latencyMs, targets = [] } = itemById(report.journeys, id) ?? {};
    if (!latencyMs?.p99) return 0;
    // The impact has only the p99, so other percentiles are taken to grow by the same factor.
    const factor = (p99Ms ?? maxRequestWaitMs) / latencyMs.p99;
    return factor >= 2 || targets.some(({ met, ms, actualMs }) => met && factor * (actualMs ?? 0) > ms) ? factor : 0;
  });
  return [
    journeys.some((journey) => journey.failedRequests > minErrorRate * journey.requests) ? failedRequests : 0,
    Number(recoveryMs === null),
    Math.floor(lostMessages + deadLetters),
    Math.floor(peakBacklog),
    slowdown,
    overloadedBy(result).length,
  ];
}

/** Whether the most important measure that changes gets better. */
function improves(state: SolvedState, before: TimedResult, after: TimedResult): boolean {
  const earlier = harmsOf(state, before);
  const ratios = harmsOf(state, after).map((harm, index) => harm / (earlier[index] ?? 0));
  return (ratios.find((ratio) => Math.abs(ratio - 1) > minChange) ?? 1) < 1;
}

/** Compares what users notice, relative to the impact without fixes. */
function isNearlyAsGood(state: SolvedState, original: TimedResult, trial: TimedResult, best: TimedResult): boolean {
  const [most, least] = [harmsOf(state, original), harmsOf(state, best)];
  return harmsOf(state, trial)
    .slice(0, -1)
    .every((harm, index) => harm <= (least[index] ?? 0) + minChange * (most[index] ?? 0));
}

const monthMs = (hoursPerYear / 12) * hourMs;

function formatCostDuring(monthly: number, { impact }: TimedResult): string {
  return formatCostDelta(Math.max(0.01, (monthly * impact.durationMs) / monthMs));
}

/** Each fix has its own button, so its price is what it alone adds to today's bill. */
function withPrice(base: SolvedState, original: TimedResult, fix: CandidateFix, isSpike: boolean): PricedFix {
  const { node, title, edit, tradeOff, isPermanent } = fix;
  const added = valueOrNull(evaluateFix(base, fix))?.price ?? { monthlyCost: null };
  const monthly = added.monthlyCost ?? 0;
  const price =
    isSpike && !isPermanent && monthly >= 1
      ? `${formatCostDuring(monthly, original)} for ${formatDurationMs(original.impact.durationMs)}, or ${formatCostDelta(monthly)}/month`
      : formatActionCost(added);
  const detail = joinNonEmpty([`${price}.`, tradeOff], " ");
  return { node, title, detail, edit, monthly, hasPrice: added.monthlyCost !== null, isPermanent };
}

function explainNoFix(result: TimedResult, effects: readonly ScenarioEffect[]): string {
  const { normal, failovers, undetected } = result;
  if (undetected.size > 0 && overloadedBy(result).length === 0)
    return `To reduce the errors, check health more often or retry failed calls${failovers.size > 0 ? ", and shorten the failover" : ""}.`;
  if (manuallyPromoted(result).length > 0) return "A standby fails over automatically, if it survives the outage.";
  if (effects.every(({ target = "" }) => failovers.has(target)))
    return "More redundancy doesn't help. Only a faster failover reduces the impact.";
  if (effects.every(({ type }) => type === "traffic"))
    return overloadedBy(result).length === 0 && result.impact.scaled.length > 0
      ? "No fix to suggest: the design catches up once it has scaled."
      : "No fix found: scaling doesn't reduce the impact.";
  const whole = effects.find(({ type, amount }) => type === "down" && amount === undefined)?.target ?? "";
  const kind = normal.compiled.resolved.nodeById.get(whole)?.kind;
  const name = nodeName(normal.design, whole);
  if (kind === undefined)
    return "No fix found: more capacity, redundancy, shorter timeouts, and circuit breakers don't reduce the impact.";
  if (result.impact.failedRequests === 0 && result.impact.peakBacklog > 0)
    return `No setting prevents the backlog while all of ${name} is down. More headroom drains it sooner.`;
  if (kind.role === "broker")
    return `To accept requests while ${name} is down, have producers buffer messages on disk or in an outbox.`;
  return `No setting helps while all of ${name} is down. ${kind.isContainer ? "Run its components in a second location." : "Its callers need a fallback that fails independently."}`;
}

/** A component with more headroom than this isn't worth naming as a limit. */
const minLimitUtilization = 0.5;

/** @param sized the result with every capacity fix, even those that are left out because they change little */
function describeNextLimit(
  effects: readonly ScenarioEffect[],
  result: TimedResult,
  sized: TimedResult,
  when = "",
): readonly string[] {
  const { normal, impact, failovers } = result;
  const [overloaded] = overloadedBy(result);
  const late = impact.scaled.find(({ node }) => node === impact.backlogs[0]?.node);
  const failover = maxBy([...failovers], ([, ms]) => ms);
  const limit = (id: string, text: string): readonly string[] => [
    `Next limit${when}: ${nodeName(normal.design, id)} ${text}`,
  ];
  const reaches = ({ demandUtilization }: NodeLoad): string =>
    `reaches ${formatUtilization(demandUtilization)} utilization.`;
  if (overloaded && (isSlowed(effects, overloaded.id) || !itemById(overloadedBy(sized), overloaded.id)))
    return limit(overloaded.id, reaches(overloaded));
  if (overloaded)
    return limit(
      overloaded.id,
      `${reaches(overloaded)} ${explainLimit(normal.compiled, overloaded.id, overloaded.limitBasis ? "rate-limit" : "capacity")}`,
    );
  if (late)
    return limit(
      late.node,
      `takes ${formatDurationMs(late.afterMs)} to scale, which causes the largest remaining backlog.`,
    );
  if (failover && impact.failedRequests > 0)
    return [
      `Requests still fail${when} during the ${formatDurationMs(failover[1])} failover of ${nodeName(normal.design, failover[0])}.`,
    ];
  const [next] = busierIn(result);
  return next && next.demandUtilization >= minLimitUtilization
    ? [`Busiest affected component${when}: ${nodeName(normal.design, next.id)} ${reaches(next)}`]
    : [];
}
