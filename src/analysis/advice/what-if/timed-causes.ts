import { zonesDownIn } from "#src/analysis/compile/resolve/zone-losses.ts";
import { equalsSubject } from "#src/analysis/metrics/equal-components.ts";
import { effectDurationMs } from "#src/analysis/transient/stages.ts";
import { isOutage, type TimedResult } from "#src/analysis/transient/timed-impact.ts";
import { describeEffect } from "#src/analysis/what-if/format-effect.ts";
import { isListedAsDown } from "#src/analysis/what-if/format-what-if.ts";
import { failedPerSecondOf, soleFailureRates } from "#src/analysis/what-if/sole-failure-rates.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { deployedBase, evaluateVariant } from "#src/analysis/what-if/variant.ts";
import { waitsFor } from "#src/analysis/what-if/waits-for.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { descending, idsOf, maxBy, sum, sumBy, unique } from "#src/core/util/collections.ts";
import { formatUtilization } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { once } from "#src/core/util/once.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import { duration } from "./estimate-text.ts";
import { fillsBroker, harmOf, isSlowed, rankedOverloads, rejectedBy, slowsJourney } from "./timed-limits.ts";
import { lateFleets } from "./timed-marks.ts";

interface Cause {
  readonly text: string;
  /** Counts the requests that this cause fails. It can take a solution, so a lone cause isn't counted. */
  readonly failed: () => number;
}

/** The result that needs a cause. */
interface Subject {
  readonly slowedJourney?: string | undefined;
  /** Limits it to the time before or after failovers and health checks. */
  readonly phase?: "brief" | "lasting" | undefined;
  /** The overloads that the outage table blames, in its order. */
  readonly blamedByTable?: readonly string[];
}

