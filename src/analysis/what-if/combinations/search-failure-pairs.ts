import { isTargetedBy } from "#src/analysis/compile/scenario.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { parseZoneId } from "#src/core/design/ids.ts";
import { sharedBudget, stepsForModel } from "#src/core/engine/solve/solver-budget.ts";
import type { FailureCombinations, HarmfulFailure } from "#src/core/results/what-if-answer.ts";
import { descending } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { hourMs, hoursPerYear, minuteMs } from "#src/core/util/time-units.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import { assessOutage } from "../assess-outage.ts";
import type { Baseline } from "../baseline.ts";
import type { Outage } from "../outage.ts";
import type { Consequence } from "../outage-impact-types.ts";
import { affectedByEffects, targetedNodes } from "../scenario-analysis.ts";
import { VariantBudget } from "../variant.ts";
import { type FailureEvent, listFailureEvents, overlapOf, type RatedFailure } from "./failure-events.ts";

interface SearchLimits {
  /** The search stops after this many pairs. Those that differ only in their zones count once. */
  readonly maxPairs?: number;
  /** The total number of components in the designs that the search solves. */
  readonly maxWork?: number;
}

/** A failure that the design survives. */
interface ToleratedFailure extends FailureEvent {
  /** The components whose results it can change. */
  readonly reach: ReadonlySet<string>;
  /** The components that fail, replicate them, or take over their load. */
  readonly stressed: ReadonlySet<string>;
}

interface Candidate extends RatedFailure {
  readonly stressesOneComponent: boolean;
}

/** An outage solves the design before and after its failover, and again for each stage of a cascade. */
const solvesPerOutage = 4;

/**
 * Finds the most likely pairs of failures that fail requests or miss a latency SLO, although neither does alone. If the
 * work limit doesn't cover every pair, those that stress the same component are the last to be skipped.
 */
export function* searchFailurePairs(
  baseline: Baseline,
  { maxPairs = 5, maxWork = 12_000 }: SearchLimits = {},
): Generator<Progress, FailureCombinations, undefined> {
  const { analysis } = baseline;
  const [budget, steps] = [new VariantBudget(maxWork), sharedBudget()];
  const costOf = ({ effects }: RatedFailure): number => affectedByEffects(analysis, effects).nodes.size;
  let isPartial = false;
  function* assess(failure: RatedFailure, reserved: number): Generator<Progress, Consequence | null, undefined> {
    let consequence: Consequence | null = null;
    if (budget.remaining > reserved && budget.take(costOf(failure))) {
      yield { done: maxWork - budget.remaining, total: maxWork };
      const { effects } = failure;
      const outage: Outage = { scope: "scenario", target: "", isLeast: false, effects, repairMs: null };
      const ownSteps = solvesPerOutage * stepsForModel(analysis.prepared);
      consequence =
        steps.run(() => assessOutage(baseline, outage, { isOneOff: true, mergesFailovers: true }), ownSteps) ?? null;
    }
    isPartial ||= consequence === null;
    return consequence;
  }

  const events = listFailureEvents(analysis).toSorted(byLikelihood);
  const singles: HarmfulFailure[] = [];
  const tolerated: ToleratedFailure[] = [];
  const skipped: FailureEvent[] = [];
  for (const event of events) {
    const consequence = yield* assess(event, maxWork / 2);
    if (consequence === null) skipped.push(event);
    else if (isHarmful(consequence)) singles.push(summarize(event, consequence));
    else tolerated.push(withFootprint(baseline, event, consequence));
  }

  const candidates = listCandidates(baseline, tolerated).sort(byLikelihood);
  const pairs: HarmfulFailure[] = [];
  const found = new Set<string>();
  let [tried, reserved] = [0, 0];
  for (const candidate of candidates)
    if (candidate.stressesOneComponent && reserved <= maxWork) reserved += costOf(candidate);
  for (const candidate of candidates) {
    if (found.size >= maxPairs) break;
    const { stressesOneComponent } = candidate;
    const consequence = yield* assess(
      candidate,
      stressesOneComponent ? 0 : reserved + analysis.compiled.resolved.nodes.length,
    );
    if (consequence === null) continue;
    if (stressesOneComponent) reserved -= costOf(candidate);
    tried++;
    if (!isHarmful(consequence)) continue;
    pairs.push(summarize(candidate, consequence));
    found.add(keyIgnoringZones(candidate.effects));
  }
  const untried = candidates.length - tried + countPairs([...tolerated, ...skipped]) - countPairs(tolerated);
  return { pairs, singles, tried, ruledOut: countPairs(events) - tried - untried, untried, isPartial };
}

