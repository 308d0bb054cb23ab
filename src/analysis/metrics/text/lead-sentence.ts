import { kindDirectory } from "#library/catalog.ts";
import { formatOmissions } from "#src/analysis/compile/results/omissions.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName, nodeNames } from "#src/core/design/names.ts";
import { journeySources } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { componentState } from "#src/core/results/component-state.ts";
import { designOutcome } from "#src/core/results/design-outcome.ts";
import type { HeadlineReport, NodeHeadline } from "#src/core/results/headline-report.ts";
import { isThrottled, withReplicaLoads } from "#src/core/results/loads-report.ts";
import type { Overload } from "#src/core/results/verdict-report.ts";
import { passesAsRead } from "#src/core/results/verdict-report.ts";
import { excluding, findById, idsOf, joinNonEmpty, lookUpAll, sumBy, unique } from "#src/core/util/collections.ts";
import { capitalize, formatRateOf, inSentence } from "#src/core/util/format.ts";
import { required } from "#src/core/util/required.ts";
import { hasDefaultLimit } from "../assumed-limits.ts";
import { type DecidingGuess, decidingGuess, formatGuess } from "../deciding-guess.ts";
import { equallyLoaded, limitSubject, namesBySet, startSentence, subjectOfAll } from "../equal-components.ts";
import { guessedFlowOf } from "../guessed-flow.ts";
import {
  bottleneckOf,
  formatMaxThroughput,
  isLimitPending,
  limitsOf,
  maxThroughputOf,
  peakRateOf,
  unlimitedUpTo,
} from "../headline-metrics.ts";
import { isFailing } from "../worst-journey.ts";
import { describeUnread } from "./describe-unread.ts";
import { describeUnsolved } from "./describe-unsolved.ts";
import {
  describePartialCoverage,
  describeThrottling,
  describeUnprocessed,
  failureLabels,
  formatExceededLimit,
  formatFailure,
  formatLimitCause,
  formatRateAtLoad,
  formatTimeout,
  formatVerdict,
  journeysMissingSlos,
  mostThrottledOf,
  sloBeforeOverloads,
  verdictStatus,
} from "./format-verdict.ts";
import { describeOutcome } from "./outcome-text.ts";
import { describeShardQueries } from "./shard-queries.ts";
import { formatLimitingResource } from "./utilization-text.ts";

/** The answer that the editor, the CLI, and the report open with. Each text is made of whole sentences. */
export interface LeadSentence {
  readonly tone: "plain" | "near" | "over";
  readonly title: string;
  /** The evidence for a problem, or the first limit of a healthy design. */
  readonly detail: string;
  /** The guess that decides the answer. `detail` ends with it. */
  readonly guess: DecidingGuess | null;
  readonly caveat: string | null;
  /** The ID of the component that the answer is about. */
  readonly node: string | null;
}

type Answer = Omit<LeadSentence, "caveat" | "guess"> & {
  readonly note?: string;
  readonly guess?: DecidingGuess | null;
};

export function leadSentence(design: Design, report: HeadlineReport): LeadSentence {
  const { note, guess = null, ...answer } = withUnreadFirst(design, report, answerOf(design, report));
  const { isPartial, unreached } = report.verdict.coverage;
  // Even a few idle components matter in an import, whose source may only fail to show their callers.
  const idle = unreached.filter((id) => design.nodes.get(id)?.from);
  const caveats = [
    guessedFlowOf(design, report).caveat,
    note,
    peakRateOf(report) > 0 && describePartialCoverage(design, report.verdict),
    !isPartial && idle.length > 0 && `No traffic reaches ${formatNameList(nodeNames(design, idle), 2)}.`,
    describeSilentCallers(design, report),
    describeUnprocessed(design, report),
    describeThrottling(design, report),
    report.omitted && formatOmissions(design, report.omitted),
  ].filter((sentence) => sentence && !answer.detail.startsWith(sentence));
  return { ...answer, guess, caveat: joinNonEmpty(caveats, " ") || null };
}

