import type { Question } from "#src/analysis/assumptions/questions/question.ts";
import type { RankedInput } from "#src/core/results/likely-ranges.ts";
import { currentResult } from "#src/editor/session/background-analyses.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { useBackgroundAnalysis } from "#src/editor/shared/use-background-analysis.ts";
import { useLoad, useSession } from "#src/editor/ui-store/use-session.ts";
import { useRankedInputs } from "../use-likely-ranges.ts";
import { type Progress, progressOf, type Round } from "./question-round.ts";

interface Questions extends Progress {
  /** The last questions stay while the next ones are pending. */
  readonly status: "unavailable" | "failed" | "pending" | "current";
}

/** Computes the questions while the caller is mounted. They wait for the likely ranges, which rank the capacities. */
export function useQuestions(round: Round): Questions {
  const { inputs, status } = useRankedInputs();
  const load = useLoad();
  const { result, failure } = useSession((state) => state.questions);
  const isRanked = status === "current" || status === "failed";
  const isShown = status !== "unavailable" && failure === null && result !== null;
  const progress = progressOf(round, isShown ? result.value : []);
  const query = { type: "questions", load, inputs } as const;
  const isCurrent = useSolvedQuestions(load, inputs) !== undefined;
  useBackgroundAnalysis({ ...query, pinnedId: progress.remaining[0]?.id }, isRanked && !isCurrent);
  if (status === "unavailable") return { ...progress, status };
  if (failure !== null) return { ...progress, status: "failed" };
  return { ...progress, status: isCurrent ? "current" : "pending" };
}

interface QuestionCount {
  /** The last count stays while the next one is pending. */
  readonly count: number;
  readonly isPending: boolean;
}

/** Counts the questions without solving their answers. Solving can drop a question, so solved questions take priority. */
export function useQuestionCount(): QuestionCount {
  const { inputs, status } = useRankedInputs();
  const load = useLoad();
  const solved = useSolvedQuestions(load, inputs);
  const isRanked = status === "current" || status === "failed";
  const estimate = useBackgroundAnalysis({ type: "questionCount", load, inputs }, isRanked && solved === undefined);
  const lastCount = useSession(lastCountOf);
  const hasFailed = useSession((state) => state.questionCount.failure !== null);
  if (status === "unavailable" || hasFailed) return { count: 0, isPending: false };
  const count = solved?.length ?? estimate;
  return { count: count ?? lastCount, isPending: count === undefined };
}

function lastCountOf({ questions, questionCount }: SessionState): number {
  const solved = questions.result;
  const estimated = questionCount.result;
  if (estimated === null) return solved?.value.length ?? 0;
  return solved !== null && solved.revision >= estimated.revision ? solved.value.length : estimated.value;
}

/** Returns undefined unless the questions are solved for the current design. */
function useSolvedQuestions(load: number, inputs: readonly RankedInput[]): readonly Question[] | undefined {
  const query = { type: "questions", load, inputs } as const;
  // Moving to another question doesn't outdate the results, whichever question they kept.
  return useSession((state) => currentResult(state, { ...state.questions.result?.question, ...query }));
}
