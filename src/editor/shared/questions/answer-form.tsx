import { type FormEvent, type ReactElement, type ReactNode, useState } from "react";
import { readOtherAnswer } from "#src/analysis/assumptions/questions/other-answer.ts";
import type { AnswerResult, Question } from "#src/analysis/assumptions/questions/question.ts";
import type { Design } from "#src/core/design/document.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { NO_VALUE } from "#src/core/util/format.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Field } from "#src/editor/widgets/fields/field.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { writeStatement } from "#src/io/write-statement.ts";
import styles from "./answer-form.module.css";
import { movedMetric } from "./moved-metric.ts";

const otherIndex = -1;

/** Holds the selected answer. `trial` is the user's own answer, whose result the caller computes unless it's empty. */
export function useAnswer(design: Design, question: Question) {
  const { answers, other, choices } = question;
  const [{ chosen, typed }, select] = useState({ chosen: 0, typed: "" });
  const picked = choices?.[Number.parseInt(typed, 10)];
  const statement = other
    ? readOtherAnswer(other, typed)
    : picked
      ? succeed(picked.statement)
      : fail("Select a component.");
  const trial = {
    text: statement.ok ? writeStatement(design, statement.value, false) : "",
    edges: answers[0]?.result.traffic.map(({ edge }) => edge) ?? [],
  };
  return { design, question, chosen, typed, select, statement, trial, text: answers[chosen]?.text ?? trial.text };
}

interface AnswerFormProps {
  readonly answer: ReturnType<typeof useAnswer>;
  readonly report: HeadlineReport | null;
  /** The result of `answer.trial`. It's undefined while pending. */
  readonly otherResult: AnswerResult | null | undefined;
  /** False while the answers are those of an earlier design or load. */
  readonly isCurrent: boolean;
  readonly canConfirm: boolean;
  readonly onConfirm: () => void;
  readonly onSkip: () => void;
  /** Shown if the question has no field for another answer. */
  readonly children?: ReactNode;
}

export function AnswerForm({
  answer,
  report,
  otherResult,
  isCurrent,
  canConfirm,
  onConfirm,
  onSkip,
  children,
}: AnswerFormProps): ReactElement {
  const { design, question, chosen, typed, select, statement, trial } = answer;
  const { answers, other, choices } = question;
  const [error, setError] = useState<string>();
  const metric = report && movedMetric(design, report, question);

  function confirm(event: FormEvent): void {
    event.preventDefault();
    if (chosen === otherIndex && !statement.ok) setError(statement.problem);
    else onConfirm();
  }

  function enter(value: string): void {
    select({ chosen: otherIndex, typed: value });
    setError(undefined);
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
    onChange: () => select({ chosen: index, typed }),
  });
  return (
    <form className={styles["form"]} aria-label={question.question} onSubmit={confirm}>
      <p>{isolateRtl(question.reason)}</p>
      <fieldset aria-busy={!isCurrent}>
        <legend>{metric?.title}</legend>
        {answers.map(({ label, isAssumed, text, result }, index) => (
          <label key={text} className={styles["answer"]}>
            <input {...radioProps(index)} />
            <b>
              {isolateRtl(label)} {isAssumed && <small>Assumed</small>}
            </b>
            <span>{renderResult(isCurrent ? result : undefined)}</span>
          </label>
        ))}
        {other || choices ? (
          <div className={styles["answer"]}>
            <input {...radioProps(otherIndex)} aria-label="Another answer" />
            {choices && (
              <SelectField
                label="Another component"
                hideLabel
                error={error}
                value={typed}
                onChange={enter}
                options={[
                  { value: "", label: "Another component" },
                  ...choices.map(({ label }, index) => ({ value: String(index), label })),
                ]}
              />
            )}
            {other && (
              <Field label={other.label} hideLabel error={error}>
                {(ids) => (
                  <input
                    {...ids}
                    type="text"
                    placeholder={other.label}
                    autoComplete="off"
                    value={typed}
                    onChange={({ target }) => enter(target.value)}
                  />
                )}
              </Field>
            )}
            <output>{trial.text && renderResult(otherResult)}</output>
          </div>
        ) : (
          children
        )}
      </fieldset>
      <div className={styles["actions"]}>
        <Button type="submit" variant="primary" disabled={!canConfirm}>
          Confirm
        </Button>
        <Button onClick={onSkip}>Skip</Button>
      </div>
    </form>
  );
}
