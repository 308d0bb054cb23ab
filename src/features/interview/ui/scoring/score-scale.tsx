import { PlimsollMark } from "#src/editor/widgets/plimsoll-mark.tsx";
import type { Level } from "#src/features/interview/model/questions/question.ts";
import { rubricScores } from "#src/features/interview/model/round/assessment.ts";
import { expectedScore, formatScore } from "#src/features/interview/model/rubric/rubric.ts";
import type { Scorer } from "#src/features/interview/model/rubric/scorers.ts";
import type { ScoreSuggestion } from "#src/features/interview/model/rubric/suggest-scores.ts";
import styles from "./scoring.module.css";

interface ScoreScaleProps {
  readonly suggestion: ScoreSuggestion;
  readonly scorer: Scorer;
  readonly level: Level;
}

/**
 * A four-point scale with the Plimsoll logo at the expected score. The fill is light for a suggested score and dark for
 * a chosen score.
 */
export function ScoreScale({ suggestion, scorer, level }: ScoreScaleProps) {
  const chosen = scorer.scores.get(suggestion.dimension);
  const shown = chosen === undefined ? suggestion.score : chosen.step;
  const expected = expectedScore(level, suggestion.dimension);
  const suggestionText =
    suggestion.score === null ? "no suggested score" : `suggested ${formatScore(suggestion.score)}`;
  const label = `${chosen === undefined ? "" : `scored ${formatScore(chosen.step)}, `}${suggestionText}, expected ${expected}`;
  return (
    <span
      className={styles["scale"]}
      role="img"
      aria-label={`${label}.`}
      title={label}
      data-marked={chosen !== undefined}
    >
      {rubricScores.map((score) => (
        <i key={score} data-reached={score <= (shown ?? 0)}>
          {score === expected && <PlimsollMark size={15} />}
        </i>
      ))}
    </span>
  );
}
