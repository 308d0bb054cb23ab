import type { ScenarioEffect } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import type { AnalyzedDesign } from "../evaluation/analyzed-design.ts";
import type { JourneyImpact } from "../evaluation/failures/assess-impact.ts";
import { hasStandby, targetsOf } from "../evaluation/failures/find-targets.ts";
import { isIn } from "../evaluation/node-queries.ts";
import { hasAssumedStandby } from "../evaluation/sketch/assume-settings.ts";
import { isShardedByCount } from "../evaluation/sketch/unclear-standby.ts";
import { type Givens, givensOf } from "./describe-failure.ts";

/** Returns true if the outcome follows from the diagram and the numbers in the question, and from no hidden value. */
export function isPredictable(
  analyzed: AnalyzedDesign,
  effects: readonly ScenarioEffect[],
  impact: JourneyImpact,
): boolean {
  if (!effects.every((effect) => isVisible(analyzed, effect))) return false;
  const { path, outcomes, overloaded } = impact;
  const harmsRequests = outcomes[0] === "fails" || outcomes[0] === "slow";
  const isWaitedFor = targetsOf(effects).some((id) => path.nodes.includes(id));
  // Only a full queue lets background work harm a request.
  if (!isWaitedFor) return !harmsRequests && overloaded.length === 0;
  // Whether a store survives the loss of an instance depends on its replication factor.
  if (harmsRequests && effects.some((effect) => losesReplicatedInstance(analyzed, effect))) return false;
  const givens = givensOf(analyzed, effects, impact);
  const exceedsLimit = isOverLimit(givens, effects);
  if (exceedsLimit) return harmsRequests;
  if (overloaded.length > 0 || effects.some(({ type }) => type === "slow")) return false;
  return givens.misses === undefined ? outcomes[0] !== "slow" : !harmsRequests;
}

function losesReplicatedInstance(analyzed: AnalyzedDesign, { type, target = "" }: ScenarioEffect): boolean {
  const drawn = analyzed.sketch?.drawn ?? analyzed.design;
  return type === "down" && hasStandby(analyzed, target) && !isShardedByCount(drawn, target);
}

function isOverLimit({ latency, misses }: Givens, [effect]: readonly ScenarioEffect[]): boolean {
  if (latency !== undefined) return latency.normalMs * (effect?.amount ?? 10) > latency.sloMs;
  return misses !== undefined && misses.hitsPerSecond > misses.sparePerSecond;
}

/** Returns true if the diagram shows how much of the component the effect hits, and no size decides its result. */
function isVisible(analyzed: AnalyzedDesign, { type, target = "", amount }: ScenarioEffect): boolean {
  const { design, sketch } = analyzed;
  // A slow component has less capacity, but a third party's isn't the candidate's concern.
  if (type === "slow") return isIn(design, target, "external");
  if (type === "errors") return (amount ?? 1) === 1;
  if (type !== "down" && type !== "cold") return false;
  if (hasAssumedStandby(design.nodes.get(target))) return false;
  const drawn = (sketch?.drawn ?? design).nodes.get(target) ?? {};
  return amount === undefined || hasStandby(analyzed, target) || userSettings(drawn)["instances"] !== undefined;
}
