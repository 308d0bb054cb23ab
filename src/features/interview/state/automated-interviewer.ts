import { createStore, type StoreApi } from "zustand/vanilla";
import { callAll } from "#src/core/util/listeners.ts";
import type { Result } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import {
  findUnansweredQuestion,
  openTopics,
  type PromptKind,
  remainingPrompts,
} from "#src/features/interview/model/conversation/script.ts";
import { nextCurveballs, throwCurveballEvents } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { deepDiveQuestion, nextBranch } from "#src/features/interview/model/deep-dives/branches.ts";
import { confirmationsOf } from "#src/features/interview/model/evaluation/confirmations.ts";
import { openQuestionOf } from "#src/features/interview/model/evaluation/open-question.ts";
import type { InterviewPrompts } from "#src/features/interview/model/follow-ups/generate-prompts.ts";
import { nextQuestions } from "#src/features/interview/model/follow-ups/next-question.ts";
import type { InterviewEventData } from "#src/features/interview/model/round/events.ts";
import { findActiveCurveball } from "#src/features/interview/model/round/prompt-state.ts";
import { currentSpec } from "#src/features/interview/model/round/requirement-changes.ts";
import { canWrite } from "./change-recorder.ts";
import type { InterviewLog, InterviewLogState } from "./interview-log.ts";
import { evaluationRequest, type LiveEvaluator } from "./live-evaluator.ts";
import type { InterviewEngine } from "./ports.ts";

interface InterviewerStatus {
  readonly isThinking: boolean;
  /** The step that the candidate must take before the next question. */
  readonly blocker?: string | undefined;
}

export interface AutomatedInterviewer {
  readonly store: StoreApi<InterviewerStatus>;
  /** Gives the first of these kinds of prompt that applies to the design, unless one is still open. */
  request(...kinds: readonly PromptKind[]): Promise<void>;
  close(): void;
}

export function requestPrompts(
  session: Session,
  log: InterviewLog,
  engine: InterviewEngine,
): Promise<Result<InterviewPrompts, string>> {
  const request = evaluationRequest(log, session.store.getState().design);
  return engine.call("provoke", { ...request, spec: currentSpec(request.spec, log.store.getState().round) });
}

function promptEvents(
  kind: PromptKind,
  prompts: InterviewPrompts,
  { recording, round }: InterviewLogState,
): readonly InterviewEventData[] {
  if (kind === "failure") {
    const [curveball] = nextCurveballs(prompts.curveballs, round, recording);
    return curveball ? throwCurveballEvents(curveball, round) : [];
  }
  const [asked] =
    kind === "topic"
      ? openTopics(recording.question, round).map(deepDiveQuestion)
      : nextQuestions(prompts, round, recording.level);
  return asked ? [{ type: "asked", asked }] : [];
}

/** Replaces a human interviewer. In the deep dives, each question follows as soon as the last one is settled. */
export function startAutomatedInterviewer(
  session: Session,
  log: InterviewLog,
  engine: InterviewEngine,
  evaluator: LiveEvaluator,
): AutomatedInterviewer {
  const state = log.store.getState;
  const store = createStore<InterviewerStatus>(() => ({ isThinking: false }));
  let isClosed = false;
  let cached: { readonly key: string; readonly prompts: InterviewPrompts } | null = null;

  function getKey(): string {
    const { design, modelRevision } = session.store.getState();
    return JSON.stringify([modelRevision, confirmationsOf(state().recording, design, state().round)]);
  }

  /** Repeats the analysis if the design changes while it runs. */
  async function getPrompts(): Promise<InterviewPrompts> {
    const key = getKey();
    if (cached?.key === key) return cached.prompts;
    const response = await requestPrompts(session, log, engine);
    if (!response.ok)
      return { questions: [], curveballs: [], blocker: `Couldn't analyze the design: ${response.problem}.` };
    cached = { key, prompts: response.value };
    return getPrompts();
  }

  function canAsk(): boolean {
    const { round } = state();
    const isSolo = !isClosed && !round.isLed && round.endedAtMs === null && canWrite(session);
    return isSolo && findUnansweredQuestion(round) === null && findActiveCurveball(round) === null;
  }

  async function giveFirst(kinds: readonly PromptKind[]): Promise<void> {
    if (kinds.length === 0) return store.setState({ blocker: undefined });
    if (!canAsk() || store.getState().isThinking) return;
    store.setState({ isThinking: true });
    const prompts = await getPrompts();
    const { blocker, opening } = prompts;
    if (opening && canAsk() && state().round.questions.size === 0)
      log.add({ type: "message", text: opening, isAutomatic: true });
    const events = kinds.map((kind) => promptEvents(kind, prompts, state())).find(({ length }) => length > 0) ?? [];
    if (canAsk() && blocker === undefined) for (const event of events) log.add(event);
    store.setState({ isThinking: false, blocker });
  }

  function proceed(): void {
    if (!canAsk()) return;
    const { recording, round } = state();
    const asked = nextBranch(recording, round);
    if (asked !== null) log.add({ type: "asked", asked });
    if (asked !== null || round.phase !== "deepen") return;
    // The evaluation can raise a question about a role or a rate, which comes first.
    const { isFresh, evaluation } = evaluator.store.getState();
    if (!isFresh) evaluator.refresh();
    else if (!openQuestionOf(evaluation)) void giveFirst(remainingPrompts(recording.question, round));
  }

  const cleanups = [
    // Wait for the other events of the same action, such as the confirmation of every route.
    log.store.subscribe(({ round }, before) => round !== before.round && queueMicrotask(proceed)),
    evaluator.store.subscribe(({ isFresh }) => isFresh && proceed()),
  ];
  proceed();

  return {
    store,
    async request(...kinds) {
      await giveFirst(kinds);
      const { isThinking, blocker = "There are no more questions about this design." } = store.getState();
      if (canAsk() && !isThinking) session.notify("info", blocker);
    },
    close() {
      isClosed = true;
      callAll(cleanups);
    },
  };
}
