import { useState } from "react";
import { useStore } from "zustand";
import { limits } from "#src/core/design/limits.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { dimensions } from "#src/features/interview/model/questions/question.ts";
import { dimensionRubrics } from "#src/features/interview/model/rubric/rubric.ts";
import { scorerOf } from "#src/features/interview/model/rubric/scorers.ts";
import type { InterviewLog } from "#src/features/interview/state/interview-log.ts";
import shared from "../interview.module.css";
import styles from "./scoring.module.css";

/**
 * Shows the submit form once all eight dimensions are scored or marked as not observed. Submitting finalizes the scores
 * and reveals other interviewers' scores.
 */
export function SubmitScores({ log }: { readonly log: InterviewLog }) {
  const { scores, submission } = scorerOf(
    useStore(log.store, ({ recording }) => recording),
    log.by,
  );
  const [name, setName] = useState("");
  const [recommendation, setRecommendation] = useState("");
  const [isShared, setIsShared] = useState(false);
  const unscored = dimensions.filter((id) => !scores.has(id)).map((id) => dimensionRubrics[id].title);
  function submit(): void {
    if (isShared)
      for (const { dimension, step, proposed, words: comment } of scores.values())
        log.add({ type: "mark", dimension, step, proposed, words: comment, isPrivate: false });
    log.add({ type: "hand-in", name: name.trim(), recommendation: recommendation.trim(), isPrivate: true });
  }
  const status =
    submission !== null
      ? `Submitted. ${submission.recommendation}`
      : unscored.length === 0
        ? "All eight dimensions are scored. Submitting finalizes your scores and shows other interviewers' scores."
        : `Score all eight dimensions to submit. Remaining: ${unscored.join(", ")}.`;
  return (
    <div className={styles["handIn"]}>
      <p role="status">{status}</p>
      {submission === null && unscored.length === 0 && (
        <>
          <label>
            Your name
            <input
              className={shared["field"]}
              maxLength={limits.labelLength}
              value={name}
              onChange={({ target }) => setName(target.value)}
            />
          </label>
          <label>
            Your recommendation
            <textarea
              className={shared["field"]}
              rows={3}
              maxLength={limits.textFieldLength}
              value={recommendation}
              onChange={({ target }) => setRecommendation(target.value)}
            />
          </label>
          <SwitchField
            label="Share my scores with the candidate"
            hint="Includes your comments on the scores. Notes and your recommendation stay private."
            checked={isShared}
            onChange={setIsShared}
          />
          <Button variant="primary" onClick={submit}>
            Submit scores
          </Button>
        </>
      )}
    </div>
  );
}