/** Returns the same key for failures that differ only in which of a region's zones is down. */
export function keyIgnoringZones(effects: readonly ScenarioEffect[]): string {
  const keys = effects.map(({ target = "", amount }) => {
    const zone = parseZoneId(target);
    return zone === null ? `${target} ${amount}` : `a zone of ${zone.region}`;
  });
  return keys.sort().join();
}

const byLikelihood = descending<RatedFailure>(({ failuresPerHour }) => failuresPerHour);

function countPairs(events: readonly FailureEvent[]): number {
  return (events.length * (events.length - 1)) / 2 + events.filter(({ twice }) => twice !== undefined).length;
}

/** Errors during a failover don't count, unless the design never recovers from them. */
function isHarmful({ journeys, verdict }: Consequence): boolean {
  return journeys.length > 0 || verdict === "lost";
}

function withFootprint({ analysis }: Baseline, event: FailureEvent, consequence: Consequence): ToleratedFailure {
  const { model, resolved } = analysis.compiled;
  const failed = targetedNodes(analysis, event.effects);
  const replicas = resolved.edges.filter(({ mode, source }) => mode === "replication" && failed.includes(source.index));
  const { moreLoaded, fallbacks, saturated } = consequence;
  const affected = [...affectedByEffects(analysis, event.effects).nodes.keys()];
  return {
    ...event,
    reach: new Set(affected.filter((id) => resolved.nodeById.get(id)?.kind.isContainer !== true)),
    stressed: new Set([
      ...model.nodeIds.filter((_, index) => failed.includes(index)),
      ...replicas.map(({ target }) => target.node.id),
      ...[...moreLoaded, ...fallbacks, ...saturated].map(({ node }) => node),
    ]),
  };
}

/** Omits a pair only if its impact equals that of its failures alone. */
function listCandidates({ analysis }: Baseline, events: readonly ToleratedFailure[]): Candidate[] {
  const { design, nodeById } = analysis.compiled.resolved;
  const includes = ({ outage: outer }: FailureEvent, { outage: inner }: FailureEvent): boolean => {
    const node = nodeById.get(inner.target)?.node;
    return outer.scope !== "instance" && node !== undefined && isTargetedBy(design, node, outer.target);
  };
  return events.flatMap((first, index) => [
    ...(first.twice === undefined ? [] : [{ ...first.twice, stressesOneComponent: true }]),
    ...events
      .slice(index + 1)
      .filter(
        (second) => !first.reach.isDisjointFrom(second.reach) && !includes(first, second) && !includes(second, first),
      )
      .map((second) => ({
        ...overlapOf(first, second),
        stressesOneComponent: !first.stressed.isDisjointFrom(second.stressed),
      }))
      .filter(({ failuresPerHour }) => failuresPerHour > 0),
  ]);
}

function summarize(
  { effects, unavailability, failuresPerHour }: RatedFailure,
  { before, after, journeys, saturated }: Consequence,
): HarmfulFailure {
  const causes = saturated.filter(({ blockedBy }) => blockedBy === undefined);
  const minutes = roundToDigits(((unavailability / failuresPerHour) * hourMs) / minuteMs, 2);
  return {
    effects: effects.map((effect) => ({ ...effect, forMs: Math.max(1, Math.round(minutes * minuteMs)) })),
    timesPerYear: failuresPerHour * hoursPerYear,
    before,
    after,
    journeys: journeys.map(({ id, before, after }) => ({ id, before, after })),
    overloaded: causes.map(({ node }) => node),
  };
}
