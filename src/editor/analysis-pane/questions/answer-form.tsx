import { type FormEvent, type ReactElement, useEffect, useState } from "react";
import { readOtherAnswer } from "#src/core/assumptions/questions/other-answer.ts";
import type { AnswerResult, Question } from "#src/core/assumptions/questions/question.ts";
import { NO_VALUE } from "#src/core/util/format.ts";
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
import { Button } from "#src/editor/widgets/button.tsx";
import { Field } from "#src/editor/widgets/fields/field.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { applyAnswer } from "#src/io/plan-edit.ts";
import { writeStatement } from "#src/io/write-statement.ts";
import { PaneLink } from "../pane-text.tsx";
import { movedMetric } from "./moved-metric.ts";
import styles from "./questions.module.css";

interface AnswerFormProps {
  readonly question: Question;
  /** False while the answers are those of an earlier design or load. */
  readonly isCurrent: boolean;
  readonly canConfirm: boolean;
  readonly onConfirm: () => void;
  readonly onSkip: () => void;
}

const otherIndex = -1;

export function AnswerForm({ question, isCurrent, canConfirm, onConfirm, onSkip }: AnswerFormProps): ReactElement {
  const { type, nodes, edges, answers, other } = question;
  const session = useSessionCommands();
  const design = useDesign();
  const isReadOnly = useIsReadOnly();
  const load = useLoad();
  const headline = useHeadline();
  const [chosen, setChosen] = useState(0);
  const [typed, setTyped] = useState("");
  const [error, setError] = useState<string>();
  const [subjects] = useState([...nodes, ...edges]);
  useOutline(subjects);
  useEffect(() => uiStore(session).set(revealedSlice, subjects), [session, subjects]);
  const metric = headline && movedMetric(design, headline, question);
  const statement = other && readOtherAnswer(other, typed);
  const otherText = statement?.ok ? writeStatement(design, statement.value, false) : "";
  const otherResult = useBackgroundAnalysis(
    { type: "guess", load, text: otherText, edges: answers[0]?.result.traffic.map(({ edge }) => edge) ?? [] },
    otherText !== "",
  );

  function confirm(event: FormEvent): void {
    event.preventDefault();
    if (chosen === otherIndex && statement?.ok === false) setError(statement.problem);
    else if (session.runOrNotify("Answer question", applyAnswer, answers[chosen]?.text ?? otherText)) onConfirm();
  }

  function renderResult(result: AnswerResult | null | undefined): ReactElement | string {
    if (result === undefined || metric === null) return "…";
    if (result === null) return NO_VALUE;
    const isWorse = !result.passed && (otherResult?.passed || answers.some((each) => each.result.passed));
    return (
      <>
        {metric.format(metric.read(result))} {isWorse && <strong>Fails at this load</strong>}
      </>
    );
  }

  const radioProps = (index: number) => ({
    type: "radio",
    name: "answer",
    checked: chosen === index,
    onChange: () => setChosen(index),
  });
  return (
    <form className={styles["form"]} aria-label={question.question} onSubmit={confirm}>
      <p>{isolateRtl(question.reason)}</p>
      <fieldset aria-busy={!isCurrent}>
        <legend>{metric && `${metric.title} with each answer`}</legend>
        {answers.map(({ label, isAssumed, text, result }, index) => (
          <label key={text} className={styles["answer"]}>
            <input {...radioProps(index)} />
            <b>
              {isolateRtl(label)} {isAssumed && <small>Assumed</small>}
            </b>
            <span>{renderResult(isCurrent ? result : undefined)}</span>
          </label>
        ))}
        {other === undefined ? (
          <PaneLink
            onClick={() =>
              type === "journey" ? session.showPage("routes") : showSettings(session, "nodes", nodes[0] ?? "")
            }
          >
            Another answer
          </PaneLink>
        ) : (
          <div className={styles["answer"]}>
            <input {...radioProps(otherIndex)} aria-label="Another answer" />
            <Field label={other.label} hideLabel error={error}>
              {(ids) => (
                <input
                  {...ids}
                  type="text"
                  placeholder={other.label}
                  autoComplete="off"
                  value={typed}
                  onChange={({ target }) => {
                    setTyped(target.value);
                    setChosen(otherIndex);
                    setError(undefined);
                  }}
                />
              )}
            </Field>
            <output>{otherText && renderResult(otherResult)}</output>
          </div>
        )}
      </fieldset>
      <div className={styles["actions"]}>
        <Button type="submit" variant="primary" disabled={isReadOnly || !canConfirm}>
          Confirm
        </Button>
        <Button onClick={onSkip}>Skip</Button>
      </div>
    </form>
  );
}
