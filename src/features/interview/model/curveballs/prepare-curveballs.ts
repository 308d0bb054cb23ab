import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import type { JourneyReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { idsOf, maxBy, minBy, unique } from "#src/core/util/collections.ts";
import { formatPercent, formatUtilization } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatLatencyChange } from "#src/core/util/precision.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import {
  type AnalyzedDesign,
  analyzeForEvaluation,
  connectedJourneys,
  resolveEffect,
} from "../evaluation/analyzed-design.ts";
import { evaluateRecovery } from "../evaluation/evaluate-recovery.ts";
import { isWaitedFor } from "../evaluation/is-waited-for.ts";
import { findOverloadedNode } from "../evaluation/overloaded-nodes.ts";
import type { Question, Test } from "../questions/question.ts";
import type { FollowUpQuestion } from "../round/follow-up-question.ts";
import type { TargetedCurveball } from "../round/prompt-state.ts";
import { applyRequirementChanges, requirementChangeDimension } from "../round/requirement-changes.ts";
import { classifyLatencyImpact, type UserImpact, userImpactAnswer } from "../round/user-impact.ts";
import { describeGivens } from "./describe-givens.ts";
import { genericCurveballs } from "./generic-curveballs.ts";
import { type PreparedCurveball, predictionId } from "./throw-curveball.ts";

/**
 * Returns the curveballs that apply to this design: those written for the question, then generic ones that don't repeat
 * their effects.
 */
export function prepareCurveballs(
  analyzed: AnalyzedDesign,
  question: Question,
  spec: Design,
): readonly PreparedCurveball[] {
  const authored = question.curveBalls
    .map((candidate) => ({
      curveball: candidate,
      effects: (candidate.effects ?? []).flatMap((effect) => resolveEffect(analyzed, effect)),
    }))
    .filter(({ curveball, effects }) => effects.length > 0 || (curveball.effects ?? []).length === 0);
  const generic = genericCurveballs(analyzed).filter(
    ({ effects }) => effects.length === 0 || !authored.some((one) => sameJson(one.effects, effects)),
  );
  return [...authored, ...generic].flatMap((targeted) => {
    const forecast = predictOutcome(targeted, analyzed, question, spec);
    if (forecast === null) return [];
    const { curveball, effects } = targeted;
    const { given, ...outcome } = forecast;
    const isRequirementChange = effects.length === 0;
    const predictionQuestion: FollowUpQuestion = {
      id: predictionId(curveball.id),
      dimension:
        requirementChangeDimension(curveball) ??
        (effects.every(({ type }) => type === "traffic") ? "scale" : "failure"),
      text: `${curveball.says} ${given}${isRequirementChange ? "Does your current design meet that requirement?" : "What do users see?"}`,
      about: effects.flatMap(({ target }) => target ?? []),
      weight: 1,
      supposed: effects,
      ...outcome,
    };
    const isPredictable = !isRequirementChange || analyzed.sketch === null || curveball.expects.every(isStructural);
    return [{ curveball, effects, prediction: predictionQuestion, isPredictable }];
  });
}

/** Returns true if the diagram alone decides the test. Latency, cost, and capacity depend on assumed values. */
function isStructural(test: Test): boolean {
  if ("of" in test) return test.of.every(isStructural);
  if (test.type === "figure") return test.figure === "visits" || test.figure === "lostWrites";
  if (test.type === "finding") return !test.none.includes("structure.saturated");
  return test.type !== "slos";
}

function predictOutcome(
  { curveball, effects }: TargetedCurveball,
  analyzed: AnalyzedDesign,
  question: Question,
  spec: Design,
) {
  if (effects.length > 0) {
    const changed = applyRequirementChanges(analyzed.design, curveball);
    const after = analyzeForEvaluation(changed, analyzed.requiredJourneys, effects, analyzed.sketch);
    return after === null ? null : predictImpact(analyzed, after, effects);
  }
  const { drawn: design = analyzed.design, confirmations } = analyzed.sketch ?? {};
  const active = { curveball, effects, spec: applyRequirementChanges(spec, curveball) };
  const { holds, found, at } = evaluateRecovery({ design, question, confirmations }, active);
  if (holds === null) return null;
  const answer = { type: "choice", options: ["Yes", "No"], right: [holds ? 0 : 1] } as const;
  const worked = holds && at.length === 0 ? "Nothing in the design violates it." : `${found}.`;
  return { given: "", answer, worked, shows: at };
}

