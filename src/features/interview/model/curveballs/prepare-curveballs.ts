import { journeyPhrase } from "#src/core/design/names.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { findById, joinNonEmpty, maxBy } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { type AnalysisRequest, analyzeRequest } from "../evaluation/analyze-request.ts";
import type { AnalyzedDesign } from "../evaluation/analyzed-design.ts";
import { findUnreturnedResult } from "../evaluation/evaluate-recovery.ts";
import { assessImpact, solveFailure } from "../evaluation/failures/assess-impact.ts";
import { findRepair } from "../evaluation/failures/find-repair.ts";
import { findTargets, hasStandby, hitsOne, nodesOn, pathsOf, targetsOf } from "../evaluation/failures/find-targets.ts";
import { matchNodes } from "../evaluation/match-nodes.ts";
import { isJourneyConnected } from "../evaluation/node-queries.ts";
import { type Impact, impacts } from "../questions/curveball-schema.ts";
import { type Curveball, isGeneric } from "../questions/question.ts";
import type { FollowUpQuestion } from "../round/follow-up-question.ts";
import type { TargetedCurveball } from "../round/prompt-state.ts";
import { describeFailure, describeGivens } from "./describe-failure.ts";
import { genericFailure, genericFailures, genericIdeas } from "./generic-failures.ts";
import { isPredictable } from "./is-predictable.ts";
import { mainEventCount, type PreparedCurveball, predictionId } from "./throw-curveball.ts";

/** The first option excludes the others, so that it isn't true of every request that succeeds. */
const options: Readonly<Record<Impact, string>> = {
  nothing: "It keeps working as usual, including any background work",
  failover: "It fails until a failover, and then works",
  stalls: "It succeeds, but background work stalls",
  slow: "It succeeds, but too slowly",
  "loses-data": "It loses writes or messages that it accepted",
  fails: "Some or all requests keep failing",
};

/**
 * Returns the curveballs that apply to this design, with the main events first. A generic failure replaces a main event
 * whose role the design lacks.
 */
export function prepareCurveballs(analyzed: AnalyzedDesign, request: AnalysisRequest): readonly PreparedCurveball[] {
  const { question } = request;
  const seen: TargetedCurveball["effects"][] = [];
  function prepare(curveball: Curveball): PreparedCurveball | null {
    const effects = findTargets(analyzed, curveball);
    if (!curveball.effects?.length) return { curveball, effects, prediction: null };
    if (seen.some((other) => sameJson(other, effects))) return null;
    const prepared = withPrediction(analyzed, request, { curveball, effects });
    if (prepared === null) return null;
    // "Goes down" and "all of it goes down" are one outage for a component without a standby.
    const solved = prepared.prediction?.supposed ?? [];
    if (isGeneric(curveball) && seen.some((other) => sameJson(other, solved))) return null;
    seen.push(effects, ...(solved.length > 0 ? [solved] : []));
    return prepared;
  }
  const authored = question.curveBalls.map(prepare);
  const generic = genericFailures.flatMap((curveball) => prepare(curveball) ?? []);
  const filled = authored.flatMap((one, index) => one ?? generic.splice(0, Number(index < mainEventCount)));
  return [...filled, ...generic];
}

interface FailureRequest extends AnalysisRequest {
  readonly nodeId: string;
  readonly type: "down" | "slow";
}

/** Prepares a failure of any component. Returns null if no journey can be analyzed. */
export function prepareFailure(request: FailureRequest): PreparedCurveball | null {
  const { nodeId: target } = request;
  const analyzed = analyzeRequest(request);
  const node = analyzed?.design.nodes.get(target);
  if (!analyzed || !node) return null;
  // A replica would hide a `down` effect, and the interviewer means the whole component.
  const type = request.type === "down" && hasStandby(analyzed, target) ? "errors" : request.type;
  const effect = { type, target } as const;
  const selector = { type, parts: [node.kind], take: "fullest" } as const;
  const description = capitalize(describeFailure(analyzed, [effect]) ?? "");
  const curveball = genericFailure(`${type}-${checksum(target)}`, selector, genericIdeas[request.type], description);
  return withPrediction(analyzed, request, { curveball, effects: [effect] });
}

/** Asks about the curveball's journey, or else the one that it affects most. */
function withPrediction(
  analyzed: AnalyzedDesign,
  request: AnalysisRequest,
  failure: TargetedCurveball,
): PreparedCurveball | null {
  const { design } = analyzed;
  const { question, spec } = request;
  const { curveball, effects } = failure;
  const [effect] = effects;
  if (effect === undefined) return null;
  const targets = targetsOf(effects);
  const named = curveball.journey ?? curveball.expects.map((test) => ("journey" in test ? test.journey : undefined))[0];
  const paths = pathsOf(analyzed).filter(
    ({ journey }) => journey === (named ?? journey) && isJourneyConnected(design, journey),
  );
  const affected = paths.filter((path) => nodesOn(path).some((id) => targets.includes(id)));
  const solved = paths.length > 0 ? solveFailure(analyzed, failure) : null;
  if (solved === null) return null;
  const results = (affected.length > 0 ? affected : paths).map((path) => assessImpact(solved, path, question));
  const worst = maxBy(results, ({ outcomes }) => impacts.indexOf(outcomes[0] ?? "nothing"));
  if (worst === undefined) return null;

  const { holds, found } = worst;
  const { journey } = worst.path;
  const described = hitsOne(curveball) ? describeFailure(analyzed, effects) : null;
  const description = described === null ? curveball.says : capitalize(described);
  const opening = described === null ? curveball.says : `Now ${described}`;
  const asks = `What happens to ${journeyPhrase(design, journey)}, as you drew it?`;
  const accepted = [...worst.outcomes];
  // If the author expects a cache to hold everything, as with a registry, it's fair to ignore its misses.
  if (accepted[0] === "fails" && holds && curveball.accepts === "stale") accepted.push("nothing");
  // To the user who waits for it, a live update that doesn't arrive has failed.
  if (accepted.includes("stalls") && !holds && findById(matchNodes(analyzed, ["@connection-holder"]), effect.target))
    accepted.push("fails");
  const prediction: FollowUpQuestion = {
    id: predictionId(curveball.id),
    dimension: effect.type === "traffic" ? "scale" : "failure",
    text: joinNonEmpty([opening, describeGivens(analyzed, effects, worst), asks], " "),
    about: [...targets, journey],
    weight: 1,
    answer: {
      type: "choice",
      options: impacts.map((one) => options[one]),
      right: accepted.map((one) => impacts.indexOf(one)),
    },
    worked: `${found}.`,
    shows: targets,
    supposed: solved.effects,
  };
  // An author's own pass criteria stay in charge.
  const check = curveball.expects.length === 0 && { journey };
  const targeted = { ...curveball, ...check, says: description, among: [...design.nodes.keys()] };
  if (!check) return { curveball: targeted, effects, prediction, isHandled: false };
  const isHandled = holds && findUnreturnedResult(analyzed, effects) === null;
  const canRepair = (): boolean => findRepair(request, analyzed, { curveball: targeted, effects, spec }) !== null;
  const isFair = isPredictable(analyzed, effects, worst) && (isHandled || canRepair());
  return { curveball: targeted, effects, prediction, isHandled, isFair };
}