export function formatLead(design: Design, report: HeadlineReport): string {
  const { title, detail, caveat } = leadSentence(design, report);
  return joinNonEmpty([title, detail, caveat], " ");
}

export function needsFix({ verdict, nodes }: HeadlineReport): boolean {
  return !passesAsRead(verdict) || nodes.some(isThrottled);
}

/** A failure on incomplete input still counts, but a success proves nothing. */
function withUnreadFirst(design: Design, report: HeadlineReport, answer: Answer): Answer {
  const unread = describeUnread(design);
  if (unread === null) return answer;
  if (!needsFix(report)) return { ...unread, tone: "near", node: null };
  return { ...answer, ...unread, guess: null, note: asNote(answer) };
}

const asNote = ({ title, detail, note }: Answer): string => joinNonEmpty([title, detail, note], " ");

/** Names the clients, and the typed or drawn components without a caller, whose connections carry nothing. */
function describeSilentCallers(design: Design, report: HeadlineReport): string | null {
  const { isPartial, unreached } = report.verdict.coverage;
  if (isPartial || peakRateOf(report) === 0) return null;
  const calls = [...design.edges.values()].filter(({ drawnOnly }) => !drawnOnly);
  const callers = new Set(calls.map(({ source }) => source));
  const called = new Set(calls.map(({ target }) => target));
  const senders = new Set(journeySources(design));
  const silent = lookUpAll(design.nodes, [...callers]).filter(({ id, kind, from }) =>
    kindDirectory.isSource(kind) ? !senders.has(id) : !from && !called.has(id) && unreached.includes(id),
  );
  const names = nodeNames(design, idsOf(silent));
  return names.length === 0 ? null : `No traffic comes from ${formatNameList(names, 2)}.`;
}

function answerOf(design: Design, report: HeadlineReport): Answer {
  const { verdict } = report;
  const warn = (title: string, detail: string): Answer => ({ tone: "near", title, detail, node: null });
  const unsolved = describeUnsolved(design, report);
  if (unsolved !== null) return warn(`${unsolved.summary}.`, `${unsolved.cause}.`);
  if (!passesAsRead(verdict)) return failureOf(design, report);
  if (peakRateOf(report) === 0) {
    const isUnconnectedImport = design.edges.size === 0 && [...design.nodes.values()].some(({ from }) => from);
    const detail = `${isUnconnectedImport ? "Connect the components and set" : "Set"} a request rate to find the limits.`;
    return { tone: "plain", title: "No traffic yet.", detail, node: null };
  }
  const coverage = describePartialCoverage(design, verdict);
  if (coverage !== null) return warn("Traffic misses part of this design.", coverage);
  const throttled = mostThrottledOf(report);
  if (throttled === undefined) return healthyAnswer(design, report);
  const title = `${nodeName(design, throttled.id)} rejects requests.`;
  const guess = decidingGuess(design, report, throttled.id);
  const detail = joinNonEmpty([`${formatExceededLimit(design, throttled)}.`, describeGuess(guess)], " ");
  return { tone: "near", title, detail, guess, node: ownerId(throttled.id) };
}

const describeGuess = (guess: DecidingGuess | null): string | null => guess && `This assumes ${formatGuess(guess)}.`;

const failureTitles: Readonly<Record<string, string>> = {
  [failureLabels.loop]: "Calls loop forever",
  [failureLabels.failing]: "Requests fail",
  [failureLabels.overloaded]: "Requests fail",
  [failureLabels.unstable]: "Retries make this design unstable",
  [failureLabels.mayBeUnstable]: "Retries may make this design unstable",
};

