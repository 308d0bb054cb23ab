import { type ReactNode, useEffect, useState } from "react";
import { addListener } from "#src/core/util/listeners.ts";
import { sortedDesigns } from "#src/editor/home/sort-designs.ts";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import type { StoredInterview } from "#src/features/interview/state/ports.ts";
import { PracticeOverview } from "#src/features/interview/ui/practice/practice-overview.tsx";
import { hashOf, navigate } from "../route.ts";
import { storage } from "../services.ts";
import { beginInterview, interviewRouteOf, isSoloAttempt, listInterviews, removeInterview } from "./interviews.ts";
import { interviewListeners } from "./unsaved-interviews.ts";

export function PracticeScreen(): ReactNode {
  const [interviews, setInterviews] = useState<readonly StoredInterview[] | null>(null);
  useEffect(() => {
    const refresh = () => void listInterviews().then((listed) => setInterviews(listed.ok ? listed.value : []));
    refresh();
    return addListener(interviewListeners, refresh);
  }, []);
  const [designs, setDesigns] = useState<readonly DesignSummary[]>([]);
  useEffect(() => storage.watch(setDesigns), []);
  const activeDesigns = designs.filter(({ trashedAtMs }) => trashedAtMs === null);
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
      designs={sortedDesigns(activeDesigns, "changed")}
      onDrill={(id) => navigate({ screen: "design", id, overlay: "practice" })}
      onGoal={(id) => navigate({ screen: "design", id, overlay: "goal" })}
      onStart={beginInterview}
      lessonHrefOf={(id) => hashOf({ screen: "lesson", id })}
      onRemove={removeInterview}
    />
  );
}
