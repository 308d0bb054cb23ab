import { MessageCircleQuestion } from "lucide-react";
import { type ReactElement, useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import { maxQuestions, type Question } from "#src/analysis/assumptions/questions/question.ts";
import type { Design } from "#src/core/design/document.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { excluding } from "#src/core/util/collections.ts";
import { type Result, valueOrNull } from "#src/core/util/result.ts";
import { AnswerForm, useAnswer } from "#src/editor/shared/questions/answer-form.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import type { GivenAnswer, ImportDraft } from "./import-draft.ts";
import styles from "./preview-lists.module.css";
import { Row } from "./preview-rows.tsx";

/** The worker also builds the preview, so an analysis waits for a pause in typing. */
const pauseMs = 250;

/** Returns the last result, which is null if the request failed, and whether it's for this key. */
function useWorkerResult<Value>(key: unknown, request: () => Promise<Result<Value, string>>) {
  const [last, setLast] = useState<{ readonly key: unknown; readonly value: Value | null }>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the request.
  useEffect(() => {
    const timer = setTimeout(async () => key && setLast({ key, value: valueOrNull(await request()) }), pauseMs);
    return () => clearTimeout(timer);
  }, [key]);
  return [last?.value, last?.key === key] as const;
}

interface PreviewQuestionsProps {
  readonly draft: ImportDraft;
  readonly design: Design;
}

/** Asks one round of the editor's questions. The rest wait in the editor. */
export function PreviewQuestions({ draft, design }: PreviewQuestionsProps): ReactElement {
  const { given, isBusy } = useStore(draft.store);
  const [skippedIds, setSkippedIds] = useState<readonly string[]>([]);
  const doneIds = [...given.map(({ question }) => question.id), ...skippedIds];
  const doneCount = doneIds.length;
  const isDone = doneCount >= maxQuestions;
  // The last question stays while the design changes, so that the lists below it don't jump.
  const [asked, isCurrent] = useWorkerResult(!isBusy && !isDone && design, () => draft.engine.call("ask", { design }));
  const open = asked?.questions.filter(({ id }) => !isDone && !doneIds.includes(id)) ?? [];
  const [question] = open;
  const status = !isCurrent && !isDone ? "Checking for questions…" : "Ready to import";
  const heading = useRef<HTMLHeadingElement>(null);
  function give(answers: readonly GivenAnswer[]): void {
    // The focused control is about to be removed.
    heading.current?.focus();
    draft.setGiven(answers);
  }
  function skip(id: string): void {
    heading.current?.focus();
    setSkippedIds([...skippedIds, id]);
  }
  return (
    <section className={styles["section"]} aria-label="Questions">
      <div className={styles["heading"]}>
        <MessageCircleQuestion />
        <h3>Questions</h3>
        <span className={styles["note"]}>
          {question && `${doneCount + 1} of ${Math.min(maxQuestions, doneCount + open.length)}`}
        </span>
      </div>
      <ul>
        {given.map((answer) => (
          <Row key={answer.text} title={answer.question.question} reason={answer.label} location={null}>
            <button
              type="button"
              className={styles["link"]}
              aria-label={`Undo: ${answer.question.question}`}
              onClick={() => give(excluding(given, [answer]))}
            >
              Undo
            </button>
          </Row>
        ))}
      </ul>
      <h4 ref={heading} className={styles[question ? "question" : "reason"]} tabIndex={-1} aria-live="polite">
        {isolateRtl(question?.question ?? status)}
      </h4>
      {asked && question && (
        <PreviewAnswer
          key={question.answers.map(({ text }) => text).join()}
          draft={draft}
          design={design}
          report={asked.report}
          isCurrent={isCurrent}
          question={question}
          onConfirm={(answer) => give([...given, answer])}
          onSkip={() => skip(question.id)}
        />
      )}
    </section>
  );
}

interface PreviewAnswerProps extends PreviewQuestionsProps {
  readonly report: HeadlineReport;
  readonly question: Question;
  readonly isCurrent: boolean;
  readonly onConfirm: (answer: GivenAnswer) => void;
  readonly onSkip: () => void;
}

function PreviewAnswer({ draft, design, question, onConfirm, ...form }: PreviewAnswerProps): ReactElement {
  const answer = useAnswer(design, question);
  const { chosen, typed, text, trial } = answer;
  const [otherResult, isTried] = useWorkerResult(trial.text, () =>
    draft.engine.call("tryAnswer", { design, ...trial }),
  );
  const label = (question.answers[chosen] ?? question.choices?.[Number(typed)])?.label ?? typed;
  const selected = useMemo(() => ({ question, label, text }), [question, label, text]);
  useEffect(() => {
    if (chosen !== 0 && selected.text !== "") draft.store.setState({ selected });
    return () => draft.store.setState({ selected: null });
  }, [draft, chosen, selected]);
  return (
    <AnswerForm
      {...form}
      answer={answer}
      otherResult={isTried ? otherResult : undefined}
      canConfirm={form.isCurrent}
      onConfirm={() => onConfirm(selected)}
    />
  );
}
