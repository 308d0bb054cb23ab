import { catalog } from "#library/catalog.ts";
import { journeyVisits } from "#src/analysis/compile/entities/journey-visits.ts";
import { writePathsOf } from "#src/analysis/compile/entities/write-paths.ts";
import { countErrors, describeJourneyImpact } from "#src/analysis/what-if/describe-journey-impact.ts";
import { describeDataLoss } from "#src/analysis/what-if/format-recovery.ts";
import {
  describeBacklogs,
  describeFallbacks,
  describeLoadImpact,
  sentenceCase,
} from "#src/analysis/what-if/format-what-if.ts";
import type { Consequence } from "#src/analysis/what-if/outage-impact-types.ts";
import { addedFailuresPerSecond, failsMoreOften, isWorse } from "#src/analysis/what-if/outcome-change.ts";
import { deployedBase, evaluateVariant } from "#src/analysis/what-if/variant.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, journeyWithVerb, nodeName } from "#src/core/design/names.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { isDown } from "#src/core/engine/model/journey-outcome.ts";
import { findById, joinNonEmpty } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatRateOf } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { minuteMs } from "#src/core/util/time-units.ts";
import type { Impact } from "../../questions/curveball-schema.ts";
import { isGeneric } from "../../questions/question.ts";
import type { TargetedCurveball } from "../../round/prompt-state.ts";
import type { AnalyzedDesign } from "../analyzed-design.ts";
import type { Placement } from "../entities/place-entities.ts";
import { isIn, namesOf } from "../node-queries.ts";
import type { JourneyPath } from "../sketch-reading.ts";
import { isStateful, nodesOn, targetsOf } from "./find-targets.ts";
import type { RepairedDesign } from "./read-repairs.ts";

/** A failure as a what-if question, with the result that the outage table has for it. */
export interface SolvedFailure extends TargetedCurveball, RepairedDesign {
  /** The design before its repairs were read. */
  readonly analyzed: AnalyzedDesign;
  readonly consequence: Consequence;
}

/** One fact of a what-if result, and whether the question tolerates it. */
export interface Finding {
  readonly impact: Impact;
  /** Other predictions that describe the same fact. */
  readonly alsoTrue?: readonly Impact[];
  readonly holds: boolean;
  readonly text: string;
}

interface Situation extends SolvedFailure {
  readonly path: JourneyPath;
  readonly name: string;
  readonly isWrite: boolean;
  readonly isDurable: boolean;
}

/** Without an RTO, this separates an automatic failover from one that waits for an operator. */
const maxFailoverMs = 5 * minuteMs;

/** Lists what the result says about one journey. `isDurable` means that its writes can't be lost. */
export function listFindings(solved: SolvedFailure, path: JourneyPath, isDurable: boolean): readonly Finding[] {
  const { design, consequence } = solved;
  const onPath = <Item extends { readonly node: string }>(items: readonly Item[]): readonly Item[] =>
    items.filter(({ node }) => nodesOn(path).includes(ownerId(node)));
  const own: Consequence = {
    ...consequence,
    saturated: onPath(consequence.saturated),
    moreLoaded: [],
    backlogs: onPath(consequence.backlogs),
    dataLosses: onPath(consequence.dataLosses),
    dropped: onPath(consequence.dropped),
    goneWithout: onPath(consequence.goneWithout),
    fallbacks: targetsOf(solved.effects).some((id) => nodesOn(path).includes(id)) ? consequence.fallbacks : [],
  };
  const name = journeyPhrase(design, path.journey);
  const isWrite = design.journeys.get(path.journey)?.operation === "write";
  const situation = { ...solved, consequence: own, path, name, isWrite, isDurable };
  const lasting = findLastingImpact(situation);
  if (lasting?.impact === "fails" && !lasting.holds) return [lasting, ...findDataLosses(situation)];
  const first = lasting ?? findSlowdown(situation) ?? findFailover(situation);
  const later = [...findDataLosses(situation), ...findDelays(situation), ...findSkippedWork(situation)];
  if (first !== null) return [first, ...later];
  const details = describeFallbacks(design, { ...own, dropped: [] });
  if (later.length === 0) return [survive(situation, details)];
  const isWorkDone = later.every(({ impact, alsoTrue }) => impact !== "stalls" && !alsoTrue?.includes("stalls"));
  const succeeds = `${journeyWithVerb(design, path.journey, "succeeds", "succeed")}.`;
  return [{ impact: isWorkDone ? "nothing" : "stalls", holds: true, text: succeeds }, ...later];
}

