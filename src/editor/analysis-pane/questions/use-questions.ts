import type { Question } from "#src/core/assumptions/questions/question.ts";
import { useBackgroundAnalysis } from "#src/editor/shared/use-background-analysis.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { useRankedInputs } from "../assumptions/use-likely-ranges.ts";

interface Questions {
  /** The last questions stay while the next ones are pending. */
  readonly questions: readonly Question[];
  readonly status: "unavailable" | "failed" | "pending" | "current";
}

/** Computes the questions while the caller is mounted. They wait for the likely ranges, which rank the capacities. */
export function useQuestions(): Questions {
  const { inputs, status } = useRankedInputs();
  const load = useSession((state) => state.load);
  const { result, failure } = useSession((state) => state.questions);
  const isRanked = status === "current" || status === "failed";
  const current = useBackgroundAnalysis({ type: "questions", load, inputs }, isRanked);
  if (status === "unavailable") return { questions: [], status };
  if (failure !== null) return { questions: [], status: "failed" };
  return { questions: result?.value ?? [], status: current === undefined ? "pending" : "current" };
}
