import { assumedScalingMs } from "#src/core/compile/auto-count-scaling.ts";
import { maxRequestWaitMs } from "#src/core/compile/link/request-deadline.ts";
import { isTargetedBy } from "#src/core/compile/scenario.ts";
import type { Design, Problem, ScenarioEffect } from "#src/core/design/document.ts";
import { journeyName, nodeName, nodeNames } from "#src/core/design/names.ts";
import { withoutShapes } from "#src/core/design/style/shapes.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import type { AnswerList, WhatIfAnswer, WhatIfQuestion } from "#src/core/results/what-if-answer.ts";
import { effectDurationMs } from "#src/core/transient/stages.ts";
import { type TimedResult, timedImpact } from "#src/core/transient/timed-impact.ts";
import { descending, excluding, maxOf, unique } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { estimateDigits as digits, formatLatency } from "#src/core/util/precision.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { assessOutage } from "#src/core/what-if/assess-outage.ts";
import { computeBaseline } from "#src/core/what-if/baseline.ts";
import { describeEffect } from "#src/core/what-if/format-effect.ts";
import { describeDataLoss, describeFallbacks } from "#src/core/what-if/format-what-if.ts";
import { listOutages } from "#src/core/what-if/outage.ts";
import { withWarmUp } from "#src/core/what-if/saved-questions.ts";
import { timedCauses } from "./timed-causes.ts";
import { timedFixes } from "./timed-fixes.ts";
import { manuallyPromoted, overloadedBy, timedMarks, usualLimitsOf } from "./timed-marks.ts";
import { failedFraction, formatErrorRate, mostSlowed, timedRows, totalErrorRate } from "./timed-rows.ts";
import { rememberAnswer } from "./worsened-answers.ts";

type TimedQuestion = Extract<WhatIfQuestion, { readonly effects: unknown }>;

const duration = (ms: number): string => formatDurationMs(ms, { digits });
const count = (amount: number): string => formatCount(amount, { digits });

type Answering = Generator<Progress, Result<WhatIfAnswer, Problem>>;

/** Counts the steps of all timelines, including those that verify fixes. */
export function* answerTimed(state: SolvedState, question: TimedQuestion): Answering {
  const steps = buildAnswer(state, question);
  for (let done = 1; ; done++) {
    const step = steps.next();
    if (step.done) return step.value;
    yield { done, total: null };
  }
}

function* buildAnswer(state: SolvedState, question: TimedQuestion): Answering {
  const { design, analysis, catalog, report } = state;
  const effects = question.effects.map((effect) => withWarmUp(() => report, effect));
  const timed = yield* timedImpact(state, effects, report.load);
  if (!timed.ok) return timed;
  const result = timed.value;
  rememberAnswer(state, question.effects, result);
  const { fixes, fixed, notes } = yield* timedFixes(state, effects, result);
  const failures = effects.filter(({ type }) => type !== "traffic");
  const [{ type, amount, target = "" } = {}, another] = failures;
  const scope = type === "down" && amount === 1 && another === undefined ? "instance" : "scenario";
  const outage = { scope, target, effects: failures, isLeast: false, repairMs: null } as const;
  const steady =
    type && assessOutage(computeBaseline(analysis, catalog, report.load, report), outage, { mergesFailovers: true });
  const fallbacks = steady ? describeFallbacks(design, { ...steady, dropped: [] }) : [];
  return succeed({
    question,
    ...sentenceOf(state, effects, result, fallbacks.length > 0),
    rows: timedRows(state, result, fixed),
    marks: timedMarks(result, targetLabels(design, effects)),
    fixes,
    lists: [
      ...list("Data loss", steady?.dataLosses.map((loss) => describeDataLoss(design, loss)) ?? []),
      ...list(
        "Lost messages",
        steady?.dropped.map(({ node }) => `No broker keeps the failed async calls to ${nodeName(design, node)}.`) ?? [],
      ),
      ...list("Fallbacks", fallbacks),
      ...listsOf(design, result),
    ],
    notes: [...notes, ...notesOf(state, effects, result)],
    impact: result.impact,
    ...(fixed && { impactWithFixes: fixed.impact }),
  });
}