export function findLostRecords(design: Design, { journey }: JourneyPath, { entity, holders }: Placement): Finding {
  const fails = journeyWithVerb(design, journey, "fails", "fail");
  const text = `${fails}, because the only copy of the ${entity.plural} was in ${namesOf(design, holders)}.`;
  return { impact: "fails", alsoTrue: ["loses-data"], holds: false, text };
}

function survive({ design, path, consequence: { loss } }: Situation, details: readonly string[]): Finding {
  const finding = {
    impact: "nothing",
    holds: true,
    text: [`${journeyWithVerb(design, path.journey, "keeps", "keep")} working.`, ...details].join(" "),
  } as const;
  // The result omits the requests in progress on a failed instance, and the delay of replicas and polling jobs.
  const isBackground = path.laterNodes.includes(loss.target);
  if (loss.scope === "instance" && nodesOn(path).includes(loss.target))
    return { ...finding, alsoTrue: isBackground ? ["failover", "stalls"] : ["failover"] };
  const pauses = loss.scope === "part" && isBackground && details.length === 0;
  const text = `${finding.text} The background work of ${nodeName(design, loss.target)} waits until it's back.`;
  return pauses ? { ...finding, text, alsoTrue: ["stalls"] } : finding;
}

function findLastingImpact(situation: Situation): Finding | null {
  const { design, consequence, path, effects } = situation;
  const own = findById(consequence.journeys, path.journey);
  if (own === undefined) return null;
  const impact = failsMoreOften(own) ? "fails" : "slow";
  const rate = impact === "fails" ? ` (${formatRateOf(addedFailuresPerSecond(own))} fail)` : "";
  const summary = `${sentenceCase(describeJourneyImpact(design, own))}${rate}.`;
  const waitedFor = consequence.saturated.filter(({ node }) => path.nodes.includes(ownerId(node)));
  const causes = describeLoadImpact(design, { ...consequence, saturated: waitedFor });
  // Whether an overload or a slowdown shows as errors or as latency depends on timeouts and queue limits.
  const isQueued = isWorse(own) && (waitedFor.length > 0 || effects[0]?.type === "slow");
  return {
    impact,
    ...(isQueued && { alsoTrue: [impact === "fails" ? "slow" : "fails"] }),
    ...tolerateMisses(situation, [summary, ...causes], isDown(own.after)),
  };
}

/** The result lists only SLOs that are newly missed, so a journey that meets none needs its p99 compared. */
function findSlowdown(situation: Situation): Finding | null {
  const { analysis, effects, path, name } = situation;
  if (!effects.some(({ type }) => type === "slow")) return null;
  const [before, after] = [[], effects].map((applied) =>
    itemById(
      evaluateVariant(deployedBase(analysis, catalog), { effects: applied })?.report().journeys ?? [],
      path.journey,
    ),
  );
  const beforeMs = before?.latencyMs.p99;
  const afterMs = after?.latencyMs.p99;
  if (before?.targets.some(({ met }) => met) || !beforeMs || !afterMs || afterMs <= 2 * beforeMs) return null;
  const text = `The p99 latency of ${name} goes from ${formatDurationMs(beforeMs)} to ${formatDurationMs(afterMs)}.`;
  return { impact: "slow", ...tolerateMisses(situation, [text], false) };
}

/** If stale data is acceptable, it's enough that a cache in front of the failed component still serves its hits. */
function tolerateMisses(
  { analysis: { compiled }, design, consequence, curveball, effects, path }: Situation,
  sentences: readonly string[],
  isJourneyDown: boolean,
): Pick<Finding, "holds" | "text"> {
  const { originsOf } = writePathsOf(compiled, null);
  const visits = journeyVisits(compiled)[compiled.model.journeyIds.indexOf(path.journey)] ?? [];
  const origins = visits.flatMap(({ node }) => (node === null ? [] : originsOf(node)));
  const isCached = origins.some(({ node }) => targetsOf(effects).includes(node.id));
  const holds = curveball.accepts === "stale" && isCached && !isJourneyDown;
  const others = consequence.journeys
    .filter((other) => other.id !== path.journey && failsMoreOften(other))
    .map((other) => describeJourneyImpact(design, other));
  const elsewhere = others.length === 0 ? [] : [`Separately, ${others.join("; ")}.`];
  const tolerance = holds
    ? ["Those are only its cache misses, and this question accepts stale data.", ...elsewhere]
    : [];
  return { holds, text: [...sentences, ...tolerance].join(" ") };
}

