import { excluding, idsOf } from "#src/core/util/collections.ts";
import { countDueFailures, plannedTopics } from "../conversation/script.ts";
import { isScored } from "../evaluation/conditions.ts";
import { hadInterviewer } from "../follow-ups/assess-follow-ups.ts";
import type { Recording } from "../recording/recording.ts";
import { deepDiveStep } from "../round/step-state.ts";
import { isDeepDive, isOptional, isPending, mergeByCause, type ReviewItem, unlistedCause } from "./review-item.ts";

const areaIds = ["scope", "estimates", "diagram", "failures", "follow-ups"] as const;

export type AreaId = (typeof areaIds)[number];

export const areaTitles: Readonly<Record<AreaId, string>> = {
  scope: "Scope",
  estimates: "Estimates",
  diagram: "Diagram",
  failures: "Failures",
  "follow-ups": "Follow-ups",
};

export interface AreaScore {
  readonly id: AreaId;
  readonly met: number;
  /** Zero if nothing was assessed. */
  readonly total: number;
  /** True if the candidate could have worked on this area, and didn't. */
  readonly isSkipped: boolean;
}

export interface Area extends AreaScore {
  /** The number of checks that the candidate attempted, but that Plimsoll can't decide. They aren't in the total. */
  readonly unassessed: number;
  /** The items that have no result, but that are in the total. */
  readonly uncredited: readonly ReviewItem[];
  /** Failed conditions with one root cause are one item. */
  readonly items: readonly ReviewItem[];
}

/** Almost any note passes these, so a pass earns nothing. */
const formChecks: readonly string[] = ["api writes", "entities keys"];

/** Returns null for an item that belongs to no area's count. */
export function areaOf({ id, kind, phase, isMet, isGeneral }: ReviewItem): AreaId | null {
  if (kind === "hints" || (isMet && formChecks.includes(id))) return null;
  if (kind === "condition") return isScored(isGeneral, isMet) ? "diagram" : null;
  if (kind === "number") return "estimates";
  if (kind === "curve ball") return "failures";
  return phase === "deepen" ? "follow-ups" : "scope";
}

/** Returns what an interview measured. Every area is listed, so that a skipped one is visible. */
export function measureAreas(all: readonly ReviewItem[], recording: Recording): readonly Area[] {
  // An interviewer chooses what to ask, and can hear answers that aren't recorded.
  const isSolo = !hadInterviewer(recording);
  const unreached = isSolo ? findUnreachedTopics(all, recording) : [];
  return areaIds.map((id) => {
    const items = mergeByCause(all.filter((item) => areaOf(item) === id));
    const required = items.filter((item) => !isOptional(item));
    const undecided = required.filter(({ isMet }) => isMet === null);
    const uncredited = undecided.filter((item) => earnsNothing(item) || unreached.includes(item.id));
    const wasOffered =
      items.length > 0 || id === "follow-ups" || (id === "failures" && countDueFailures(recording) > 0);
    return {
      id,
      met: required.filter(({ isMet }) => isMet).length,
      total: required.length - undecided.length + uncredited.length,
      isSkipped: isSolo && wasOffered && items.every(({ isSkipped }) => isSkipped),
      unassessed: excluding(undecided, uncredited).filter(wasAttempted).length,
      uncredited,
      items,
    };
  });
}

/** Returns the item IDs of the planned topics that the interview didn't reach. An extra topic stands in for one. */
function findUnreachedTopics(all: readonly ReviewItem[], recording: Recording): readonly string[] {
  const planned = plannedTopics(recording).map(({ id }) => deepDiveStep(id));
  const started = idsOf(all.filter((item) => isDeepDive(item) && !item.isSkipped));
  return excluding(planned, started).slice(0, Math.max(0, planned.length - started.length));
}

/** Leaving an estimate blank or picking an unlisted approach is in the total, so that neither beats an honest miss. */
function earnsNothing(item: ReviewItem): boolean {
  return item.cause === unlistedCause || isPending(item) || (item.kind === "number" && item.isSkipped === true);
}

const wasAttempted = ({ kind, isSkipped }: ReviewItem): boolean => !isSkipped && kind !== "condition";

/** Returns "2 of 3", "Skipped", or "Not assessed". */
export function formatScore({ met, total, isSkipped }: AreaScore): string {
  if (isSkipped) return "Skipped";
  return total === 0 ? "Not assessed" : `${met} of ${total}`;
}

/** Example: "Scope 2 of 3 · Estimates skipped · Diagram 18 of 18 · Failures 1 of 3 · Follow-ups not assessed". */
export const formatScores = (scores: readonly AreaScore[]): string =>
  scores.map((score) => `${areaTitles[score.id]} ${formatScore(score).toLowerCase()}`).join(" · ");

/** Example: "1 of 3 passed, 2 not assessed". */
export function formatTally(area: Area): string {
  const score = formatScore(area);
  if (area.isSkipped || area.total === 0) return score;
  return area.unassessed === 0 ? `${score} passed` : `${score} passed, ${area.unassessed} not assessed`;
}
