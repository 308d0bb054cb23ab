import { useMemo, useRef } from "react";
import { flushSync } from "react-dom";
import { buildDrill, type Drill, stepTitles, userDrillAnswers } from "#src/analysis/what-if/drill/drill.ts";
import { setFailureAnswer } from "#src/core/design/commands/decision-commands.ts";
import { type FailureStep, failureSteps } from "#src/core/design/failure-answers.ts";
import { formatCount } from "#src/core/util/format.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import {
  advancePractice,
  currentQuestion,
  emptyPractice,
  type Practice,
  practiceQuestions,
  revealModelAnswer,
  typedAnswer,
  withAnswer,
} from "#src/features/interview/model/drills/failure-drill-practice.ts";
import styles from "./drill.module.css";
import type { DrillPageProps } from "./drill-dialog.tsx";

/**
 * Progress persists after the dialog closes. Typed answers are also saved as design drafts, so they survive a reload.
 */
const practiceSlice = defineSlice<Practice>((session) => ({ ...emptyPractice, typed: loadDraftAnswers(session) }));

function usePractice(): readonly [Practice, (next: Practice) => void] {
  const session = useSessionCommands();
  const ui = uiStore(session);
  return [
    useUi(practiceSlice),
    (next) => {
      const { typed } = ui.get(practiceSlice);
      for (const answer of typed.keys()) if (!next.typed.has(answer)) session.setDraft(draftPrefix + answer, null);
      for (const [answer, text] of next.typed) {
        if (typed.get(answer) !== text) session.setDraft(draftPrefix + answer, { text, over: "", reason: "" });
      }
      ui.set(practiceSlice, next);
    },
  ];
}

const draftPrefix = "practice ";

function loadDraftAnswers(session: Session): ReadonlyMap<string, string> {
  const drafts = [...session.store.getState().drafts].filter(([key]) => key.startsWith(draftPrefix));
  return new Map(drafts.map(([key, { text }]) => [key.slice(draftPrefix.length), text]));
}

/** Asks a question, collects the user's answer, and then shows the computed answer next to it. */
export function PracticePage({ context, whatIf }: DrillPageProps) {
  const [practice, setPractice] = usePractice();
  const questions = useMemo(() => practiceQuestions(context.design, whatIf), [context.design, whatIf]);
  const question = currentQuestion(practice, questions);
  const section = useRef<HTMLElement>(null);
  const drill = question === null ? null : buildDrill(context, question.consequence);
  if (question === null || drill === null) {
    return (
      <EmptyState
        title={questions.length === 0 ? "No components can fail yet" : "You've practiced every failure"}
        actions={questions.length === 0 ? null : <Button onClick={() => setPractice(emptyPractice)}>Start over</Button>}
      >
        {questions.length === 0
          ? "Connect a component to a client."
          : "Answers are recomputed whenever the design changes."}
      </EmptyState>
    );
  }
  const isRevealed = practice.reviewed.has(question.key);
  function next(): void {
    flushSync(() => setPractice(advancePractice(practice, questions)));
    section.current?.querySelector("textarea")?.focus();
  }
  return (
    <section ref={section} className={styles["practice"]} aria-label="Practice" key={question.key}>
      <header>
        <p className={styles["note"]}>
          Question {formatCount(questions.indexOf(question) + 1)} of {formatCount(questions.length)}, highest impact
          first
        </p>
        <h3>{question.text}</h3>
      </header>
      <ol className={styles["rows"]} data-compared={isRevealed}>
        {failureSteps.map((step) => (
          <li key={step}>
            <div className={styles["asked"]}>
              <b>{stepTitles[step].title}</b>
              <span>{stepTitles[step].question}</span>
            </div>
            <TextField
              label={`${stepTitles[step].title}: your answer`}
              hideLabel
              multiline
              value={typedAnswer(practice, question.key, step)}
              onCommit={(text) => setPractice(withAnswer(practice, question.key, step, text))}
            />
            {isRevealed ? (
              <ComputedAnswer
                drill={drill}
                step={step}
                typed={typedAnswer(practice, question.key, step)}
                context={context}
              />
            ) : null}
          </li>
        ))}
      </ol>
      <footer>
        {isRevealed ? null : (
          <Button variant="quiet" onClick={next}>
            Skip
          </Button>
        )}
        <Button
          variant="primary"
          onClick={() => (isRevealed ? next() : setPractice(revealModelAnswer(practice, question.key)))}
        >
          {isRevealed ? "Next question" : "Show computed answer"}
        </Button>
      </footer>
    </section>
  );
}

interface ComputedAnswerProps extends Pick<DrillPageProps, "context"> {
  readonly drill: Drill;
  readonly step: FailureStep;
  readonly typed: string;
}

/** Shows the computed answer for one step, with a button that saves the user's answer instead. */
function ComputedAnswer({ drill, step, typed, context }: ComputedAnswerProps) {
  const { run } = useSessionCommands();
  const isSaved = userDrillAnswers(context.design, drill.consequence)[step] === typed;
  return (
    <div className={styles["compared"]}>
      <p>{drill.answers[step]}</p>
      {typed.trim() === "" ? null : (
        <Button
          size="small"
          disabled={isSaved}
          onClick={() =>
            run(`Answer “${stepTitles[step].title}” for ${drill.title}`, setFailureAnswer, {
              id: drill.node,
              of: drill.extent,
              question: step,
              text: typed,
            })
          }
        >
          {isSaved ? "Saved in design" : "Save my answer"}
        </Button>
      )}
    </div>
  );
}
