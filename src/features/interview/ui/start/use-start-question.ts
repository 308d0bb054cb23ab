import { useTransition } from "react";
import { useToast } from "#src/editor/widgets/toast.tsx";
import { fetchQuestion } from "#src/features/interview/model/reading/fetch-question.ts";
import { type InterviewSetup, nearestLevel, type SetupPreferences } from "./interview-setup.ts";

type StartQuestion = (id: string, preferences: SetupPreferences) => void;

/** Returns a function that starts a built-in question without the start dialog. It ignores a double click. */
export function useStartQuestion(onStart: (setup: InterviewSetup) => Promise<void>): StartQuestion {
  const showToast = useToast();
  const [isStarting, startTransition] = useTransition();
  const fail = (): void => void showToast({ message: "Couldn't load the question. Reload the page.", tone: "over" });
  return (id, { level, minutes }) => {
    if (isStarting) return;
    startTransition(async () => {
      const question = await fetchQuestion(id);
      if (question === null) return fail();
      const setup = { question, level: nearestLevel(level, question.levels), minutes, showsMetrics: false };
      await onStart(setup).catch(fail);
    });
  };
}