function list(title: string, texts: readonly string[]): readonly AnswerList[] {
  return texts.length === 0 ? [] : [{ title, items: texts.map((text) => ({ text })) }];
}

function targetLabels(design: Design, effects: readonly ScenarioEffect[]): ReadonlyMap<string, string> {
  const labels = { slow: "Slow", errors: "Errors", cold: "Flushed", partition: "Unreachable", release: "Deploying" };
  return new Map(
    effects.flatMap(({ type, target, amount }) =>
      type === "traffic" || type === "scale"
        ? []
        : [...withoutShapes(design).nodes.values()]
            .filter((node) => isTargetedBy(design, node, target))
            .map(({ id }) => [id, type !== "down" ? labels[type] : amount ? `${amount} down` : "Down"] as const),
    ),
  );
}

function sentenceOf(
  state: SolvedState,
  effects: readonly ScenarioEffect[],
  timed: TimedResult,
  hasFallbacks: boolean,
): Pick<WhatIfAnswer, "outcome" | "result" | "reason"> {
  const { design } = state;
  const { impact, usual } = timed;
  const { recoveryMs, peakBacklog, lostMessages, deadLetters, mayCollapse, journeys } = impact;
  const more = usual.errorRate >= minErrorRate ? " more" : "";
  const errors = errorsOf(design, timed, more);
  const slowdown = slowdownOf(state, timed);
  const others = [
    deadLetters > 1 && `about ${count(deadLetters)} messages are dead-lettered`,
    errors === null && (slowdown ?? (peakBacklog > 0 && `the backlog reaches ${count(peakBacklog)}`)),
    errors === null && hasFallbacks && "some calls fall back",
    lostMessages > 1 && `${count(lostMessages)} messages are lost`,
    recoveryMs === null
      ? "the backlog never drains"
      : recoveryMs >= Math.max(1000, 0.01 * impact.durationMs) && `recovery takes ${duration(recoveryMs)}`,
    mayCollapse.length > 0 && `${formatShortList(nodeNames(design, mayCollapse))} may collapse`,
  ].filter((clause) => clause !== false);
  const failures = effects.filter(({ type }) => type !== "traffic").map((effect) => describeEffect(design, effect));
  const [none, near] = impact.failedRequests > 1 ? ["Almost no", "near"] : ["No", "at"];
  const unchanged =
    more === "" ? `${none} requests fail` : `The error rate stays ${near} ${formatErrorRate(usual.errorRate)}`;
  if (errors === null && others.length === 0) {
    const isBehind = usual.growing.length > 0;
    const backlog = isBehind ? "and no new backlog builds up." : "and no backlog builds up.";
    const reason = failures.length > 0 ? `while ${formatShortList(failures)}.` : backlog;
    return { outcome: more === "" && !isBehind ? "good" : "warning", result: unchanged, reason };
  }
  const slowed = errors === null && slowdown !== null ? mostSlowed(state, impact)?.id : undefined;
  const causes = timedCauses(state, effects, timed, slowed);
  const result = errors === null ? `${unchanged}, but ${joinWithAnd(others)}` : joinWithAnd([errors, ...others]);
  const isBad =
    recoveryMs === null ||
    lostMessages + deadLetters > 1 ||
    journeys.some((each) => failedFraction(each) >= 0.05 || (each.p99Ms === null && !each.isDown));
  const outcome = isBad ? "bad" : "warning";
  return causes.length > 0
    ? { outcome, result, reason: `because ${joinWithAnd(causes)}.` }
    : { outcome, result: `${result}.`, reason: "" };
}

function errorsOf(design: Design, timed: TimedResult, more: string): string | null {
  const { impact } = timed;
  const total = formatErrorRate(totalErrorRate(timed));
  const down = impact.journeys.filter((each) => failedFraction(each) > 0.99).map(({ id }) => journeyName(design, id));
  const isMinor = impact.peakBacklog > 0 && impact.journeys.every((each) => failedFraction(each) < 1e-4);
  if (impact.failedRequests <= 1 || isMinor) return null;
  if (failedFraction(impact) < 0.01 && down.length === 0)
    return `About ${count(impact.failedRequests)}${more} requests fail`;
  if (totalErrorRate(timed) > 0.995) return "All requests fail";
  return `${total} of requests fail${down.length > 0 ? ` (including all of ${formatShortList(down)})` : ""}`;
}

