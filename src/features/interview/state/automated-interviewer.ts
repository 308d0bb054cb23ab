import { callAll } from "#src/core/util/listeners.ts";
import type { Session } from "#src/editor/session/session.ts";
import {
  isPrediction,
  nextCurveballs,
  throwCurveballEvents,
} from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { confirmationsOf } from "#src/features/interview/model/evaluation/confirmations.ts";
import { findDuePrompt } from "#src/features/interview/model/follow-ups/due-prompt.ts";
import type { InterviewPrompts } from "#src/features/interview/model/follow-ups/generate-prompts.ts";
import { nextQuestions } from "#src/features/interview/model/follow-ups/next-question.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import type { CandidateAnswer } from "#src/features/interview/model/round/follow-up-question.ts";
import { isBeforeDesignPhase } from "#src/features/interview/model/round/phases.ts";
import { findActiveCurveball, findOpenQuestion, isSettled } from "#src/features/interview/model/round/prompt-state.ts";
import { currentSpec } from "#src/features/interview/model/round/requirement-changes.ts";
import { canWrite } from "./change-recorder.ts";
import type { InterviewLog } from "./interview-log.ts";
import { evaluationRequest } from "./live-evaluator.ts";
import type { InterviewEngine } from "./ports.ts";

export interface AutomatedInterviewer {
  /** Asks the next question, or the one with this ID, unless one is still unanswered. Resolves to true if it's shown. */
  askQuestion(id?: string): Promise<boolean>;
  /** Throws the next curveball, or the one with this ID. Resolves to false if none applies to the design. */
  throwCurveball(id?: string): Promise<boolean>;
  answer(value: CandidateAnswer): void;
  /** Dismisses the open question's card. */
  dismissQuestion(): void;
  /** Suppresses automatic prompts while the user is dragging or typing. */
  setBusy(isBusy: boolean): void;
  close(): void;
}

/** How long the candidate must be idle before follow-up questions are generated, and before one is asked. */
const idleMs = { generate: 3000, ask: 8000 } as const;

export function requestPrompts(session: Session, log: InterviewLog, engine: InterviewEngine) {
  const request = evaluationRequest(log, session.store.getState().design);
  return engine.call("provoke", { ...request, spec: currentSpec(request.spec, log.store.getState().round) });
}

export function dismissOpenQuestion(log: InterviewLog): void {
  const { openQuestion } = log.store.getState().round;
  if (openQuestion !== null) log.add({ type: "put-away", asked: openQuestion });
}

/** Replaces a human interviewer: asks questions and throws curveballs on schedule, and reveals the answers. */
export function startAutomatedInterviewer(
  session: Session,
  log: InterviewLog,
  engine: InterviewEngine,
): AutomatedInterviewer {
  const state = log.store.getState;
  let lastActivityMs = state().nowMs;
  let [isBusy, isWorking, isClosed] = [false, false, false];
  let cached: { readonly key: string; readonly prompts: Promise<InterviewPrompts | string> } | null = null;

  const getConfirmations = () => confirmationsOf(state().recording, session.store.getState().design, state().round);
  /** Changes whenever earlier prompts become outdated. */
  const getKey = () => JSON.stringify([session.store.getState().modelRevision, getConfirmations()]);

  /** Returns the prompts for the current design, or an error message. */
  function getPrompts(): Promise<InterviewPrompts | string> {
    const key = getKey();
    if (cached?.key === key) return cached.prompts;
    const request = requestPrompts(session, log, engine);
    cached = { key, prompts: request.then((answer) => (answer.ok ? answer.value : answer.problem)) };
    return cached.prompts;
  }

  const dismissQuestion = (): void => dismissOpenQuestion(log);

  function askNextQuestion(prompts: InterviewPrompts, id?: string): boolean {
    const remaining = nextQuestions(prompts, state().round, state().recording.level);
    const asked = remaining.find((question) => question.id === (id ?? question.id));
    if (asked === undefined) return false;
    dismissQuestion();
    log.add({ type: "asked", asked });
    return true;
  }

  function throwNextCurveball({ curveballs }: InterviewPrompts, id?: string): boolean {
    const curveball = nextCurveballs(curveballs, state().round, state().recording).find(
      (prepared) => prepared.curveball.id === (id ?? prepared.curveball.id),
    );
    if (curveball === undefined) return false;
    dismissQuestion();
    for (const event of throwCurveballEvents(curveball, state().round)) log.add(event);
    return true;
  }

  const isAwaitingAnswer = () => {
    const open = findOpenQuestion(state().round);
    return open !== null && !isSettled(open);
  };

  async function onRequest(act: (prompts: InterviewPrompts) => boolean, noneMessage: string | null): Promise<boolean> {
    const reject = (message: string | null, tone: "info" | "problem" = "info"): false => {
      if (message !== null) session.notify(tone, message);
      return false;
    };
    if (isAwaitingAnswer()) return false;
    if (state().round.isLed) return reject("Your interviewer asks the questions in this interview.");
    if (isBeforeDesignPhase(state().round.phase)) return reject("Go to the Design step to get questions.");
    const key = getKey();
    const prompts = await getPrompts();
    if (isClosed || isAwaitingAnswer() || state().round.endedAtMs !== null) return false;
    if (key !== getKey()) return onRequest(act, noneMessage);
    if (typeof prompts === "string") return reject(`Couldn't analyze the design: ${prompts}.`, "problem");
    return act(prompts) || reject(prompts.blocker ?? noneMessage);
  }

  function duePrompt(hasCurveball?: boolean) {
    const { recording, round, nowMs } = state();
    if (isBusy || isClosed || round.isLed || !canWrite(session)) return null;
    return findDuePrompt(recording, round, nowMs, hasCurveball);
  }

  async function actIfDue(): Promise<void> {
    const idleForMs = () => state().nowMs - lastActivityMs;
    if (isWorking || idleForMs() < idleMs.generate || duePrompt() === null) return;
    isWorking = true;
    const key = getKey();
    const prompts = await getPrompts();
    isWorking = false;
    if (typeof prompts === "string" || key !== getKey()) return;
    if (duePrompt() === "curve-ball" && throwNextCurveball(prompts)) return;
    if (duePrompt(false) === "question" && idleForMs() >= idleMs.ask) askNextQuestion(prompts);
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
    askQuestion: (id) =>
      onRequest((prompts) => askNextQuestion(prompts, id), "There are no more questions about this design for now."),
    throwCurveball: (id) =>
      onRequest(
        (prompts) => throwNextCurveball(prompts, id),
        id === undefined ? "There are no more curveballs for this design." : null,
      ),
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
      callAll(cleanups);
    },
  };
}