function failureOf(design: Design, report: HeadlineReport): Answer {
  const { overloads: [first] = [], unboundedLoopEdge, collapse, failing } = report.verdict;
  const overload = first && unboundedLoopEdge === undefined ? overloadAnswer(design, report, first) : undefined;
  if (overload !== undefined && sloBeforeOverloads(design, report) === undefined) return overload;
  const verdict = formatVerdict(design, report);
  const problem = failureTitles[verdict] ?? verdict;
  const node = collapse?.node ?? failing?.timeout?.callee;
  const detail = `${formatFailure(design, report, true)}.`;
  return {
    tone: overload || verdictStatus(design, report) === "missed" ? "over" : "near",
    title: overload?.node ? `${problem}, and ${describeOverloaded(design, report, overload.node)}.` : `${problem}.`,
    detail,
    ...(overload && { note: asNote(overload) }),
    node: node === undefined ? null : ownerId(node),
  };
}

function describeOverloaded(design: Design, report: HeadlineReport, id: string): string {
  const { name, count } = limitSubject(design, report, id);
  return `${name} ${count === 1 ? "is" : "are"} overloaded`;
}

function overloadAnswer(design: Design, report: HeadlineReport, overload: Overload): Answer {
  const cause = required(findById(report.nodes, overload.node), "overloaded component");
  const node = ownerId(cause.id);
  const members = equallyLoaded(design, report, node);
  const others = excluding(overloadedComponents(report), members);
  const timeout = report.verdict.overloadTimeout;
  const retries = cause.retryZone === "unstable" ? ", and retries add load" : "";
  const reason =
    timeout &&
    !cause.limitBasis &&
    `${formatTimeout(design, timeout)}, so even the requests that ${members.length === 1 ? "it handles" : "they handle"} fail${retries}.`;
  const first = others.find((id) => id === bottleneckOf(report) && !saturatesFirst(report, node));
  const missing = journeysMissingSlos(report.verdict, overload);
  const notes = [
    others.length > 0 && `Also overloaded: ${formatNameList(namesBySet(design, others), 2)}.`,
    first &&
      `${startSentence(limitSubject(design, report, first), "saturates first, so it limits", "saturate first, so they limit")} max throughput.`,
    describeOtherMisses(design, report, node, missing),
  ];
  const [only = ""] = missing;
  const misses =
    missing.length === 1 ? `${journeyName(design, only)} misses its SLO` : `${missing.length} journeys miss their SLOs`;
  const subject = `${startSentence(subjectOfAll(design, members), "is", "are")} overloaded`;
  const title = missing.length === 0 ? `${subject}.` : `${subject}, so ${misses}.`;
  const effect = report.journeys.some((journey) => isFailing(report.verdict, journey))
    ? `Overall, ${describeOutcome(designOutcome(report.journeys))}.`
    : "This fails no requests.";
  const guess = decidingGuess(design, report, cause.id);
  return {
    tone: "over",
    title: slosBeforeQuota(design, report, node) ?? title,
    detail: joinNonEmpty(
      [describeOverload(design, report, cause, members.length), reason, effect, describeGuess(guess)],
      " ",
    ),
    guess,
    note: joinNonEmpty(notes, " "),
    node,
  };
}

/** The title counts only the journeys that its own component affects. */
function describeOtherMisses(
  design: Design,
  { verdict }: HeadlineReport,
  node: string,
  counted: readonly string[],
): string | null {
  const others = verdict.overloads?.filter((overload) => ownerId(overload.node) !== node) ?? [];
  const missing = unique(others.flatMap((overload) => journeysMissingSlos(verdict, overload)));
  const names = excluding(missing, counted).map((id) => journeyName(design, id));
  if (names.length === 0) return null;
  const misses = names.length === 1 ? "misses its SLO" : "miss their SLOs";
  return `${formatNameList(names, 2)} ${misses} because of another overload.`;
}

/** The SLOs that the user set lead if they're met, and only default quotas that slow no request are exceeded. */
function slosBeforeQuota(design: Design, report: HeadlineReport, id: string): string | null {
  const { slos, overloads = [] } = report.verdict;
  const isDefaultQuota = ({ node, journeys }: Overload): boolean =>
    journeys.length === 0 &&
    findById(report.nodes, node)?.limitBasis !== undefined &&
    hasDefaultLimit(design, report, node);
  if (slos.length === 0 || !slos.every(({ met }) => met) || !overloads.every(isDefaultQuota)) return null;
  const rate = formatRateOf(sumBy(report.journeys, ({ offeredPerSecond }) => offeredPerSecond));
  const objectives = slos.length === 1 ? "its SLO" : "its SLOs";
  return `Meets ${objectives} at ${rate}, but ${nodeName(design, id)} exceeds its default quota.`;
}