function findFailover({ design, consequence, path }: Situation): Finding | null {
  const { transition: brief = consequence.interruption } = consequence;
  if (brief === null) return null;
  const phases = (brief.phases ?? [brief]).flatMap(({ journeys }) => findById(journeys, path.journey) ?? []);
  if (phases.length === 0) return null;
  const failed = countErrors(brief, (journey) => (journey.id === path.journey ? addedFailuresPerSecond(journey) : 0));
  const during = `during the ${formatDurationMs(brief.lastsMs)} failover`;
  const errors = `${formatCount(Math.round(failed))} ${Math.round(failed) === 1 ? "error" : "errors"}`;
  const harm =
    failed >= 1
      ? `${journeyWithVerb(design, path.journey, "gets", "get")} ${errors} ${during}, and none after it.`
      : `${journeyWithVerb(design, path.journey, "is", "are")} slow ${during}.`;
  const limitMs = design.requirements.recoveryTimeObjectiveMs ?? maxFailoverMs;
  const holds = brief.lastsMs <= limitMs;
  const limit = !holds && `A failover must take at most ${formatDurationMs(limitMs)}.`;
  const text = joinNonEmpty([harm, limit], " ");
  // A service's other instances keep answering.
  const isPartial = consequence.loss.scope === "instance" && !isStateful(design, consequence.loss.target);
  const alsoTrue: readonly Impact[] = failed < 1 ? ["slow", "nothing"] : isPartial ? ["nothing"] : [];
  return { impact: "failover", holds, text, alsoTrue };
}

/** If the question doesn't say whether the writes matter, their loss passes, but it isn't called acceptable. */
function findDataLosses({ design, consequence, isWrite, isDurable }: Situation): readonly Finding[] {
  return (isWrite ? consequence.dataLosses : []).map((loss) => {
    const holds = loss.meetsRecoveryPoint ?? !isDurable;
    const tolerance = holds ? loss.meetsRecoveryPoint && "That meets the RPO." : "These writes can't be lost.";
    return { impact: "loses-data", holds, text: joinNonEmpty([describeDataLoss(design, loss), tolerance], " ") };
  });
}

function findDelays({ design, consequence, curveball, path, isWrite }: Situation): readonly Finding[] {
  const { accepts } = curveball;
  const { backlogs, saturated, fallbacks, loss } = consequence;
  const behind = saturated.filter(({ node }) => path.laterNodes.includes(node) && backlogs.length === 0);
  const parked = fallbacks.filter(
    ({ node }) => isIn(design, node, "broker") && !isIn(design, loss.target, "broker") && backlogs.length === 0,
  );
  const sentences = [
    ...describeBacklogs(design, consequence),
    ...describeLoadImpact(design, { ...consequence, saturated: behind }),
    ...parked.map(({ node }) => `Its work waits in ${nodeName(design, node)}.`),
  ];
  if (sentences.length === 0) return [];
  // A queue can't answer a read.
  const holds = (accepts === "delay" || accepts === "skip") && (isWrite || parked.length === 0);
  // Only a question's author knows that the work can wait.
  const tolerance = holds ? !isGeneric(curveball) && "This work can wait." : "This work can't wait.";
  const text = joinNonEmpty([...sentences, tolerance], " ");
  const isLossy = backlogs.some(({ lostMessages, runsOutOfAttempts }) => lostMessages > 0 || runsOutOfAttempts);
  return [{ impact: "stalls", holds, text, ...(isLossy && { alsoTrue: ["loses-data"] }) }];
}

function findSkippedWork({ design, consequence, curveball, effects, path, isWrite }: Situation): readonly Finding[] {
  // The result counts a failed optional call to a cache as a miss, but a write skips a lock or a counter that way.
  const skipped = targetsOf(effects.filter(({ type, amount }) => type === "down" && !amount)).filter(
    (id) => nodesOn(path).includes(id) && edgesTo(design, id).some(({ settings }) => settings?.["optional"]),
  );
  const canSkip = curveball.accepts === "skip" || !isWrite;
  const sentences = [
    ...describeFallbacks(design, { ...consequence, fallbacks: [], goneWithout: [] }),
    ...(canSkip || consequence.dropped.length > 0 ? [] : skipped).map((id) => `It skips ${nodeName(design, id)}.`),
  ];
  if (sentences.length === 0) return [];
  const holds = curveball.accepts === "skip";
  const text = [...sentences, `This work ${holds ? "can" : "can't"} be dropped.`].join(" ");
  // Without a dropped message, the request only goes without a call.
  return [
    {
      impact: "loses-data",
      alsoTrue: consequence.dropped.length > 0 ? ["stalls"] : ["stalls", "nothing"],
      holds,
      text,
    },
  ];
}
