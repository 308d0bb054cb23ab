import type { ReactElement } from "react";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { checkGap, type GapVerdict } from "#src/features/interview/model/conversation/gap-question.ts";
import { needsConfirmation } from "#src/features/interview/model/evaluation/confirmations.ts";
import { openQuestionOf } from "#src/features/interview/model/evaluation/open-question.ts";
import type { FollowUpQuestion } from "#src/features/interview/model/round/follow-up-question.ts";
import { Bubble, Replies } from "../conversation/bubbles.tsx";
import { useEvaluation, useInterview, usePaths } from "../interview-context.ts";

/** Outlines the gap's components, and shows live whether the candidate's changes close it. */
export function GapStatus({ asked }: { readonly asked: FollowUpQuestion }): ReactElement {
  const { log } = useInterview();
  const { isClosed, text } = useVerdict(asked);
  useOutline(isClosed ? undefined : asked.about);

  function proceed(): void {
    log.add({ type: "answered", asked: asked.id, value: "" });
    const closing = isClosed ? text : "Let's move on. You can still change the diagram.";
    log.add({ type: "message", text: closing, isAutomatic: true });
  }

  return (
    <>
      <Bubble>
        <span role="status">{text}</span>
      </Bubble>
      <Replies>
        <Button size="small" variant={isClosed ? "primary" : "default"} onClick={proceed}>
          {isClosed ? "Continue" : "Move on"}
        </Button>
      </Replies>
    </>
  );
}

function useVerdict(asked: FollowUpQuestion): GapVerdict {
  const { recording, round } = useInterview();
  const { evaluation, isFresh, failure } = useEvaluation();
  const isUnconfirmed = usePaths().some(needsConfirmation);
  if (isUnconfirmed) return { isClosed: false, text: "Confirm the changed route to check your fix." };
  if (!isFresh) return { isClosed: false, text: "Checking your design…" };
  if (evaluation === null) return { isClosed: false, text: `Couldn't evaluate the design: ${failure}.` };
  if (openQuestionOf(evaluation)) return { isClosed: false, text: "Answer the question above to check your fix." };
  return checkGap(evaluation, asked, recording, round);
}
