import { currentResult } from "#src/editor/session/background-analyses.ts";
import { useBackgroundAnalysis } from "#src/editor/shared/use-background-analysis.ts";
import { useLoad, useSession } from "#src/editor/ui-store/use-session.ts";
import { useRankedInputs } from "../assumptions/use-likely-ranges.ts";
import { newRound, type Progress, progressOf, type Round } from "./question-round.ts";

interface Questions extends Progress {
  /** The last questions stay while the next ones are pending. */
  readonly status: "unavailable" | "failed" | "pending" | "current";
}

/** Computes the questions while the caller is mounted. They wait for the likely ranges, which rank the capacities. */
export function useQuestions(round?: Round): Questions {
  const { inputs, status } = useRankedInputs();
  const load = useLoad();
  const { result, failure } = useSession((state) => state.questions);
  const isRanked = status === "current" || status === "failed";
  const isShown = status !== "unavailable" && failure === null && result !== null;
  const progress = progressOf(round ?? newRound, isShown ? result.value : []);
  const query = { type: "questions", load, inputs } as const;
  // Moving to another question doesn't outdate the results, whichever question they kept.
  const isCurrent = useSession((state) => currentResult(state, { ...result?.question, ...query }) !== undefined);
  useBackgroundAnalysis({ ...query, pinnedId: round && progress.remaining[0]?.id }, isRanked && !isCurrent);
  if (status === "unavailable") return { ...progress, status };
  if (failure !== null) return { ...progress, status: "failed" };
  return { ...progress, status: isCurrent ? "current" : "pending" };
}
