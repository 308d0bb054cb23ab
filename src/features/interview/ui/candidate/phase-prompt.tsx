import type { ReactNode } from "react";
import { useStore } from "zustand";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { transcriptOf } from "#src/features/interview/model/conversation/transcript.ts";
import { needsConfirmation } from "#src/features/interview/model/evaluation/confirmations.ts";
import { openQuestionOf } from "#src/features/interview/model/evaluation/open-question.ts";
import { reviewNotes } from "#src/features/interview/model/steps/review-notes.ts";
import { changePhase } from "#src/features/interview/state/change-phase.ts";
import { Bubble, Replies } from "../conversation/bubbles.tsx";
import { useCandidateSession, useEvaluation, useInterview, usePaths } from "../interview-context.ts";

/** Tells a solo candidate how to continue while no question is open. */
export function PhasePrompt(): ReactNode {
  const { log, recording, round } = useInterview();
  const session = useSessionCommands();
  if (round.phase !== "ask") return round.phase === "deepen" && <DeepDiveStatus />;

  function checkNotes(): void {
    const feedback = reviewNotes(recording, round, session.getDesign());
    for (const event of feedback) log.add(event);
    if (feedback.length === 0) session.notify("info", "There's nothing new to check. Double-click a note to edit it.");
  }

  return (
    <>
      {transcriptOf(recording).length === 1 && (
        <Bubble>
          Ask me about the scope and the load. Double-click a note on the canvas to write down what you decide.
        </Bubble>
      )}
      <Replies>
        <Button onClick={checkNotes}>Check my notes</Button>
        <Button variant="primary" onClick={() => changePhase(session, log, "draw")}>
          Start designing
        </Button>
      </Replies>
    </>
  );
}

function DeepDiveStatus(): ReactNode {
  const { interviewer, log } = useCandidateSession();
  const { isThinking, blocker } = useStore(interviewer.store);
  const { evaluation, isFresh } = useEvaluation();
  const isAsking = usePaths().some(needsConfirmation) || openQuestionOf(evaluation);
  if (isAsking) return null;
  if (isThinking || !isFresh) return <Bubble>Looking at your diagram…</Bubble>;
  if (blocker !== undefined) return <Bubble>{blocker}</Bubble>;
  return (
    <>
      <Bubble>
        That's all from me. Your diagram is scored as drawn, so add anything that you described but didn't draw.
      </Bubble>
      <Replies>
        <Button onClick={() => void interviewer.request("gap", "topic", "question", "failure")}>Ask me more</Button>
        <Button variant="primary" onClick={() => log.add({ type: "end" })}>
          See my review
        </Button>
      </Replies>
    </>
  );
}
