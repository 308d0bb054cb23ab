import { definedFields, maxBy, minBy, sumBy } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { Dimension, Level, Question } from "../questions/question.ts";
import { type QuestionEntry, questionEntries } from "../questions/question-catalog.ts";
import { deepDiveStep } from "../round/step-state.ts";
import type { AreaScore } from "../rubric/areas.ts";
import { mergeByCause, type ReviewItem } from "../rubric/review-item.ts";
import type { InterviewSummary } from "../rubric/summarize-interview.ts";
import { conceptsOf, conceptTitles, deepDiveConcepts, easiestFirst, findNamedConcept } from "./concepts.ts";

export interface Weakness {
  readonly dimension: string;
  /** Set if the miss is a deep dive of a built-in question, or a check that names a concept. */
  readonly concept?: string;
  /** Set if the candidate missed points of this question's model answer, so that it's worth another attempt. */
  readonly questionId?: string;
  readonly reason: string;
}

/** The part of a review that the Practice page shows. */
export interface InterviewResult {
  readonly scores: readonly AreaScore[];
  readonly weakness: Weakness | null;
}

export interface Suggestion {
  readonly entry: QuestionEntry;
  readonly reason: string;
}

/** Questions that exercise each dimension, easiest first. */
export const practiceQuestions: Readonly<Record<string, readonly string[]>> = {
  numbers: ["url-shortener", "unique-ids", "autocomplete", "top-k", "web-crawler", "message-queue"],
  structure: ["image-upload", "video-subtitles", "notifications", "chat", "ride-hailing", "maps"],
  data: ["primary-replicas", "nearby-places", "hotel-reservation", "ticket-booking", "dating", "order-saga"],
  scale: ["auto-scaling", "url-shortener", "live-score", "sharded-database", "sharded-cache"],
  failure: ["work-queue", "three-tier-vpc", "retry-storm", "disaster-recovery", "payment-on-ramp"],
  reasons: ["rate-limiter", "autocomplete", "social-feed", "cache-levels", "stock-exchange"],
} satisfies Partial<Record<Dimension, readonly string[]>>;

const dimensionSkills: Readonly<Record<string, string>> = {
  numbers: "Estimates",
  structure: "High-level design",
  data: "Data modeling",
  scale: "Scaling",
  failure: "Fault tolerance",
  reasons: "Trade-offs",
};

export function toResult(summary: InterviewSummary, question: Question): InterviewResult {
  const scores = summary.areas.map(({ id, met, total, isSkipped }) => ({ id, met, total, isSkipped }));
  return { scores, weakness: findMissedPoints(summary, question) ?? findWeakness(summary, question) };
}

/** Only a built-in question can be started again from a suggestion. */
function findMissedPoints({ missedPoints }: InterviewSummary, { id, title }: Question): Weakness | null {
  if (missedPoints.length === 0 || itemById(questionEntries, id) === undefined) return null;
  const count = sumBy(missedPoints, ({ points }) => points.length);
  const topics = joinWithAnd(missedPoints.map((topic) => `“${topic.title}”`));
  const reason = `By your own check, you missed ${formatQuantity(count, "point")} in ${title}. Explain ${topics} again.`;
  return { dimension: "reasons", questionId: id, reason };
}

/** A missed deep dive outweighs one missed check, but not two in the same dimension. */
const deepDiveWeight = 1.5;

/** Returns the deep dive or the dimension that the candidate missed most. Any question practices scope, so it's last. */
function findWeakness({ nextSteps }: InterviewSummary, question: Question): Weakness | null {
  const missed = mergeByCause(nextSteps.flatMap(({ items }) => items)).filter(({ isMet }) => isMet === false);
  const concepts = Object.entries(deepDiveConcepts[question.id] ?? {});
  const conceptOf = (item: ReviewItem) => concepts.find(([id]) => deepDiveStep(id) === item.id)?.[1];
  const describe = ([first, ...others]: readonly ReviewItem[]): string => {
    const more = others.length === 0 ? "" : ` and ${formatQuantity(others.length, "related check")}`;
    const lead = first?.isUnhandled ? "Your design didn't handle" : "You missed";
    return `${lead} “${first?.title.replace(/\.$/, "")}”${more} in ${question.title}.`;
  };
  const deepDives = missed.flatMap((item) => {
    const concept = conceptOf(item);
    if (concept === undefined) return [];
    return { weight: deepDiveWeight, weakness: { dimension: item.dimension, concept, reason: describe([item]) } };
  });
  const checks = missed.filter((item) => conceptOf(item) === undefined);
  const dimensions = [...Map.groupBy(checks, (item) => item.dimension)].map(([dimension, items]) => ({
    weight: dimension === "scope" ? 0 : items.length,
    weakness: {
      dimension,
      ...definedFields({ concept: findNamedConcept(items[0]?.title ?? "") }),
      reason: describe(items),
    },
  }));
  return maxBy([...deepDives, ...dimensions], ({ weight }) => weight)?.weakness ?? null;
}

/**
 * Returns the least practiced question for the last attempt's weakness, preferring this level and then the easiest.
 * `attemptedIds` is newest first.
 */
export function suggestQuestion(
  weakness: Weakness | null,
  level: Level,
  attemptedIds: readonly string[],
): Suggestion | undefined {
  const repeated = questionEntries.find(({ id }) => id === weakness?.questionId);
  if (weakness !== null && repeated !== undefined) return { entry: repeated, reason: weakness.reason };
  const others = listQuestionsFor(weakness).filter(({ id }) => id !== attemptedIds[0]);
  const atLevel = others.filter(({ levels }) => levels.includes(level));
  const countAttempts = ({ id }: QuestionEntry): number => attemptedIds.filter((other) => other === id).length;
  const entry = minBy(atLevel.length > 0 ? atLevel : others, countAttempts);
  if (entry === undefined) return undefined;
  if (weakness !== null) return { entry, reason: explainSuggestion(weakness) };
  if (attemptedIds.length === 0) return { entry, reason: "A good first question: it's small, and often asked." };
  const isNew = countAttempts(entry) === 0;
  return { entry, reason: isNew ? "You haven't tried this question yet." : "You've practiced this question least." };
}

function explainSuggestion({ reason, concept, dimension }: Weakness): string {
  const skill = concept === undefined ? dimensionSkills[dimension] : conceptTitles[concept];
  return skill === undefined ? reason : `${reason} This question practices the same topic: ${skill}.`;
}

function listQuestionsFor(weakness: Weakness | null): readonly QuestionEntry[] {
  const all = questionEntries.toSorted(easiestFirst);
  const { concept, dimension = "" } = weakness ?? {};
  if (concept !== undefined) return all.filter((entry) => conceptsOf(entry).includes(concept));
  return practiceQuestions[dimension]?.flatMap((id) => itemById(questionEntries, id) ?? []) ?? all;
}

/** Returns the checks whose result changed to `isMet`. A check counts only if both attempts assessed it. */
export function findChanges(before: InterviewSummary, after: InterviewSummary, isMet: boolean): readonly ReviewItem[] {
  return mergeByCause(
    after.items.filter((item) => item.isMet === isMet && itemById(before.items, item.id)?.isMet === !isMet),
  );
}
