import { useId } from "react";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { type RubricScore, rubricScores } from "#src/features/interview/model/round/assessment.ts";
import { dimensionRubrics } from "#src/features/interview/model/rubric/rubric.ts";
import type { Scorer } from "#src/features/interview/model/rubric/scorers.ts";
import type { ScoreSuggestion } from "#src/features/interview/model/rubric/suggest-scores.ts";
import type { InterviewLog } from "#src/features/interview/state/interview-log.ts";
import { SingleLineForm } from "../single-line-form.tsx";
import styles from "./scoring.module.css";

interface ScorePickerProps {
  readonly log: InterviewLog;
  readonly suggestion: ScoreSuggestion;
  readonly scorer: Scorer;
}

/** Scores a dimension by selecting a rubric description. Asks for a reason if the score differs from the suggestion. */
export function ScorePicker({ log, suggestion: { dimension, score: proposed }, scorer }: ScorePickerProps) {
  const name = useId();
  const current = scorer.scores.get(dimension);
  const isFinal = scorer.submission !== null;
  const setScore = (step: RubricScore | null, comment: string) =>
    log.add({ type: "mark", dimension, step, proposed, words: comment, isPrivate: log.by !== candidate });
  const differs = current !== undefined && proposed !== null && current.step !== proposed;
  return (
    <fieldset className={styles["choice"]} disabled={isFinal}>
      <legend>{isFinal ? "Submitted score" : "Which description fits best?"}</legend>
      {[...rubricScores, null].map((step) => (
        <label key={step}>
          <input
            type="radio"
            name={name}
            checked={current?.step === step}
            onChange={() => setScore(step, current?.words ?? "")}
          />
          <span>
            {step === null ? "Not observed" : `${step}. ${dimensionRubrics[dimension].descriptions[step - 1]}`}
            {step !== null && step === proposed && <small> suggested</small>}
          </span>
        </label>
      ))}
      {current !== undefined && current.words !== "" && <q>{current.words}</q>}
      {current !== undefined && !isFinal && (
        <SingleLineForm
          label={differs ? "Why does your score differ from the suggestion?" : "What's the evidence for this score?"}
          onEnter={(comment) => setScore(current.step, comment)}
        />
      )}
    </fieldset>
  );
}
