import { utilizationTarget } from "#src/core/results/analysis-report.ts";
import type { ComponentSize } from "../evaluation/sketch-reading.ts";
import { errorFactor } from "../round/estimates.ts";
import { probeIdOf } from "../round/follow-up-question.ts";
import type { PromptState, QuestionState } from "../round/prompt-state.ts";

export const instanceProbeId = "instances";
/** The most instance counts that one interview asks for. */
export const maxInstanceQuestions = 3;
/** Below this count, redundancy decides the number of instances, not load. */
const minInstances = 4;
/** Above this count, an engineer would batch the work or pick larger machines instead. */
const maxInstances = 200;
/** The max ratio between the computed count and the one that rate and capacity alone give. */
const maxSkew = 1.25;

export const instanceQuestionId = (node: string): string => `${instanceProbeId} ${node}`;

/** Returns the instances that keep evenly spread load within the utilization target, without a spare. */
export const instancesAtTarget = ({ ratePerSecond, capacityPerInstance }: ComponentSize): number =>
  Math.ceil(ratePerSecond / capacityPerInstance / utilizationTarget);

/** Returns the largest components whose count follows from their rate and capacity, one per count. */
export function sizesToEstimate(sizes: readonly ComponentSize[]): readonly ComponentSize[] {
  return sizes
    .filter(({ instances }) => instances >= minInstances && instances <= maxInstances)
    .filter((size) => errorFactor(instancesAtTarget(size) + 1, size.instances) <= maxSkew)
    .toSorted((one, other) => other.instances - one.instances)
    .filter(({ instances }, index, all) => instances !== all[index - 1]?.instances)
    .slice(0, maxInstanceQuestions);
}

export function promptedInstanceQuestions({ questions }: PromptState): readonly QuestionState[] {
  return [...questions.values()].filter(({ asked }) => probeIdOf(asked) === instanceProbeId);
}