const successRateOf = ({ completedPerSecond, offeredPerSecond }: JourneyReport): number =>
  offeredPerSecond === 0 ? 1 : (completedPerSecond ?? 0) / offeredPerSecond;

/** Below this success rate, it's also correct to say that the journey is down. */
const outageThreshold = 0.1;

/** Predicts and explains a curveball's user impact, based on the worst-affected journey. */
function predictImpact(
  before: AnalyzedDesign,
  after: AnalyzedDesign,
  effects: readonly ScenarioEffect[],
): Pick<FollowUpQuestion, "answer" | "worked" | "shows"> & { readonly given: string } {
  const { design } = before;
  const changes = connectedJourneys(before).flatMap((was) => {
    const now = itemById(after.report.journeys, was.id);
    return now === undefined ? [] : [{ was, now, slower: (now.latencyMs.p99 ?? Infinity) / (was.latencyMs.p99 ?? 1) }];
  });
  const failing = minBy(
    changes.filter(
      ({ was, now }) => now.latencyMs.p99 === null || successRateOf(now) < Math.min(0.99, successRateOf(was) - 0.001),
    ),
    (item) => successRateOf(item.now),
  );
  const worst = failing ?? maxBy(changes, (item) => item.slower);
  const wasOverloaded = failing && findOverloadedNode(before, failing.was);
  const bottleneck = failing && findOverloadedNode(after, failing.now);
  const overload =
    bottleneck && bottleneck.demandUtilization > 1
      ? `${nodeName(design, bottleneck.id)} is overloaded at ${formatUtilization(bottleneck.demandUtilization)} utilization. `
      : "";
  const isBusier = ({ id, demandUtilization }: NodeReport): boolean =>
    isWaitedFor(after, id) && demandUtilization > 1.01 * (itemById(before.report.nodes, id)?.demandUtilization ?? 0);
  const busiest = bottleneck ?? maxBy(after.report.nodes.filter(isBusier), (node) => node.demandUtilization);
  const buildPrediction = (right: readonly UserImpact[], text: string) => ({
    given: describeGivens(before, effects, busiest?.id),
    answer: userImpactAnswer(...right),
    worked: `${wasOverloaded ? "The design was already overloaded. " : ""}${overload}${text}`,
    shows: idsOf(after.report.nodes.filter(({ saturated }) => saturated)),
  });
  if (worst === undefined) return buildPrediction(["nothing"], "No journey is affected.");
  const { was, now } = worst;
  const name = `"${journeyName(design, now.id)}"`;
  const successRate = successRateOf(now);
  // Whether an overload fails some requests or all of them depends on timeouts and queue limits.
  if (successRate < 0.001)
    return buildPrediction(bottleneck ? ["standstill", "failures"] : ["standstill"], `All ${name} requests fail.`);
  if (failing !== undefined)
    return buildPrediction(
      bottleneck || successRate < outageThreshold ? ["failures", "standstill"] : ["failures"],
      `${formatPercent(successRate)} of ${name} requests succeed.`,
    );
  const missesTarget = now.targets.some(({ met }, index) => !met && was.targets[index]?.met === true);
  const [from, to] = formatLatencyChange(was.latencyMs.p99, now.latencyMs.p99, now.targets);
  const impacts = classifyLatencyImpact(was.latencyMs.p99, now.latencyMs.p99, missesTarget);
  // A capacity shows whether requests fail, but not whether users notice the added queueing delay.
  const isClear = busiest === undefined || (effects.some(({ type }) => type === "slow") && worst.slower > 2);
  return buildPrediction(
    isClear ? impacts : unique([...impacts, "waiting", "nothing"]),
    `The error rate doesn't increase. The p99 latency of ${name} ${from === to ? `stays at ${to}` : `goes from ${from} to ${to}`}.`,
  );
}
