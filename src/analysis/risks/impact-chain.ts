import { equallyLoaded, groupEquals, isNearlyEqual, subjectOfAll } from "#src/analysis/metrics/equal-components.ts";
import type { LiveNode, LiveState } from "#src/analysis/metrics/simulation/live-state.ts";
import type { LiveJourney } from "#src/analysis/metrics/simulation/live-traffic.ts";
import { liveFailedShare } from "#src/analysis/metrics/simulation/live-traffic.ts";
import { formatOutcome, formatShare } from "#src/analysis/metrics/text/outcome-text.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { journeyLabel, nodeName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { OutageImpact } from "#src/core/results/finding.ts";
import { isOverloaded, type NodeLoad, rateNounOf, withReplicaLoads } from "#src/core/results/loads-report.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import { formatCount, formatNumber, formatPercent, formatRateOf, formatUtilization } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { isOverload } from "./open-risks.ts";
import { failureOf, outageOf } from "./risk-failure.ts";

/** One link in the chain from a failure to its effect on a journey. */
export interface ImpactStep {
  readonly key: string;
  /** Null if the step is about a journey. */
  readonly nodeId: string | null;
  readonly text: string;
  readonly value: string;
  readonly isBad: boolean;
}

type OutageSteps = Pick<OutageImpact, "journeys" | "overloaded">;
type LoadRow = Pick<NodeLoad, "id" | "requestsPerSecond">;

const maxNodes = 2;
const maxJourneys = 4;

/** Returns the chain of an outage or an overload. Other risks have none. */
export function predictedImpactChain(design: Design, report: AnalysisReport, risk: Risk): readonly ImpactStep[] {
  const outage = outageOf(risk) ?? cacheOutageOf(risk);
  const failure = failureOf(risk);
  if (outage === null || failure === null) return isOverload(risk) ? overloadChain(design, report, risk) : [];
  const isWhole = failure.amount === undefined;
  const isCache = itemById(report.nodes, failure.target)?.cache !== undefined;
  const value = isWhole ? (isCache ? "0% hit rate" : formatRateOf(0)) : "";
  return [
    failureStep(design, risk, failure, isWhole ? "goes down" : describePartialFailure(risk, 1), value, true),
    ...(isCache && isWhole
      ? missSteps(design, report, risk, outage)
      : outage.overloaded
          .slice(0, maxNodes)
          .map(({ id, arrivalsPerSecond, utilization }) =>
            loadStep(design, rowOf(report, id), arrivalsPerSecond, utilization),
          )),
    ...limitJourneys(
      outage.journeys.map(({ id, errorRate, outcome }) =>
        journeyStep(design, id, outcome ? formatOutcome(outcome) : formatErrors(errorRate), true),
      ),
    ),
  ];
}

function cacheOutageOf({ rule, nodes: [, id], evidence }: Risk): OutageSteps | null {
  if (rule !== "cache.down" || id === undefined) return null;
  const [arrivalsPerSecond, utilization] = [evidence["arrivalsWithoutPerSecond"], evidence["utilizationWithout"]];
  return {
    journeys: [],
    overloaded: [{ id, arrivalsPerSecond: Number(arrivalsPerSecond), utilization: Number(utilization) }],
  };
}

/** Returns a step for each component or set that a cache outage overloads. */
function missSteps(
  design: Design,
  report: AnalysisReport,
  risk: Risk,
  { overloaded }: OutageSteps,
): readonly ImpactStep[] {
  const ids = unique([...idsOf(overloaded), ...risk.nodes.slice(1)]);
  const steps = groupEquals(ids, (id) => equallyLoaded(design, report, id)).flatMap((members) => {
    const load = overloaded.find(({ id }) => members.includes(id));
    if (load === undefined) return [];
    const { name } = subjectOfAll(design, members);
    const subject = members.length > 1 ? `Each of ${name}` : name;
    const step = loadStep(design, rowOf(report, load.id), load.arrivalsPerSecond, load.utilization, subject);
    // Misses add only reads, which take less work than writes, so the capacity can differ from today's.
    const capacity = load.arrivalsPerSecond / load.utilization;
    const today = itemById(report.nodes, load.id);
    const todayCapacity = today ? today.demandPerSecond / today.demandUtilization : Number.NaN;
    if (!Number.isFinite(todayCapacity) || isNearlyEqual(capacity, todayCapacity)) return step;
    return { ...step, text: `${step.text} and handles ${formatNumber(capacity, { digits: 3 })} of this mix` };
  });
  return steps.slice(0, maxNodes);
}

