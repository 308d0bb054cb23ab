import { type ReactNode, useCallback, useEffect, useSyncExternalStore } from "react";
import { suggestQuestion, toResult } from "#src/features/interview/model/progress/progress.ts";
import { summarizeInterview } from "#src/features/interview/model/rubric/summarize-interview.ts";
import type { Review } from "#src/features/interview/state/review.ts";
import { AttemptChanges, NextQuestion } from "#src/features/interview/ui/history/progress.tsx";
import { useLoaded } from "#src/features/interview/ui/use-loaded.ts";
import { beginInterview, interviews, listAttempts, loadEarlierAttempts } from "./interviews.ts";

/** Saves a review's result for the Practice page. For solo practice, returns what changed and the next question. */
export function useProgress({ store, engine }: Review): ReactNode {
  const summary = useSyncExternalStore(store.subscribe, () =>
    store.getState().hidesRatings ? null : store.getState().summary,
  );
  const { recording } = store.getState();
  useEffect(() => {
    if (summary !== null) void interviews.saveResult(recording.id, toResult(summary, recording.question));
  }, [recording.id, recording.question, summary]);
  const attempts = useLoaded(listAttempts) ?? [];
  const isShown = summary !== null && attempts.some((attempt) => attempt.recording.id === recording.id);
  // The last attempt is evaluated again, so that a change in the scoring rules doesn't look like progress.
  const before = useLoaded(
    useCallback(async () => {
      const [last] = isShown ? await loadEarlierAttempts(store.getState().recording, 1) : [];
      if (last === undefined) return null;
      const analysis = await engine.call("study", last);
      return analysis.ok ? summarizeInterview(last, analysis.value) : null;
    }, [isShown, store, engine]),
  );
  if (!isShown) return null;
  const { weakness } = toResult(summary, recording.question);
  const attemptedIds = attempts.map((attempt) => attempt.recording.question.id);
  const suggestion = weakness && suggestQuestion(weakness, recording.level, attemptedIds);
  return (
    <>
      {suggestion && <NextQuestion suggestion={suggestion} preferences={recording} onStart={beginInterview} />}
      {before && <AttemptChanges before={before} after={summary} />}
    </>
  );
}
