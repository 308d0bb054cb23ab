import { type ReactNode, useEffect, useState } from "react";
import { addListener } from "#src/core/util/listeners.ts";
import type { StoredInterview } from "#src/features/interview/state/ports.ts";
import { PracticeOverview } from "#src/features/interview/ui/practice/practice-overview.tsx";
import { hashOf } from "../route.ts";
import { beginInterview, interviewRouteOf, isSoloAttempt, listInterviews, removeInterview } from "./interviews.ts";
import { startExercise } from "./start-exercise.ts";
import { interviewListeners } from "./unsaved-interviews.ts";

export function PracticeScreen(): ReactNode {
  const [interviews, setInterviews] = useState<readonly StoredInterview[] | null>(null);
  useEffect(() => {
    const refresh = () => void listInterviews().then((listed) => setInterviews(listed.ok ? listed.value : []));
    refresh();
    return addListener(interviewListeners, refresh);
  }, []);
  // The suggestion and the past interviews would otherwise move the questions during a click.
  if (interviews === null) return <p role="status">Loading…</p>;
  return (
    <PracticeOverview
      interviews={interviews}
      attempts={interviews.filter(isSoloAttempt)}
      hrefOf={(interview, view) =>
        hashOf(view === "board" ? interviewRouteOf(interview) : { screen: "interview", id: interview.recording.id })
      }
      setupHrefOf={(practiceQuestion) => hashOf({ screen: "home", practiceQuestion })}
      onStart={beginInterview}
      onExercise={startExercise}
      onRemove={removeInterview}
    />
  );
}