/** Describes a newly missed latency SLO, or a p99 that at least doubles. */
function slowdownOf(state: SolvedState, { impact, settled }: TimedResult): string | null {
  const { design, report } = state;
  const { id = "", p99Ms = null } = mostSlowed(state, impact) ?? {};
  const beforeMs = itemById(report.journeys, id)?.latencyMs.p99 ?? Number.POSITIVE_INFINITY;
  const slo = itemById(report.journeys, id)?.targets.find(({ percentile }) => percentile === 99);
  if ((p99Ms ?? maxRequestWaitMs) >= 2 * beforeMs)
    return `the p99 of ${journeyName(design, id)} ${p99Ms === null ? `exceeds ${duration(maxRequestWaitMs)}` : `rises to ${formatLatency(p99Ms)}`}${slo ? ` (SLO: ${formatDurationMs(slo.ms)})` : ""}`;
  if (impact.failedRequests > 1) return null;
  const missed = report.journeys.find(({ id, targets }) =>
    targets.some(({ met }, index) => met && itemById(settled.report().journeys, id)?.targets[index]?.met === false),
  );
  return missed === undefined ? null : `${journeyName(design, missed.id)} misses its latency SLO`;
}

function listsOf(design: Design, { impact }: TimedResult): readonly AnswerList[] {
  const failing = impact.journeys.filter(({ failedRequests }) => failedRequests > 1).sort(descending(failedFraction));
  // Skip the few requests that blocked callers keep in a queue.
  const backlogs = impact.backlogs.filter(
    ({ peak, broker, recoveryMs }) => peak >= 0.05 * impact.peakBacklog || (broker !== undefined && recoveryMs !== 0),
  );
  return [
    ...list(
      "Failed requests",
      failing.map(
        (each) =>
          `${journeyName(design, each.id)}: ${count(each.failedRequests)} (${formatErrorRate(failedFraction(each))})`,
      ),
    ),
    ...list(
      "Backlogs",
      backlogs.map(({ node, broker, peak, atEnd, recoveryMs }) => {
        const left = atEnd > 0 && atEnd < 0.9 * peak ? `${count(atEnd)} at the end, ` : "";
        const end =
          recoveryMs === null
            ? "never drains"
            : recoveryMs === 0
              ? `drains within the ${duration(impact.durationMs)}`
              : `${left}empty ${duration(recoveryMs)} after it ends`;
        return `${nodeName(design, node)}: up to ${count(peak)} ${broker === undefined ? "requests" : broker === node ? "messages" : `messages in ${nodeName(design, broker)}`}, ${end}`;
      }),
    ),
    ...list(
      "Scaling",
      impact.scaled.map(
        ({ node, from, to, afterMs, isAssumed }) =>
          `${nodeName(design, node)}: ${formatCount(from)} to ${formatCount(to)} instances${isAssumed ? " (assumed)" : ` in ${duration(afterMs)}`}`,
      ),
    ),
  ];
}

