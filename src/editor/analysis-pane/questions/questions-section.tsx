import { type ReactElement, useEffect, useRef, useState } from "react";
import type { Question } from "#src/analysis/assumptions/questions/question.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { RetryButton } from "#src/editor/shared/failed-analysis/retry-button.tsx";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneAnswer } from "./pane-answer.tsx";
import { newRound, type Round } from "./question-round.ts";
import styles from "./questions.module.css";
import { useQuestions } from "./use-questions.ts";

const emptyTitles = {
  unavailable: "Questions appear when the design has metrics.",
  failed: "Couldn't find questions.",
  pending: "Checking for questions…",
  current: "No more questions",
};

export function QuestionsSection(): ReactElement {
  const session = useSessionCommands();
  const [round, setRound] = useState(newRound);
  const { doneCount, remaining, hasMore, status } = useQuestions(round);
  const isJustAnswered = useSession(({ modelRevision }) => modelRevision === round.answeredRevision);
  const [question, ...next] = remaining;
  const heading = useRef<HTMLHeadingElement>(null);
  const shownId = useRef(question?.id);
  // Another question removes the focused control.
  useEffect(() => {
    if (shownId.current !== question?.id && document.activeElement === document.body) heading.current?.focus();
    shownId.current = question?.id;
  }, [question?.id]);
  const update = (change: Partial<Round>): void => setRound({ ...round, ...change });
  const leave = (left: Question, change: Partial<Round>): void =>
    update({ done: [...round.done, left], orderIds: idsOf([...round.done, ...remaining]), ...change });
  const showOverview = (): void => session.showPage("overview");
  const offersMore = hasMore && status === "current";
  const hasNone = status === "current" && round === newRound;
  const emptyTitle = hasNone ? "Plimsoll checked its guesses and has no questions" : emptyTitles[status];
  return (
    <PaneSection id="questions" aside={question && `${doneCount + 1} of ${doneCount + remaining.length}`}>
      <div className={styles["round"]} data-stale={status === "pending" && !isJustAnswered}>
        <h4
          ref={heading}
          className={styles["title"]}
          data-empty={question === undefined}
          tabIndex={-1}
          aria-live="polite"
        >
          {isolateRtl(question?.question ?? (offersMore ? "Your answers are applied" : emptyTitle))}
        </h4>
        {status === "failed" && (
          <div className={styles["actions"]}>
            <RetryButton onRetry={() => session.retryBackgroundAnalysis("questions")} />
          </div>
        )}
        {question === undefined && round !== newRound && (
          <div className={styles["actions"]}>
            <Button variant="primary" onClick={showOverview}>
              Show results
            </Button>
            {offersMore && <Button onClick={() => update({ done: [] })}>More questions</Button>}
          </div>
        )}
        {question !== undefined && (
          <PaneAnswer
            key={question.id}
            question={question}
            isCurrent={status === "current"}
            canConfirm={status === "current" || isJustAnswered}
            onConfirm={() => leave(question, { answeredRevision: session.getState().modelRevision })}
            onSkip={() => leave(question, { skippedIds: [...round.skippedIds, question.id] })}
          />
        )}
        {next.length > 0 && (
          <section className={styles["next"]} aria-label="Next" aria-busy={status === "pending"}>
            <h4>Next{status === "pending" && " (updating…)"}</h4>
            {next.map(({ id, question: text }) => (
              <button key={id} type="button" onClick={() => update({ orderIds: [id, ...idsOf(remaining)] })}>
                {isolateRtl(text)}
              </button>
            ))}
          </section>
        )}
      </div>
    </PaneSection>
  );
}
