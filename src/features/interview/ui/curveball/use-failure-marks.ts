import { useEffect } from "react";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { AnswerMark } from "#src/core/results/what-if-answer.ts";
import { keyBy } from "#src/core/util/collections.ts";
import { blastRadiusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { awaitsPrediction } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import type { Recovery } from "#src/features/interview/model/evaluation/evaluate-recovery.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { findActiveCurveball } from "#src/features/interview/model/round/prompt-state.ts";
import { useEvaluation, useInterview } from "../interview-context.ts";

export function useRecovery(curveballId: string | undefined): Recovery | null {
  const result = useEvaluation().evaluation?.curveball;
  return result && result.id === curveballId ? result : null;
}

function markCause({ type, target, amount }: ScenarioEffect): AnswerMark[] {
  if (target === undefined) return [];
  const mark = { node: target, role: "cause", utilization: null } as const;
  if (type === "slow" || type === "cold") return [{ ...mark, label: type === "slow" ? "Slow" : "Empty" }];
  if (type === "down" && amount) return [{ ...mark, label: `${amount} down` }];
  return [{ ...mark, label: "Down", state: "down" }];
}

/** Marks the failed component on the canvas, and the consequences once the candidate has predicted them. */
export function useFailureMarks(): void {
  const session = useSessionCommands();
  const { log, round } = useInterview();
  const thrown = round.endedAtMs === null ? findActiveCurveball(round) : null;
  // A live interviewer decides what to tell the candidate.
  const isPrivate = round.isLed && log.by === candidate;
  const showsResult = thrown !== null && !isPrivate && !awaitsPrediction(round, thrown.curveball);
  const result = useRecovery(showsResult ? thrown.curveball.id : undefined);
  useEffect(() => {
    if (!thrown?.effects.length) return;
    const marks = [...(result?.supposed ?? thrown.effects).flatMap(markCause), ...(result?.marks ?? [])];
    const nodes = keyBy(marks, (mark) => mark.node);
    uiStore(session).set(blastRadiusSlice, { title: "", nodes, cutEdges: new Set<string>() });
    return () => uiStore(session).set(blastRadiusSlice, null);
  }, [session, thrown, result]);
}