function notesOf(
  { design, analysis }: SolvedState,
  effects: readonly ScenarioEffect[],
  timed: TimedResult,
): readonly string[] {
  const { impact, usual, network, settled, undetected, fleets } = timed;
  const names = (ids: readonly string[]): string => formatShortList(nodeNames(design, unique(ids)));
  const stuck = impact.backlogs.filter(({ recoveryMs }) => recoveryMs === null).map(({ node }) => node);
  const behind = stuck.filter((node) => usual.growing.includes(node));
  const excluded = excluding(usual.growing, stuck);
  const open = effects.find(({ type, forMs }) => type !== "cold" && forMs === undefined);
  const deadlineMs = maxOf(network.pools, ({ queue }) =>
    queue.expiring > 0 ? 1000 * queue.settings.maxWaitSeconds : 0,
  );
  const burstable = network.pools.flatMap(({ station, queue }) =>
    station.cpuQuota?.earnsCredits && queue.length > 0 ? queue.settings.node : [],
  );
  const paced = timed.normalNetwork.inboxes.flatMap(({ policy, drainLimits, queue: { settings } }) =>
    policy.maxAttempts &&
    drainLimits.some(({ of }) => of === "limiters") &&
    impact.backlogs.some(({ node }) => node === settings.node)
      ? settings.node
      : [],
  );
  const cold = effects.find(({ type }) => type === "cold");
  const unplaced = listOutages(analysis).flatMap(({ target, withoutZones = [] }) =>
    effects.some((effect) => effect.target === target) ? withoutZones : [],
  );
  const overloaded = overloadedBy(timed);
  const shielded = network.queues.flatMap(({ settings: { node }, arrivals: { value }, capacity }) => {
    const demand = capacity * (itemById(overloaded, node)?.demandUtilization ?? 0);
    return overloaded.length > 1 && value > 1.01 * capacity && value < 0.95 * demand ? node : [];
  });
  const isAuto = (id: string): boolean => itemById(timed.normal.loads(), id)?.autoSized === true;
  const callers = new Set([...withoutShapes(design).edges.values()].map(({ source }) => source));
  const throttled = overloaded.flatMap(({ id, limitBasis }) => (limitBasis && callers.has(id) ? id : []));
  return [
    ...manuallyPromoted(timed).map(
      (id) =>
        `Assumes that an operator promotes a replica of ${names([id])} after ${duration(timed.failovers.get(id) ?? 0)} (manual promotion delay + failover). Reads routed to replicas continue.`,
    ),
    throttled.length > 0 && `Downstream utilization excludes the requests throttled by ${names(throttled)}.`,
    shielded.length > 0 && `The utilization of ${names(shielded)} includes requests that another overload stops first.`,
    usual.errorRate >= minErrorRate &&
      `Counts exclude the ${formatErrorRate(usual.errorRate)} of requests that already fail.`,
    usual.growing.length > 0 &&
      `Normal traffic already overloads ${names(usual.growing.flatMap((node) => usualLimitsOf(timed, node)))}.`,
    excluded.length > 0 && `Totals and recovery exclude the existing backlog of ${names(excluded)}.`,
    behind.length === 0 &&
      stuck.length > 0 &&
      `Retries or a lack of headroom keep ${names(stuck)} overloaded until you shed load. Totals exclude that time.`,
    fleets.some(({ node, lost }) => lost > 0 && !isAuto(node)) &&
      "Assumes that autoscaling replaces failed instances after its reaction and startup times.",
    unplaced.length > 0 && `Assumes no outage for components without zones: ${names(unplaced)}.`,
    fleets.some(({ node }) => isAuto(node)) &&
      `Assumes that auto-sized components add or replace instances within ${duration(assumedScalingMs)}.`,
    effects.some(({ type }) => type === "traffic") &&
      "Assumes that traffic jumps at once. Counts that you set need an autoscaling policy to change.",
    deadlineMs >= maxRequestWaitMs &&
      `Assumes that a request is dropped after ${duration(deadlineMs)} in a queue. One that waits less stalls, but counts as a success.`,
    burstable.length > 0 &&
      `Assumes that no CPU credits are left for ${names(burstable)}. A simulation never runs out of them.`,
    paced.length > 0 &&
      `Assumes that the backlog for ${names(paced)} drains within quotas. Otherwise, more messages run out of attempts.`,
    impact.mayCollapse.length > 0 &&
      `Random timeouts at ${names(impact.mayCollapse)} can open a circuit breaker, which these totals only average or omit. Simulate to count the failed requests.`,
    (impact.recoveryMs ?? 0) > 3_600_000 && "Recovery assumes the current load all day. Off-peak hours shorten it.",
    [...settled.compiled.state.instancesLeft.keys()].some((id) => !undetected.has(id)) &&
      "Assumes that callers other than load balancers avoid a failed instance at once.",
    cold !== undefined &&
      `Assumes that every read misses the cache for ${duration(effectDurationMs(cold))}. To see it warm up, and the effect of coalescing, simulate it.`,
    open !== undefined && `Assumes a duration of ${duration(effectDurationMs(open))}.`,
  ].filter((note) => note !== false);
}
