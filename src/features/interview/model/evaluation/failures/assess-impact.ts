import { catalog } from "#library/catalog.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { DesignEdge, ScenarioEffect } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { formatShare } from "#src/core/metrics/text/outcome-text.ts";
import type { JourneyReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { isOverloaded, isOverloadedOrBlocked } from "#src/core/results/loads-report.ts";
import type { AnswerMark } from "#src/core/results/what-if-answer.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { formatDurationMs, formatUtilization } from "#src/core/util/format.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { evaluateVariant } from "#src/core/what-if/variant.ts";
import type { Impact } from "../../questions/curveball-schema.ts";
import type { TargetedCurveball } from "../../round/prompt-state.ts";
import type { AnalyzedDesign } from "../analyzed-design.ts";
import { isIn, namesOf, quoteJourney } from "../node-queries.ts";
import { overloadFailure } from "../overloaded-nodes.ts";
import type { JourneyPath } from "../sketch-reading.ts";
import { findStandby, isOptionalCache, isRead } from "./find-standby.ts";
import { nodesOn, targetsOf } from "./find-targets.ts";

interface Verdict {
  readonly impact: Impact;
  readonly holds: boolean;
  /** An explanation without a trailing period. */
  readonly found: string;
}

export interface JourneyImpact extends Verdict {
  readonly journey: string;
  /** The busiest of the journey's components that the failure puts more load on. */
  readonly busiest: NodeReport | undefined;
  /** How to relieve an overload, if there is one. */
  readonly scaling: string | undefined;
  /** The consequences to show on the canvas. */
  readonly marks: readonly AnswerMark[];
}

interface Situation extends TargetedCurveball {
  readonly before: AnalyzedDesign;
  readonly path: JourneyPath;
  readonly was: JourneyReport;
  readonly now: JourneyReport;
  readonly standby: string | undefined;
  /** IDs of the journey's components that are down, and that nothing replaces. */
  readonly down: readonly string[];
  readonly overloaded: readonly NodeReport[];
  /** The most overloaded component that requests wait for. */
  readonly bottleneck: NodeReport | undefined;
  /** IDs of the components that a request can't succeed without. */
  readonly required: ReadonlySet<string>;
}

const journeyLabels: Readonly<Record<Impact, string>> = {
  nothing: "Working",
  stalls: "Work stalls",
  slow: "Too slow",
  fails: "Requests fail",
};

const minGrowth = 1.05;

const isOutage = ({ type, amount }: ScenarioEffect): boolean =>
  type === "down" ? amount === undefined : type === "errors" && (amount ?? 1) === 1;

/** Decides how a failure affects one journey. The prediction, the pass check, and the canvas all show this result. */
export function assessImpact(
  before: AnalyzedDesign,
  failure: TargetedCurveball,
  path: JourneyPath,
): JourneyImpact | null {
  const { design } = before;
  const { curveball, effects } = failure;
  const { journey } = path;
  const standbys = effects.map((effect) => {
    const id = findStandby(before, path, effect, curveball);
    // The store behind a cache gets all of its reads, so the outage must be analyzed.
    const isOrigin =
      id && isOutage(effect) && isIn(design, id, "store") && isOptionalCache(before, path, effect.target ?? "");
    return isOrigin || effects.some((other) => other !== effect && other.target === id) ? undefined : id;
  });
  const uncovered = effects.filter((_, index) => standbys[index] === undefined);
  // A read has no reason to wait for the event that it publishes.
  const required = follow(
    before,
    path,
    ({ target, settings }) =>
      path.nodes.includes(target) &&
      !settings?.["optional"] &&
      !(isRead(before, path) && isIn(design, target, "broker")),
  );
  const applied = uncovered
    .filter(({ target = "" }) => required.has(target) || !path.nodes.includes(target))
    .map((effect): ScenarioEffect => (isOutage(effect) ? { ...omit(effect, "amount"), type: "down" } : effect));
  const [normal, after] = [[], applied].map((whatIfEffects) =>
    evaluateVariant({ design, catalog, whatIfEffects })?.report(),
  );
  const [was, now] = [normal, after].map((report) => report && itemById(report.journeys, journey));
  if (!after || !was || !now) return null;

  const used = nodesOn(path);
  const down = targetsOf(uncovered.filter(isOutage)).filter(
    (id) => used.includes(id) && !isOptionalCache(before, path, id),
  );
  // An overload that the failure doesn't cause fails the diagram's own conditions instead.
  const isBusier = (node: NodeReport): boolean => {
    const usual = itemById(before.report.nodes, node.id);
    const fallsBehind = isOverloadedOrBlocked(node) && !(usual && isOverloadedOrBlocked(usual));
    return fallsBehind || node.demandUtilization > minGrowth * (usual?.demandUtilization ?? 0);
  };
  const running = after.nodes.filter(({ id }) => used.includes(ownerId(id)) && !down.includes(id));
  const standby = standbys.find(Boolean);
  // An overloaded component can't take over from another one.
  const failsAsStandby = (node: NodeReport): boolean =>
    node.id === standby && !targetsOf(effects).includes(standby) && isOverloadedOrBlocked(node);
  const loaded = running.filter((node) => isBusier(node) || failsAsStandby(node));
  const overloaded = loaded.filter(isOverloadedOrBlocked);
  const blocking = overloaded.filter(({ id }) => required.has(ownerId(id)));
  const busiest = maxBy(blocking.length > 0 ? blocking : loaded, (node) => node.demandUtilization);
  const bottleneck = blocking.length > 0 ? busiest : undefined;
  const situation = { ...failure, before, path, was, now, standby, down, overloaded, bottleneck, required };
  const verdict =
    findErrors(situation) ?? findSlowdown(situation) ?? findStall(situation) ?? explainSurvival(situation);
  const marks = [
    // A component without a mark would keep showing its normal load. A later mark replaces an earlier one.
    ...after.nodes
      .filter(isBusier)
      .flatMap((node) => (targetsOf(effects).includes(ownerId(node.id)) ? [] : { ...markLoad(node), role: null })),
    ...after.journeys.flatMap(({ id, offeredPerSecond }) =>
      offeredPerSecond > minGrowth * (itemById(before.report.journeys, id)?.offeredPerSecond ?? 0)
        ? mark(design.journeys.get(id)?.source ?? "", "More traffic", "changed")
        : [],
    ),
    ...loaded.filter(({ state }) => state !== "ok").map(markLoad),
    ...path.nodes
      .slice(0, 1)
      .map((id) => mark(id, journeyLabels[verdict.impact], verdict.impact === "nothing" ? "changed" : "affected")),
    ...(standby && verdict.holds ? [mark(standby, "Failover", "changed")] : []),
  ];
  const scaling =
    overloaded.length > 0 && down.length === 0
      ? overloadFailure({ ...before, report: after }, busiest?.blockedBy ?? busiest?.id).advice
      : undefined;
  return { ...verdict, journey, busiest: down.length === 0 ? busiest : undefined, scaling, marks };
}

function mark(node: string, label: string, role: AnswerMark["role"]): AnswerMark {
  return { node, label, role, utilization: null };
}

const markLoad = (node: NodeReport): AnswerMark => ({
  ...mark(
    ownerId(node.id),
    node.blockedBy ? "Blocked" : `${formatUtilization(node.demandUtilization)} util`,
    isOverloaded(node) ? "cause" : "affected",
  ),
  utilization: node.demandUtilization,
});

/** Returns the components that the journey's client reaches over the matching connections. */
function follow({ design }: AnalyzedDesign, path: JourneyPath, matches: (edge: DesignEdge) => boolean): Set<string> {
  return reachableFrom(path.nodes.slice(0, 1), (id) =>
    edgesFrom(design, id).flatMap((edge) => (path.edges.includes(edge.id) && matches(edge) ? edge.target : [])),
  );
}

function findErrors({ before: { design }, effects, was, now, down, bottleneck, required }: Situation): Verdict | null {
  const name = quoteJourney(design, now.id);
  const fails = (found: string): Verdict => ({ impact: "fails", holds: false, found });
  const needed = down.find((id) => required.has(id));
  if (needed && isIn(design, needed, "cache"))
    return fails(`${name} fails, because it needs ${nodeName(design, needed)} and has nothing to fall back on`);
  if (bottleneck && !needed)
    return fails(
      `${nodeName(design, bottleneck.blockedBy ?? bottleneck.id)} is overloaded, so ${name} requests pile up and fail`,
    );
  const failure = effects[0]?.type === "slow" ? "time out" : "fail";
  const cause = needed ? `, because they need ${nodeName(design, needed)}` : "";
  // A result that isn't stable gives no reason to pass.
  const [usual = 0, failed = 1] = [was, now].map(({ outcome }) => (outcome ? sharesOf(outcome).failed : undefined));
  return failed > (needed ? 0 : usual) + 0.005
    ? fails(`${formatShare(failed)} of ${name} requests ${failure}${cause}`)
    : null;
}

function findSlowdown({ before: { design, sketch }, was, now }: Situation): Verdict | null {
  const growth = (now.latencyMs.p99 ?? 0) / (was.latencyMs.p99 ?? Infinity);
  // If a sketch misses an SLO anyway, default latencies can be the cause, so the failure must make it worse.
  const missed = now.targets.find(
    ({ met }, index) => !met && (sketch === null || was.targets[index]?.met || growth > 1.2),
  );
  if (now.targets.length > 0 ? !missed : growth <= 2) return null;
  const latency = `p${missed?.percentile ?? 99} latency of ${formatDurationMs(missed?.actualMs ?? now.latencyMs.p99)}`;
  const slo = missed ? `, which misses its ${formatDurationMs(missed.ms)} SLO` : "";
  return { impact: "slow", holds: false, found: `${quoteJourney(design, now.id)} has a ${latency}${slo}` };
}

function findStall({
  before,
  path,
  curveball: { accepts },
  effects,
  standby = "",
  down,
  overloaded,
  required,
}: Situation): Verdict | null {
  const { design } = before;
  const canSkip = (id: string): boolean =>
    (accepts === "skip" || isRead(before, path)) && path.nodes.includes(id) && !isIn(design, id, "broker");
  const parked = targetsOf(effects).find((id) => isIn(design, standby, "broker") && !isIn(design, id, "broker"));
  const stalled =
    parked ??
    down.find((id) => !required.has(id) && !canSkip(id)) ??
    overloaded.find(isOverloaded)?.id ??
    overloaded[0]?.id;
  if (stalled === undefined) return null;
  const unbuffered = follow(before, path, ({ source }) => !isIn(design, source, "broker", "store"));
  const isQueued = stalled === parked || !unbuffered.has(stalled);
  const fate = isQueued ? "waits in a growing backlog" : "is lost, because no queue holds it";
  const holds = accepts === "skip" || (accepts === "delay" && isQueued);
  const tolerance = `This work ${holds ? "can" : "can't"} ${isQueued ? "wait" : "be dropped"}`;
  return {
    impact: "stalls",
    holds,
    found: `${quoteJourney(design, path.journey)} succeeds, but the work that needs ${nodeName(design, stalled)} ${fate}. ${tolerance}`,
  };
}

function explainSurvival({ before, path, effects, standby, down, required }: Situation): Verdict {
  const { design } = before;
  const name = quoteJourney(design, path.journey);
  const survives = (found: string): Verdict => ({ impact: "nothing", holds: true, found });
  const targets = targetsOf(effects);
  if (targets.length > 0 && targets.every((id) => edgesTo(design, id).length > 0 && !nodesOn(path).includes(id)))
    return survives(`${name} doesn't use ${namesOf(design, targets)}`);
  const isCache = (id: string): boolean => isOptionalCache(before, path, id);
  if (standby && isCache(standby) && targets.some((id) => required.has(id) && !isCache(id)))
    return {
      impact: "fails",
      holds: true,
      found: `Requests that miss ${nodeName(design, standby)} fail or time out. The rest get cached data, which is enough here`,
    };
  if (standby)
    return survives(
      `${targets.includes(standby) ? "A replica" : nodeName(design, standby)} takes over, so ${name} keeps working`,
    );
  // A read that skips a cache needs headroom behind it, but a write adds no load.
  if (down.length > 0 || (!isRead(before, path) && targets.some(isCache)))
    return survives(`${name} can continue without ${namesOf(design, targets)}`);
  return survives(`The design has enough headroom, so ${name} keeps working`);
}