/** Returns the cause that fails the most requests, as a clause. A failure is followed by the overload that it leads to. */
export function mainCause(
  { design, catalog }: SolvedState,
  effects: readonly ScenarioEffect[],
  timed: TimedResult,
  { slowedJourney = "", phase, blamedByTable = [] }: Subject = {},
): string | null {
  const { impact, failovers, undetected, normal, settled, network } = timed;
  const { down, zoneLosses, errorRatio } = settled.compiled.state;
  const { analysis, load } = normal;
  const failures = effects.filter(({ type }) => type !== "traffic");
  const rateOf = soleFailureRates({ analysis, catalog, load }, failures);
  const trafficFactor = sum(network.offered) / sum(timed.normalNetwork.offered);
  const countOf = (perSecond: number, ms: number): number =>
    (trafficFactor * Math.max(0, perSecond - failedPerSecondOf(normal)) * ms) / 1000;
  const failedBy = (id: string): number => countOf(rateOf(id), failovers.get(id) ?? impact.durationMs);
  const causeOf = (ids: readonly string[], failed: typeof failedBy, format: (names: string) => string): Cause[] => {
    const ranked = unique(ids).sort(descending(failed));
    const [worst] = ranked;
    return worst ? [{ text: format(formatShortList(nodeNames(design, ranked))), failed: () => failed(worst) }] : [];
  };
  const are = (ids: readonly string[], what: string, failed = failedBy): Cause[] =>
    causeOf(ids, failed, (names) => `${names} ${ids.length === 1 ? "is" : "are"} ${what}`);
  const longest = (times: ReadonlyMap<string, number>): string =>
    `${new Set(times.values()).size > 1 ? "up to " : ""}${duration(Math.max(...times.values()))}`;

  const { failedPerSecond = 0 } = impact.timeline.find(({ atMs }) => atMs === impact.durationMs) ?? {};
  const keepsFailing = (failedPerSecond * impact.durationMs) / 1000 > 0.1 * impact.failedRequests + 1;
  // A short outage can end before a broker notices its failed consumers.
  const isUndetected = (id: string): boolean => undetected.has(id) && errorRatio.has(id);
  const isLasting =
    phase === "lasting" ||
    keepsFailing ||
    network.inboxes.some(({ success, queue }) => success < 0.99 && !isUndetected(queue.settings.node)) ||
    network.droppedRate() > 1.01 * timed.normalNetwork.droppedRate() + 1e-6;
  // Failures above the final rate end with the failovers and health checks.
  const earlyFailures = sumBy(
    impact.timeline.filter(({ atMs }) => atMs <= impact.durationMs),
    ({ atMs, failedPerSecond: rate }, index) =>
      (Math.max(0, rate - failedPerSecond) * (atMs - (impact.timeline[index - 1]?.atMs ?? 0))) / 1000,
  );
  const isDelay =
    failovers.size + undetected.size > 0 && (phase ? phase === "brief" : impact.failedRequests > 1 || !isLasting);
  const failingOver = isDelay ? [...failovers.keys()] : [];
  const delays = causeOf(failingOver, failedBy, (names) => `the failover of ${names} takes ${longest(failovers)}`);
  if (isDelay && undetected.size > 0)
    delays.push({
      text: `health checks take ${longest(undetected)}`,
      failed: () => earlyFailures - sumBy(failingOver, failedBy),
    });

  const isUsed = (id: string): boolean => design.nodes.has(id) && itemById(normal.loads(), id)?.demandUtilization !== 0;
  const losses = isLasting && zoneLosses !== undefined ? [...zoneLosses.values()] : [];
  const inZone = losses.length === 0 ? [] : [...down].filter(isUsed);
  // If requests fail, the sentence is about them, so it omits a component that they survive.
  const failing = inZone.length > 1 ? inZone.filter((id) => failedBy(id) >= 1) : [];
  const stopped = failing.length > 0 && impact.recoveryMs === 0 ? failing : inZone;
  const partial = losses.flatMap((loss) => (isListedAsDown(design, loss) && !down.has(loss.node) ? loss.node : []));
  const ofZone = [...are(stopped, "down"), ...are(partial.filter(isUsed), "missing a shard or quorum")];
  const covered = ofZone.length === 0 ? [] : [...zonesDownIn(design, failures), ...inZone];
  const ofEffects = failures
    .filter(({ target = "" }) => (isLasting || !isDelay) && !covered.includes(target))
    .map((effect): Cause => {
      const alone = () => evaluateVariant(deployedBase(analysis, catalog), { effects: [effect] }, load);
      const ms = failovers.get(effect.target ?? "") ?? effectDurationMs(effect);
      return { text: describeEffect(design, effect), failed: once(() => countOf(failedPerSecondOf(alone()), ms)) };
    });

  const awaiting =
    slowedJourney === ""
      ? idsOf(impact.journeys.filter((each) => each.failedRequests > 1 || (phase && each.slowRequests > 0)))
      : [slowedJourney];
  // A component that only messages wait for doesn't explain what happens to requests.
  const isRelevant = (id: string): boolean =>
    awaiting.length === 0 || waitsFor(analysis, awaiting, id) || (slowedJourney === "" && fillsBroker(timed, id));
  const overloaded = rankedOverloads(timed).filter((id) => isRelevant(id) && !isSlowed(effects, id));
  const late = lateFleets(timed)
    .filter(({ node, lost }) => lost === 0 && !overloaded.includes(node) && !itemById(settled.loads(), node)?.blockedBy)
    .map(({ node }) => node)
    .filter(isRelevant);
  const isLate =
    (impact.failedRequests > 1 && failedPerSecond < 1e-3) ||
    late.some((id) => overloaded.every((other) => harmOf(timed, id) > harmOf(timed, other)));
  // The overload that fails the most requests may not be the one that makes others slow.
  const slowest = slowedJourney || (maxBy(impact.journeys, ({ slowRequests }) => slowRequests)?.id ?? "");
  const slowing = overloaded.filter((id) => slowsJourney(timed, id, slowest)).slice(0, 1);
  const [limit] = [...blamedByTable, ...(slowedJourney === "" ? [] : slowing), ...overloaded];
  const limits = limit === undefined ? [] : unique([limit, ...(isOutage(effects) ? [] : slowing)]);
  const [overload] = are(limits, "overloaded", (id) => rejectedBy(timed, id));
  const lasting = [...ofZone, ...ofEffects, ...(overload ? [overload] : [])];
  const ofScaling = causeOf(
    isLate ? late : [],
    () => earlyFailures,
    (names) => `${names} can't scale fast enough`,
  );
  const candidates = phase === "brief" && isDelay ? delays : [...ofScaling, ...delays, ...lasting];
  const [main] = candidates.sort(descending(({ failed }) => Math.round(failed())));
  if (main === undefined) return describeBusiest(timed, awaiting);
  if (overload === undefined || limit === undefined) return main.text;
  // Requests survive a component that fails none of them, such as a cache.
  const isOverload = main === overload || (awaiting.length > 0 && ofZone.includes(main) && main.failed() < 1);
  if (!isOverload && !ofEffects.includes(main)) return main.text;
  if (!isOverload && (effects.length > 1 || !isOutage(effects))) return `${main.text} and ${overload.text}`;
  if (!isOutage(effects)) return overload.text;
  const victims = equalsSubject(design, limit, [limit, ...overloaded]);
  const victim = effects.every(({ target }) => target === limit) ? "the rest" : victims.name;
  return `${formatShortList(effects.map((effect) => describeEffect(design, effect)))}, which overloads ${victim}`;
}

/** Queueing can slow or fail requests without an overload. */
function describeBusiest({ normal, settled }: TimedResult, journeys: readonly string[]): string | null {
  const busy = settled.loads().filter(({ id, state }) => state === "busy" && waitsFor(normal.analysis, journeys, id));
  const busiest = maxBy(busy, ({ demandUtilization }) => demandUtilization);
  if (busiest === undefined) return null;
  return `${nodeName(normal.design, busiest.id)} reaches ${formatUtilization(busiest.demandUtilization)} utilization`;
}
