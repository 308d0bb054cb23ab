import { withoutImages } from "#src/core/design/images.ts";
import type { Session } from "#src/editor/session/session.ts";
import { currentSpec } from "#src/features/interview/model/curveballs/requirement-changes.ts";
import {
  isPrediction,
  nextCurveballs,
  throwCurveballEvents,
} from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { findDuePrompt } from "#src/features/interview/model/follow-ups/due-prompt.ts";
import type { CandidateAnswer } from "#src/features/interview/model/follow-ups/follow-up-question.ts";
import type { InterviewPrompts } from "#src/features/interview/model/follow-ups/generate-prompts.ts";
import { nextQuestions } from "#src/features/interview/model/follow-ups/next-question.ts";
import { candidate, specOf } from "#src/features/interview/model/recording/recording.ts";
import { isBeforeDesignPhase } from "#src/features/interview/model/round/phases.ts";
import { findActiveCurveball, findOpenQuestion, isSettled } from "#src/features/interview/model/round/prompt-state.ts";
import { canWrite } from "./change-recorder.ts";
import type { InterviewLog } from "./interview-log.ts";
import type { InterviewEngine } from "./ports.ts";

export interface AutomatedInterviewer {
  /** Asks the next question unless one is still unanswered. Resolves when the question is shown. */
  askQuestion(): Promise<void>;
  throwCurveball(): Promise<void>;
  answer(value: CandidateAnswer): void;
  /** Dismisses the open question's card. */
  dismissQuestion(): void;
  /** Suppresses automatic prompts while the user is dragging or typing. */
  setBusy(isBusy: boolean): void;
  close(): void;
}

/** How long the candidate must be idle before follow-up questions are generated, and before one is asked. */
const idleMs = { generate: 3000, ask: 8000 } as const;

/** Replaces a human interviewer: asks questions and throws curveballs on schedule, and reveals the answers. */
export function startAutomatedInterviewer(
  session: Session,
  log: InterviewLog,
  engine: InterviewEngine,
): AutomatedInterviewer {
  const state = log.store.getState;
  let lastActivityMs = state().nowMs;
  let [isBusy, isWorking, isClosed] = [false, false, false];
  let cached: { readonly revision: number; readonly prompts: Promise<InterviewPrompts | string> } | null = null;

  /** Returns the prompts for the current design, or an error message. */
  function getPrompts(): Promise<InterviewPrompts | string> {
    const { design, modelRevision: revision } = session.store.getState();
    if (cached?.revision === revision) return cached.prompts;
    const { recording, round } = state();
    const spec = currentSpec(specOf(recording), round);
    const request = engine.call("provoke", { design: withoutImages(design), question: recording.question, spec });
    cached = { revision, prompts: request.then((answer) => (answer.ok ? answer.value : answer.problem)) };
    return cached.prompts;
  }

  function dismissQuestion(): void {
    const { openQuestion } = state().round;
    if (openQuestion !== null) log.add({ type: "put-away", asked: openQuestion });
  }

  function askNextQuestion(prompts: InterviewPrompts): boolean {
    const [asked] = nextQuestions(prompts, state().round, state().recording.level);
    if (asked === undefined) return false;
    dismissQuestion();
    log.add({ type: "asked", asked });
    return true;
  }

  function throwNextCurveball({ curveballs }: InterviewPrompts): boolean {
    const [curveball] = nextCurveballs(curveballs, state().round);
    if (curveball === undefined) return false;
    dismissQuestion();
    for (const event of throwCurveballEvents(curveball, state().round)) log.add(event);
    return true;
  }

  const isAwaitingAnswer = () => {
    const open = findOpenQuestion(state().round);
    return open !== null && !isSettled(open);
  };

  async function onRequest(act: (prompts: InterviewPrompts) => boolean, exhaustedMessage: string): Promise<void> {
    if (isAwaitingAnswer()) return;
    if (state().round.isLed) return session.notify("info", "Your interviewer asks the questions in this interview.");
    if (isBeforeDesignPhase(state().round.phase))
      return session.notify("info", "Go to the Design phase to get questions.");
    const { modelRevision } = session.store.getState();
    const prompts = await getPrompts();
    if (isClosed || isAwaitingAnswer() || state().round.endedAtMs !== null) return;
    if (modelRevision !== session.store.getState().modelRevision) return onRequest(act, exhaustedMessage);
    if (typeof prompts === "string") session.notify("problem", `Couldn't analyze the design: ${prompts}.`);
    else if (prompts.curveballs.length + prompts.questions.length === 0)
      session.notify("info", "There are no questions yet. Connect a client to a service first.");
    else if (!act(prompts)) session.notify("info", exhaustedMessage);
  }

  function duePrompt() {
    const { round, nowMs } = state();
    return isBusy || isClosed || round.isLed || !canWrite(session) ? null : findDuePrompt(round, nowMs);
  }

  async function actIfDue(): Promise<void> {
    const idleForMs = () => state().nowMs - lastActivityMs;
    if (isWorking || idleForMs() < idleMs.generate || duePrompt() === null) return;
    isWorking = true;
    const { modelRevision } = session.store.getState();
    const prompts = await getPrompts();
    isWorking = false;
    if (typeof prompts === "string" || modelRevision !== session.store.getState().modelRevision) return;
    if (duePrompt() === "curve-ball" && throwNextCurveball(prompts)) return;
    if (duePrompt() === "question" && idleForMs() >= idleMs.ask) askNextQuestion(prompts);
  }

  const cleanups = [
    session.onChange((_, source) => {
      if (source === "user") lastActivityMs = state().nowMs;
    }),
    log.store.subscribe(({ round, nowMs }, before) => {
      const isWrappingUp = round.phase === "close" && before.round.phase !== "close";
      if (isWrappingUp && !round.isLed && canWrite(session)) {
        dismissQuestion();
        const thrown = findActiveCurveball(round);
        if (thrown !== null) log.add({ type: "over", ball: thrown.curveball.id });
      }
      if (nowMs !== before.nowMs || round.phase !== before.round.phase) void actIfDue();
    }),
  ];

  return {
    askQuestion: () => onRequest(askNextQuestion, "There are no more questions about this design for now."),
    throwCurveball: () => onRequest(throwNextCurveball, "There are no more curveballs for this design."),
    answer(value) {
      const question = findOpenQuestion(state().round);
      if (question === null) return;
      const questionId = question.asked.id;
      log.add({ type: "answered", asked: questionId, value });
      // Reveal the answer, unless a human interviewer asked, because they decide when. Always reveal it for a
      // prediction question, because the canvas shows the outcome.
      if (question.by === candidate || isPrediction(question.asked)) log.add({ type: "revealed", asked: questionId });
      if (isPrediction(question.asked)) dismissQuestion();
    },
    dismissQuestion,
    setBusy(busy) {
      isBusy = busy;
      lastActivityMs = state().nowMs;
    },
    close() {
      isClosed = true;
      for (const stop of cleanups) stop();
    },
  };
}
