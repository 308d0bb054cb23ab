import { maxOf } from "#src/core/util/collections.ts";
import { minuteMs } from "#src/core/util/time-units.ts";
import { isPrediction } from "../curveballs/throw-curveball.ts";
import { countLockedDeepDives, findCurrentDeepDive, requiredDeepDives } from "../deep-dives/deep-dive-state.ts";
import type { Recording } from "../recording/recording.ts";
import { type Round, timeInPhase } from "../round/interview-round.ts";
import { hasStep } from "../round/phases.ts";
import { findActiveCurveball, findOpenQuestion, isSettled } from "../round/prompt-state.ts";
import { deepDiveStep } from "../round/step-state.ts";

const questionIntervalMs = 2 * minuteMs;
const curveballDelayMs = 4 * minuteMs;
/** The minimum delay between dismissing one card and showing the next. */
const cooldownMs = 20_000;
/** The time to choose a deep dive, or to read its model answer. */
const readingMs = minuteMs;

const hasDeepDives = ({ question }: Recording): boolean => requiredDeepDives(question) > 0;

function isBusyWithDeepDive(recording: Recording, round: Round, nowMs: number): boolean {
  if (!hasDeepDives(recording)) return false;
  const current = findCurrentDeepDive(round);
  if (current === null) return timeInPhase(round, "deepen", nowMs) < readingMs;
  return nowMs < (round.locked.get(deepDiveStep(current.id)) ?? Infinity) + readingMs;
}

/** An interview without a stress test has its curveballs at the end of the deep dives. */
function isTimeForCurveballs(recording: Recording, round: Round, nowMs: number): boolean {
  if (hasStep(recording, "break")) return round.phase === "break";
  return hasDeepDives(recording)
    ? countLockedDeepDives(recording.question, round) >= requiredDeepDives(recording.question)
    : timeInPhase(round, "deepen", nowMs) >= curveballDelayMs;
}

/**
 * Returns the type of prompt that's due in solo practice after the candidate stops editing, or null if none is due. If
 * `hasCurveball` is false, a question can take a curveball's turn.
 */
export function findDuePrompt(
  recording: Recording,
  round: Round,
  nowMs: number,
  hasCurveball = true,
): "question" | "curve-ball" | null {
  if (round.endedAtMs !== null || round.isPaused || (round.phase !== "deepen" && round.phase !== "break")) return null;
  if (isBusyWithDeepDive(recording, round, nowMs)) return null;
  const curveballs = [...round.curveballs.values()];
  const open = findOpenQuestion(round);
  const canThrow = hasCurveball && isTimeForCurveballs(recording, round, nowMs);
  // A deep dive's test is also a curveball, but the candidate asked for it.
  const surprises = curveballs.filter(
    ({ curveball }) => !round.startedDeepDives.some((dive) => dive.curveball === curveball.id),
  );
  const active = findActiveCurveball(round);
  if (active?.recoveredAtMs === null) return null;
  if (canThrow && surprises.length === 0 && (open === null || isSettled(open))) return "curve-ball";
  if (open !== null) return null;
  const questions = [...round.questions.values()];
  const lastMs = Math.max(
    ...questions.map(({ dismissedAtMs }) => dismissedAtMs ?? -Infinity),
    ...curveballs.map(({ endedAtMs, recoveredAtMs }) => endedAtMs ?? recoveredAtMs ?? -Infinity),
  );
  if (nowMs < lastMs + cooldownMs) return null;
  const elapsedMs =
    round.phase === "break" ? timeInPhase(round, "break", nowMs) : nowMs - (surprises[0]?.atMs ?? nowMs);
  if (canThrow && surprises.length === 1 && elapsedMs >= curveballDelayMs) return "curve-ball";
  const lastQuestionAtMs = maxOf(
    questions.filter(({ asked }) => !isPrediction(asked)),
    ({ atMs }) => atMs,
  );
  return active === null && nowMs >= lastQuestionAtMs + questionIntervalMs ? "question" : null;
}