/** Includes a tie, which is any difference that two displayed digits can't show. */
function saturatesFirst(report: HeadlineReport, id: string): boolean {
  const { breakingLoads } = limitsOf(report);
  const lowest = breakingLoads[0]?.load ?? 0;
  return breakingLoads.some(({ node, load }) => ownerId(node) === id && load <= 1.01 * lowest);
}

/** Returns the IDs of the overloaded components, worst first. A database stands for its replicas. */
export function overloadedComponents({ verdict: { overloads = [] } }: HeadlineReport): readonly string[] {
  return unique(overloads.map(({ node }) => ownerId(node)));
}

function describeReachedLimit(design: Design, cause: NodeHeadline, subject: string): string {
  const limit = formatExceededLimit(design, cause, subject);
  const isExceeded = componentState({ utilization: cause.demandUtilization, limitBasis: "quota" }) === "overloaded";
  return isExceeded
    ? `${limit}.`
    : `${limit}. That leaves too little headroom for bursts and retries, so its callers fall behind.`;
}

function describeOverload(design: Design, report: HeadlineReport, cause: NodeHeadline, count: number): string {
  const subject = count === 1 ? "It" : "Each";
  if (cause.limitBasis !== undefined) return describeReachedLimit(design, cause, subject);
  const card = required(findById(withReplicaLoads(report.nodes), ownerId(cause.id)), "overloaded component");
  const point = report.breakingLoads.find(({ node }) => node === cause.id);
  if (point?.edge != null && point.load <= report.load)
    return `${subject} runs out of ${formatLimitingResource(design, point)} at a load of ${formatRateAtLoad(report, point.load)}.`;
  const load = saturates(card.demandUtilization) ? describeNodeLoad(card, subject) : null;
  const queueing = `${subject} gets ${formatRateOf(card.demandPerSecond)}, and requests wait for it faster than it completes them.`;
  return joinNonEmpty([load ?? queueing, describeShardQueries(report, card.id)], " ");
}

/** A smaller imbalance disappears in the rounding of a capacity. */
const minImbalance = 1.05;

/**
 * Example: "It gets 12,000 req/s and handles about 5,600." Returns null if the component is idle or has no limit.
 * The capacity has the digits of the demand, as in the tables, so that their ratio is the utilization.
 */
export function describeNodeLoad(row: NodeHeadline, subject = "It"): string | null {
  const { demandPerSecond, demandUtilization } = row;
  const capacity = demandPerSecond / demandUtilization;
  if (!(capacity > 0 && Number.isFinite(capacity))) return null;
  const demand = formatRateOf(demandPerSecond);
  if (formatRateOf(capacity) === demand) return `${subject} gets ${demand}, which takes all of its capacity.`;
  const verb = saturates(demandUtilization) ? "handles" : "can handle";
  const format = (limit: number): string => withoutUnitOf(demand, formatRateOf(limit));
  const load = `${subject} gets ${demand} and ${verb} about ${format(capacity)}`;
  const imbalance = row.imbalance?.busiestOverMean ?? 1;
  if (!saturates(demandUtilization) || imbalance <= minImbalance) return `${load}.`;
  // Past that point, the other instances still complete more requests.
  return `${load} before its busiest instance saturates, or ${format(capacity * imbalance)} with all of them busy.`;
}

/** Drops the unit of the second rate in a sentence, if it repeats that of the first. */
function withoutUnitOf(first: string, second: string): string {
  const unit = first.slice(first.search(/\s\S+$/));
  return second.endsWith(unit) ? second.slice(0, -unit.length) : second;
}

