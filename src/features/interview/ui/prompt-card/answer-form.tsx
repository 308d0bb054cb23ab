import { type SubmitEvent, useId, useState } from "react";
import { limits } from "#src/core/design/limits.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import type { CandidateAnswer, FollowUpQuestion } from "#src/features/interview/model/round/follow-up-question.ts";
import { parseEstimate } from "#src/features/interview/model/steps/parse-estimate.ts";
import { useCandidateSession } from "../interview-context.ts";
import { HelpText } from "../step-parts/step-section.tsx";
import styles from "./card.module.css";
import { focusCard } from "./card-focus.ts";
import { EstimateField } from "./estimate-field.tsx";

/** The form for an open question. "I don't know" counts as an answer. */
export function AnswerForm({ question: { text, answer } }: { readonly question: FollowUpQuestion }) {
  const { interviewer } = useCandidateSession();
  const id = useId();
  const [selected, setSelected] = useState<readonly number[]>([]);
  const [inputText, setInput] = useState("");

  /** Returns null if there's no valid answer. Empty free text is valid, because the user can answer aloud. */
  function currentAnswer(): CandidateAnswer {
    if (answer.type === "words") return inputText.trim();
    if (answer.type === "choice") return selected.length === 0 ? null : selected.toSorted((a, other) => a - other);
    const parsed = parseEstimate(inputText, answer.unit);
    return valueOrNull(parsed);
  }

  function onAnswer(value: CandidateAnswer): void {
    interviewer.answer(value);
    focusCard();
  }

  function submit(event: SubmitEvent<HTMLFormElement>): void {
    event.preventDefault();
    const value = currentAnswer();
    if (value === null) event.currentTarget.querySelector("input")?.focus();
    else onAnswer(value);
  }

  return (
    <form className={styles["stack"]} onSubmit={submit}>
      <fieldset className={styles["question"]}>
        <legend className={styles["asks"]}>{text}</legend>
        {answer.type === "choice" && answer.many === true && <HelpText>Select all that apply.</HelpText>}
        {answer.type === "choice" &&
          answer.options.map((option, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: options are identified by index.
            <label key={index} className={styles["option"]}>
              <input
                type={answer.many === true ? "checkbox" : "radio"}
                name={id}
                checked={selected.includes(index)}
                onChange={({ target }) => {
                  const others = answer.many === true ? selected.filter((other) => other !== index) : [];
                  setSelected(target.checked ? [...others, index] : others);
                }}
              />
              {option}
            </label>
          ))}
        {answer.type === "number" && (
          <EstimateField label="Your estimate" unit={answer.unit} text={inputText} onChange={setInput} />
        )}
        {answer.type === "words" && (
          <TextField
            label="Answer aloud or type here"
            multiline
            maxLength={limits.textFieldLength}
            value={inputText}
            onCommit={setInput}
          />
        )}
      </fieldset>
      <div className={styles["buttons"]}>
        <Button type="submit" variant="primary">
          Submit
        </Button>
        <Button onClick={() => onAnswer(null)}>I don't know</Button>
      </div>
    </form>
  );
}
