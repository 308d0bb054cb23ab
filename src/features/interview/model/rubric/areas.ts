import { plannedTopics } from "../conversation/script.ts";
import { hadInterviewer } from "../follow-ups/assess-follow-ups.ts";
import type { Recording } from "../recording/recording.ts";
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
  /** The number of checks that the candidate attempted, but that Plimsoll can't decide. */
  readonly unassessed: number;
  /** Failed conditions with one root cause are one item. */
  readonly items: readonly ReviewItem[];
}

/** Almost any note passes these, so a pass earns nothing. */
const formChecks: readonly string[] = ["api writes", "entities keys"];

/** Returns null for an item that belongs to no area's count. */
export function areaOf({ id, kind, phase, isMet }: ReviewItem): AreaId | null {
  if (kind === "hints" || (isMet && formChecks.includes(id))) return null;
  if (kind === "condition") return "diagram";
  if (kind === "number") return "estimates";
  if (kind === "curve ball") return "failures";
  return phase === "deepen" ? "follow-ups" : "scope";
}

/** Returns what an interview measured. Every area is listed, so that a skipped one is visible. */
export function measureAreas(all: readonly ReviewItem[], recording: Recording): readonly Area[] {
  // An interviewer chooses what to ask, and can hear answers that aren't recorded.
  const isSolo = !hadInterviewer(recording);
  const topicCount = isSolo ? plannedTopics(recording).length : 0;
  return areaIds.map((id) => {
    const items = mergeByCause(all.filter((item) => areaOf(item) === id));
    const counted = items.filter(isCounted);
    const wasOffered = items.length > 0 || id === "failures" || id === "follow-ups";
    const unreached = id === "follow-ups" ? topicCount - items.filter(isStartedTopic).length : 0;
    return {
      id,
      met: counted.filter(({ isMet }) => isMet).length,
      total: counted.length + Math.max(0, unreached),
      isSkipped: isSolo && wasOffered && items.every(({ isSkipped }) => isSkipped),
      unassessed: items.filter(isUnassessed).length,
      items,
    };
  });
}

const isStartedTopic = (item: ReviewItem): boolean => isDeepDive(item) && !item.isSkipped;

/** Leaving an estimate blank or picking an unlisted approach is in the total, so that neither beats an honest miss. */
function isCounted(item: ReviewItem): boolean {
  if (isOptional(item)) return false;
  if (item.isMet !== null) return true;
  return item.cause === unlistedCause || isPending(item) || (item.kind === "number" && item.isSkipped === true);
}

function isUnassessed(item: ReviewItem): boolean {
  if (item.isMet !== null || item.isSkipped || isOptional(item)) return false;
  return item.kind !== "condition" || isPending(item);
}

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