function healthyAnswer(design: Design, report: HeadlineReport): Answer {
  const rate = formatRateOf(sumBy(report.journeys, ({ offeredPerSecond }) => offeredPerSecond));
  const slos = report.verdict.slos.length === 0 ? "" : ` and ${inSentence(formatVerdict(design, report))}`;
  const limits = limitsOf(report);
  const node = limits.loadLimit?.node;
  const hasLimit = limits.loadLimit !== null && !isLimitPending(report);
  const bottleneck = node ?? limits.breakingLoads[0]?.node;
  const guess = hasLimit && bottleneck !== undefined ? decidingGuess(design, report, bottleneck, limits) : null;
  const isAtLimit = verdictStatus(design, report) === "near";
  return {
    tone: isAtLimit ? "near" : "plain",
    title: isAtLimit ? `Has no headroom at ${rate}.` : `Handles ${rate}${slos}.`,
    detail: describeLimitAndGuess(design, report, rate, guess),
    guess,
    node: node == null ? null : ownerId(node),
  };
}

function describeLimitAndGuess(
  design: Design,
  report: HeadlineReport,
  rate: string,
  guess: DecidingGuess | null,
): string {
  const limit = describeFirstLimit(design, report, rate);
  if (guess === null) return limit;
  const { loadLimit } = limitsOf(report);
  if (loadLimit?.cause === "saturation" && loadLimit.node !== null && roundsGuessDown(report, guess))
    return `${startWithLimit(design, report, loadLimit.node)} the first limit, at an assumed ${formatGuess(guess)}.`;
  return `${limit.slice(0, -1)}, assuming ${formatGuess(guess)}.`;
}

/** Whether max throughput is the guessed capacity itself, so that a sentence with both would give it two values. */
function roundsGuessDown(report: HeadlineReport, { target, unit, value }: DecidingGuess): boolean {
  if (target.type !== "setting" || unit !== "req/s") return false;
  const isSameRate = Math.abs((maxThroughputOf(report) ?? 0) / value - 1) < 0.01;
  return isSameRate && formatMaxThroughput(report) !== formatRateOf(value);
}

function describeNextSaturation(design: Design, report: HeadlineReport): string {
  const next = report.withScaling?.nextSaturation;
  if (next === undefined) return "";
  const rate = formatRateAtLoad(report, next.load);
  const { name, count } = limitSubject(design, report, ownerId(next.node));
  return ` Auto-sizing stops helping at about ${rate} in total, when ${name} ${count === 1 ? "saturates" : "saturate"}.`;
}

function startWithLimit(design: Design, report: HeadlineReport, id: string): string {
  return startSentence(limitSubject(design, report, ownerId(id)), "is", "are");
}

function describeFirstLimit(design: Design, report: HeadlineReport, rate: string): string {
  if (isLimitPending(report)) return "Finding the first limit.";
  const checked = unlimitedUpTo(report);
  if (checked !== null)
    return `With auto-sizing, there's no limit up to ${formatRateAtLoad(report, checked)}.${describeNextSaturation(design, report)}`;
  const { loadLimit } = limitsOf(report);
  if (loadLimit === null) return "No component limits its throughput.";
  const subject =
    loadLimit.cause === "saturation" && loadLimit.node !== null
      ? startWithLimit(design, report, loadLimit.node)
      : `${capitalize(formatLimitCause(design, report, loadLimit))} is`;
  // If the component gets only part of the load, the limit mustn't read as its own capacity.
  const demand = findById(report.nodes, loadLimit.node)?.demandPerSecond;
  const count = equallyLoaded(design, report, loadLimit.node ?? "").length;
  const isWhole = demand === undefined || formatRateOf(count * demand) === rate;
  const limit = isWhole ? withoutUnitOf(rate, formatMaxThroughput(report)) : `${formatMaxThroughput(report)} in total`;
  const bottleneck = loadLimit.node === null ? bottleneckOf(report) : null;
  const cause = bottleneck === null ? "" : ` ${startWithLimit(design, report, bottleneck)} the bottleneck.`;
  return `${subject} the first limit, at ${loadLimit.isUpperBound ? "no more than" : "about"} ${limit}.${cause}`;
}