function overloadChain(design: Design, report: AnalysisReport, risk: Risk): readonly ImpactStep[] {
  const [id = ""] = risk.at;
  const card = itemById(withReplicaLoads(report.nodes), ownerId(id));
  if (card === undefined || !saturates(card.demandUtilization)) return [];
  const journeys = report.journeys
    .filter(
      ({ outcome, breakdown }) =>
        outcome && sharesOf(outcome).ok < 1 - minErrorRate && breakdown.some(({ node }) => node === id),
    )
    .map((journey) => journeyStep(design, journey.id, formatOutcome(journey.outcome), true));
  return [loadStep(design, card, card.demandPerSecond, card.demandUtilization), ...limitJourneys(journeys)];
}

/** Returns the chain with a simulation's values. It has the predicted steps throughout, so that rows don't jump. */
export function liveImpactChain(
  design: Design,
  report: AnalysisReport | null,
  risk: Risk,
  failure: ScenarioEffect,
  live: LiveState,
): readonly ImpactStep[] {
  const outage = outageOf(risk);
  const loaded = outage === undefined ? risk.nodes.slice(1) : outage.overloaded.map(({ id }) => ownerId(id));
  const journeyIds = new Set([
    ...(outage?.journeys.map(({ id }) => id) ?? []),
    ...[...live.journeys].flatMap(([id, { status }]) => (outage === undefined || status !== "ok" ? id : [])),
  ]);
  return [
    liveFailureStep(design, report, risk, failure, live.nodes.get(ownerId(failure.target ?? ""))),
    ...loaded.slice(0, maxNodes).flatMap((id) => {
      const node = live.nodes.get(id);
      if (node === undefined) return [];
      return {
        ...loadStep(design, rowOf(report, id), node.arrivalsPerSecond, node.offeredUtilization ?? 0),
        isBad: isOverloaded(node),
      };
    }),
    ...limitJourneys(
      [...journeyIds].flatMap((id) => {
        const journey = live.journeys.get(id);
        return journey === undefined ? [] : journeyStep(design, id, formatLiveErrors(journey), journey.status !== "ok");
      }),
    ),
  ];
}

function liveFailureStep(
  design: Design,
  report: AnalysisReport | null,
  risk: Risk,
  failure: ScenarioEffect,
  node: LiveNode | undefined,
): ImpactStep {
  const { isDown = false, instancesDown = 0, hitRatio = null, arrivalsPerSecond = 0 } = node ?? {};
  const value =
    hitRatio === null
      ? formatRateOf(isDown ? 0 : arrivalsPerSecond, rateNounOf(rowOf(report, failure.target ?? "")))
      : `${formatPercent(hitRatio, { digits: 2 })} hit rate`;
  const state = isDown ? "goes down" : instancesDown > 0 ? describePartialFailure(risk, instancesDown) : "is up";
  return failureStep(design, risk, failure, state, value, isDown);
}

function describePartialFailure({ singlePointOfFailure }: Risk, instances: number): string {
  if (instances > 1) return `loses ${formatCount(instances)} instances`;
  return singlePointOfFailure?.unit === "shard" ? "loses a shard" : "loses an instance";
}

function formatLiveErrors(journey: LiveJourney): string {
  if (journey.status === "ok") return "No errors";
  return `${formatShare(liveFailedShare(journey))} ${journey.status === "failing" ? "errors" : "not served"}`;
}

const formatErrors = (errorRate: number): string => `${formatShare(errorRate)} fail`;

function failureStep(
  design: Design,
  { trigger }: Risk,
  failure: ScenarioEffect,
  state: string,
  value: string,
  isBad: boolean,
): ImpactStep {
  const { target = "" } = failure;
  const targets = trigger?.targets;
  const name = targets ? `Each of ${subjectOfAll(design, targets).name}` : nodeName(design, target);
  return { key: "failure", nodeId: target, text: `${name} ${state}`, value, isBad };
}

function rowOf(report: AnalysisReport | null, id: string): LoadRow {
  return itemById(report?.nodes ?? [], id) ?? { id };
}

function loadStep(
  design: Design,
  row: LoadRow,
  arrivalsPerSecond: number,
  utilization: number,
  subject = nodeName(design, row.id),
): ImpactStep {
  const { id } = row;
  return {
    key: `node ${id}`,
    nodeId: id,
    text: `${subject} gets ${formatRateOf(arrivalsPerSecond, rateNounOf(row))}`,
    value: `${formatUtilization(utilization)} of capacity`,
    isBad: true,
  };
}

function journeyStep(design: Design, id: string, value: string, isBad: boolean): ImpactStep {
  return { key: `journey ${id}`, nodeId: null, text: journeyLabel(design, id), value, isBad };
}

function limitJourneys(steps: readonly ImpactStep[]): readonly ImpactStep[] {
  if (steps.length <= maxJourneys) return steps;
  const text = `${formatCount(steps.length - maxJourneys + 1)} more journeys`;
  return [...steps.slice(0, maxJourneys - 1), { key: "more", nodeId: null, text, value: "", isBad: false }];
}
