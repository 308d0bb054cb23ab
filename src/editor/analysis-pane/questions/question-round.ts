import { maxQuestions, type Question } from "#src/analysis/assumptions/questions/question.ts";
import { idsOf, indexById, lookUpAll, unique } from "#src/core/util/collections.ts";

/** A pass through at most three questions. Each answer recomputes them, which can reorder, add, or remove some. */
export interface Round {
  /** The questions that the user left, with their results at that time. */
  readonly done: readonly Question[];
  readonly skippedIds: readonly string[];
  /** The order that the user has already seen. */
  readonly orderIds: readonly string[];
  /** An answer outdates only the other questions' results. Any other edit can also outdate their answers. */
  readonly answeredRevision?: number;
}

export const newRound: Round = { done: [], skippedIds: [], orderIds: [] };

export interface Progress {
  readonly doneCount: number;
  readonly remaining: readonly Question[];
  /** Whether there are questions for another round. */
  readonly hasMore: boolean;
}

export function progressOf({ done, skippedIds, orderIds }: Round, latest: readonly Question[]): Progress {
  // After an undo, a confirmed question comes back as a new object, so it's open again.
  const open = indexById(latest.filter((each) => !done.includes(each) && !skippedIds.includes(each.id)));
  const doneCount = unique(idsOf(done)).filter((id) => !open.has(id)).length;
  const remaining = lookUpAll(open, unique([...orderIds, ...open.keys()])).slice(0, maxQuestions - doneCount);
  return { doneCount, remaining, hasMore: open.size > remaining.length };
}
