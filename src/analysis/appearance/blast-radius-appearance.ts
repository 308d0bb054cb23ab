import { utilizationState } from "#src/analysis/metrics/text/utilization-text.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { AnswerMark } from "#src/core/results/what-if-answer.ts";
import { formatCount, formatUtilization } from "#src/core/util/format.ts";
import {
  type CardAppearance,
  downAppearance,
  noMetrics,
  throughputMetric,
  withCaption,
  withUtilization,
} from "./card-appearance.ts";

export const isMarkedDown = (mark: AnswerMark | undefined): boolean => mark?.state === "down";

const roleStates = { cause: "over", affected: "near", changed: "ok" } as const;
const roleTones = { cause: "over", affected: "near", changed: "plain" } as const;

/** Returns a card as a what-if answer marks it. Only a role colors the card, so that it matches the legend. */
export function blastRadiusAppearance(card: CardAppearance, mark: AnswerMark): CardAppearance {
  if (isMarkedDown(mark)) return withCaption(downAppearance(card), "Down");
  const { role, label, scaledTo, ratePerSecond } = mark;
  // A blocked component only waits, so its utilization would point to the wrong fix.
  const utilization = mark.state === "blocked" ? null : mark.utilization;
  const sized =
    scaledTo === undefined ? card : withCaption({ ...card, count: "" }, `Scales to ${formatCount(scaledTo)}`);
  const throughput = ratePerSecond === undefined ? null : throughputMetric(ratePerSecond, "req");
  const empty = { ...sized, ...noMetrics, throughput, limit: undefined, isIdle: false, isThrottled: false };
  const shown = mark.isFlow && utilization ? Math.min(1, utilization) : utilization;
  const loaded = shown === null ? empty : withUtilization(empty, shown, utilizationState(shown), mark.isFlow);
  if (role === null) return { ...loaded, state: "ok" };
  const state = roleStates[role];
  // If the tag has the utilization, or the demand that saturates a cause, the card shows only its bar.
  const isSaturatedCause = role === "cause" && mark.isFlow && saturates(utilization ?? 0);
  const status = isSaturatedCause || label.includes(formatUtilization(utilization)) ? null : loaded.status;
  return { ...loaded, status, state, mark: { role, text: label, tone: roleTones[role] } };
}
