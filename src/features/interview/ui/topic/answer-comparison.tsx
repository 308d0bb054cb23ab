import type { ReactElement, ReactNode } from "react";
import { deepDiveProgress } from "#src/features/interview/model/deep-dives/branches.ts";
import { selfAssess, tickEvent } from "#src/features/interview/model/deep-dives/self-assessment.ts";
import type { DeepDive } from "#src/features/interview/model/questions/model-answer.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import type { CandidateAnswer } from "#src/features/interview/model/round/follow-up-question.ts";
import { useInterview } from "../interview-context.ts";
import styles from "./topic.module.css";

interface AnswerComparisonProps {
  readonly dive: DeepDive;
  /** Follows the candidate's explanation and the checklist. */
  readonly children?: ReactNode;
}

/** Shows the candidate's explanation beside the model answer, with that answer's points to tick. */
export function AnswerComparison({ dive, children }: AnswerComparisonProps): ReactElement {
  const { round } = useInterview();
  const answered = deepDiveProgress(round, dive.id).prompt?.answered;
  return (
    <div className={styles["comparison"]}>
      <div>
        <h3>Your answer</h3>
        {answered && <blockquote>{describeExplanation(answered.value)}</blockquote>}
        {answered && <Checklist dive={dive} />}
        {children}
      </div>
      {dive.answer.length > 0 && <ModelAnswer {...dive} />}
    </div>
  );
}

function describeExplanation(value: CandidateAnswer): ReactNode {
  if (value === null) return "I don't know";
  return value === "" ? <i>You answered aloud.</i> : value;
}

function Checklist({ dive }: { readonly dive: DeepDive }): ReactElement | null {
  const { log, recording, round } = useInterview();
  const { points, isExplained } = selfAssess(recording, round, dive);
  const canTick = isExplained && log.by === candidate;
  if (points.length === 0) return null;
  return (
    <fieldset className={styles["checklist"]} disabled={!canTick}>
      <legend>
        {canTick ? "Select each point that you made" : "Points of the model answer"} <small>Self-assessed</small>
      </legend>
      {points.map((point) => (
        <label key={point.item}>
          <input
            type="checkbox"
            checked={point.isTicked}
            onChange={({ target }) => log.add(tickEvent(point, target.checked))}
          />
          {point.text}
        </label>
      ))}
    </fieldset>
  );
}

function ModelAnswer({ options, answer, sources }: DeepDive): ReactElement {
  return (
    <div>
      <h3>Model answer</h3>
      {answer.map((paragraph) => (
        <p key={paragraph}>{paragraph}</p>
      ))}
      <details>
        <summary>Approaches and sources</summary>
        {options.map(({ name, tradeoff, flaw }) => (
          <p key={name}>
            <b>{name}</b> {tradeoff} {flaw}
          </p>
        ))}
        {sources.map(({ title, url }) => (
          <p key={title}>
            <a href={url} target="_blank" rel="noreferrer">
              {title}
            </a>
          </p>
        ))}
      </details>
    </div>
  );
}
