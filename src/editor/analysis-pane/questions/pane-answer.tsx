import { type ComponentProps, type ReactElement, useEffect, useState } from "react";
import type { Question } from "#src/analysis/assumptions/questions/question.ts";
import { AnswerForm, useAnswer } from "#src/editor/shared/questions/answer-form.tsx";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useBackgroundAnalysis } from "#src/editor/shared/use-background-analysis.ts";
import { revealedSlice, useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import {
  useDesign,
  useHeadline,
  useIsReadOnly,
  useLoad,
  useSessionCommands,
} from "#src/editor/ui-store/use-session.ts";
import { applyAnswer } from "#src/io/plan-edit.ts";
import { PaneLink } from "../pane-text.tsx";

interface PaneAnswerProps extends Omit<ComponentProps<typeof AnswerForm>, "answer" | "report" | "otherResult"> {
  readonly question: Question;
}

/** Answers a question about the open design, and highlights its subjects on the canvas. */
export function PaneAnswer({ question, canConfirm, onConfirm, ...form }: PaneAnswerProps): ReactElement {
  const { nodes, edges } = question;
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const report = useHeadline();
  const answer = useAnswer(useDesign(), question);
  const [subjects] = useState([...nodes, ...edges]);
  useOutline(subjects);
  useEffect(() => uiStore(session).set(revealedSlice, subjects), [session, subjects]);
  const otherResult = useBackgroundAnalysis(
    { type: "guess", load: useLoad(), ...answer.trial },
    answer.trial.text !== "",
  );
  return (
    <AnswerForm
      {...form}
      answer={answer}
      report={report}
      otherResult={otherResult}
      canConfirm={canConfirm && !isReadOnly}
      onConfirm={() => session.runOrNotify("Answer question", applyAnswer, answer.text) && onConfirm()}
    >
      <PaneLink onClick={() => showSettings(session, "nodes", nodes[0] ?? "")}>Another answer</PaneLink>
    </AnswerForm>
  );
}
