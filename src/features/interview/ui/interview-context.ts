import { createContext, useContext, useMemo } from "react";
import { useStore } from "zustand";
import { useDesign } from "#src/editor/ui-store/use-session.ts";
import { findRouteQuestion, type RouteQuestion } from "#src/features/interview/model/conversation/route-question.ts";
import { listPaths, type PathState } from "#src/features/interview/model/evaluation/confirmations.ts";
import type { CandidateSession } from "#src/features/interview/state/candidate-session.ts";
import type { InterviewLog, InterviewLogState } from "#src/features/interview/state/interview-log.ts";
import type { InterviewerConsole } from "#src/features/interview/state/interviewer-console.ts";
import type { EvaluationState } from "#src/features/interview/state/live-evaluator.ts";
import type { Review, ReviewState } from "#src/features/interview/state/review.ts";

type OpenInterview = CandidateSession | InterviewerConsole | Review;

export const InterviewContext = createContext<OpenInterview | null>(null);

/** Narrows the open interview to the kinds that have `member`. */
function useOpenInterview<Key extends string>(member: Key) {
  const interview = useContext(InterviewContext);
  if (interview === null || !(member in interview)) throw new Error(`No InterviewContext provides "${member}".`);
  return interview as Extract<OpenInterview, Record<Key, unknown>>;
}

export const useCandidateSession = (): CandidateSession => useOpenInterview("interviewer");
export const useConsole = (): InterviewerConsole => useOpenInterview("send");
export const useReview = (): Review => useOpenInterview("goTo");
export const useLog = (): InterviewLog => useOpenInterview("log").log;
export const useEvaluation = (): EvaluationState => useStore(useOpenInterview("evaluator").evaluator.store);

export const useReviewState = <Selected>(selector: (state: ReviewState) => Selected): Selected =>
  useStore(useReview().store, selector);

/** Renders again after each event, but not when the clock ticks. The recording isn't filtered for the viewer. */
export function useInterview(): Pick<InterviewLogState, "recording" | "round"> & { readonly log: InterviewLog } {
  const log = useLog();
  const recording = useStore(log.store, (state) => state.recording);
  return { log, recording, round: useStore(log.store, (state) => state.round) };
}

export function useRouteQuestion(): RouteQuestion | undefined {
  const { recording, round } = useInterview();
  const design = useDesign();
  const dismissed = useStore(useCandidateSession().interviewer.store, ({ dismissedEdges }) => dismissedEdges);
  return useMemo(() => findRouteQuestion(design, recording, round, dismissed), [design, recording, round, dismissed]);
}

export function usePaths(): readonly PathState[] {
  const { recording, round } = useInterview();
  const design = useDesign();
  return useMemo(() => listPaths(recording, design, round), [recording, design, round]);
}
