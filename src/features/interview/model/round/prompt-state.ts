import type { ScenarioEffect } from "#src/core/design/document.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import type { Curveball } from "../questions/question.ts";
import type { EventOf, PromptEventData } from "./events.ts";
import type { FollowUpQuestion } from "./follow-up-question.ts";

/** A question that was asked, with its outcome. */
export interface QuestionState {
  readonly asked: FollowUpQuestion;
  readonly by: string;
  readonly atMs: number;
  /** The first answer. */
  readonly answered: EventOf<"answered"> | null;
  readonly dismissedAtMs: number | null;
}

export interface TargetedCurveball {
  readonly curveball: Curveball;
  readonly effects: readonly ScenarioEffect[];
}

/** A surprise failure or requirement (curveball) that the candidate was given, with its outcome. */
export interface ThrownCurveball extends TargetedCurveball {
  readonly atMs: number;
  /** The time when the design first survived the curveball. Equals `atMs` if it needed no changes. */
  readonly recoveredAtMs: number | null;
  readonly endedAtMs: number | null;
}

export interface PromptState {
  /** Keyed by question ID, oldest first. */
  readonly questions: ReadonlyMap<string, QuestionState>;
  /** The ID of the question whose card is open. */
  readonly openQuestion: string | null;
  /** Keyed by curveball ID, oldest first. */
  readonly curveballs: ReadonlyMap<string, ThrownCurveball>;
}

type PromptEvent = EventOf<PromptEventData["type"]>;

/**
 * Returns the changes that an event makes to the interview's questions and curveballs. Ignores events with an unknown
 * ID.
 */
export function reducePromptState(
  { questions, openQuestion, curveballs }: PromptState,
  event: PromptEvent,
): Partial<PromptState> {
  const { atMs, by } = event;
  switch (event.type) {
    case "asked": {
      const { asked } = event;
      const earlier = questions.get(asked.id);
      const question = { asked, by, atMs, answered: null, dismissedAtMs: null };
      const entry = earlier !== undefined && isSettled(earlier) ? earlier : question;
      const others = [...questions].filter(([id]) => id !== asked.id);
      return { questions: new Map([...others, [asked.id, entry]]), openQuestion: asked.id };
    }
    case "answered":
      return {
        questions: updateItem(questions, event.asked, (question) => (isSettled(question) ? {} : { answered: event })),
      };
    case "put-away":
      return {
        questions: updateItem(questions, event.asked, () => ({ dismissedAtMs: atMs })),
        openQuestion: openQuestion === event.asked ? null : openQuestion,
      };
    case "curve-ball": {
      const { ball, effects } = event;
      if (event.isAnswerKey) return { curveballs: updateItem(curveballs, ball.id, () => ({ curveball: ball })) };
      const earlier = curveballs.get(ball.id);
      if (earlier?.endedAtMs === null) return {};
      // Only one curveball is active at a time, because each is evaluated under its effects alone.
      const ended = [...curveballs].map(
        ([id, curveball]) => [id, { ...curveball, endedAtMs: curveball.endedAtMs ?? atMs }] as const,
      );
      // A repeated curveball keeps its start time and recovery, so that running it again can't reset them.
      const thrown = { curveball: ball, atMs, recoveredAtMs: null, ...earlier, effects, endedAtMs: null };
      return { curveballs: new Map<string, ThrownCurveball>([...ended, [ball.id, thrown]]) };
    }
    case "recovered":
      return {
        curveballs: updateItem(curveballs, event.ball, (curveball) => ({
          recoveredAtMs: curveball.recoveredAtMs ?? Math.max(curveball.atMs, event.sinceMs),
        })),
      };
    case "over":
      return {
        curveballs: updateItem(curveballs, event.ball, (curveball) => ({ endedAtMs: curveball.endedAtMs ?? atMs })),
      };
  }
}

function updateItem<Item>(items: ReadonlyMap<string, Item>, id: string, change: (item: Item) => Partial<Item>) {
  const item = items.get(id);
  return item === undefined ? items : new Map([...items, [id, { ...item, ...change(item) }]]);
}

/** Returns true if the question was answered, so it won't be repeated. */
export const isSettled = ({ answered }: QuestionState): boolean => answered !== null;

export const findOpenQuestion = ({ questions, openQuestion }: PromptState): QuestionState | null =>
  questions.get(openQuestion ?? "") ?? null;

export const findActiveCurveball = ({ curveballs }: PromptState): ThrownCurveball | null =>
  [...curveballs.values()].find(({ endedAtMs }) => endedAtMs === null) ?? null;

export const hasPassCriteria = ({ journey, expects }: Curveball): boolean =>
  journey !== undefined || expects.length > 0;

/** Examples: "already handled by the diagram", "diagram fixed in 3 min 40 s", "not fixed". */
export function formatRecovery({ atMs, recoveredAtMs }: ThrownCurveball): string {
  if (recoveredAtMs === null) return "not fixed";
  if (recoveredAtMs === atMs) return "already handled by the diagram";
  const seconds = Math.max(1, Math.round((recoveredAtMs - atMs) / 1000));
  const segments = [seconds >= 60 && `${Math.floor(seconds / 60)} min`, seconds % 60 > 0 && `${seconds % 60} s`];
  return `diagram fixed in ${joinNonEmpty(segments, " ")}`;
}
