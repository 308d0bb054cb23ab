import { createStore, type StoreApi } from "zustand/vanilla";
import { callAll } from "#src/core/util/listeners.ts";
import type { Result } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { describeNoGap, openGaps } from "#src/features/interview/model/conversation/gap-question.ts";
import { findRouteQuestion } from "#src/features/interview/model/conversation/route-question.ts";
import {
  findUnansweredQuestion,
  isOpening,
  openFollowUps,
  openTopics,
  type PromptKind,
  remainingPrompts,
} from "#src/features/interview/model/conversation/script.ts";
import { nextCurveballs, throwCurveballEvents } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { deepDiveQuestion, nextBranch } from "#src/features/interview/model/deep-dives/branches.ts";
import { confirmationsOf, listPaths, repairsOf } from "#src/features/interview/model/evaluation/confirmations.ts";
import type { Evaluation } from "#src/features/interview/model/evaluation/evaluate-design.ts";
import { openQuestionOf } from "#src/features/interview/model/evaluation/open-question.ts";
import type { InterviewPrompts } from "#src/features/interview/model/follow-ups/generate-prompts.ts";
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
  /** The IDs of the connections that the candidate left off every route. */
  readonly dismissedEdges: readonly string[];
}

export interface AutomatedInterviewer {
  readonly store: StoreApi<InterviewerStatus>;
  /** Gives the first of these kinds of prompt that applies to the design, unless one is still open. */
  request(...kinds: readonly PromptKind[]): Promise<void>;
  dismissEdge(id: string): void;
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

const say = (text: string): InterviewEventData => ({ type: "message", text, isAutomatic: true });

/** The design's curveballs and its evaluation, which is null if that failed. */
interface Material extends InterviewPrompts {
  readonly evaluation: Evaluation | null;
}

function promptEvents(kind: PromptKind, material: Material, state: InterviewLogState): readonly InterviewEventData[] {
  const { recording, round } = state;
  if (kind === "failure") return failureEvents(material, state);
  const questions = {
    gap: material.evaluation ? openGaps(material.evaluation, recording, round) : [],
    topic: openTopics(recording, round).map(deepDiveQuestion),
    question: openFollowUps(recording, round),
  };
  return questions[kind].slice(0, 1).map((asked) => ({ type: "asked", asked }));
}

function failureEvents(
  { curveballs }: Material,
  { recording, round }: InterviewLogState,
): readonly InterviewEventData[] {
  const [curveball] = nextCurveballs(curveballs, round, recording);
  if (curveball === undefined) return [];
  const events = throwCurveballEvents(curveball, round);
  const endsIncident = recording.question.kind === "repair" && round.curveballs.size === 0;
  return endsIncident
    ? [say("If a new failure needs more components or capacity, you can add them."), ...events]
    : events;
}

/** Returns the events of the first kind of prompt that applies. A diagram without a gap gets a line of its own. */
function firstPromptEvents(
  kinds: readonly PromptKind[],
  material: Material,
  state: InterviewLogState,
): readonly InterviewEventData[] {
  const { recording, round } = state;
  const { evaluation } = material;
  const events = kinds.map((kind) => promptEvents(kind, material, state)).find(({ length }) => length > 0) ?? [];
  if (evaluation === null || events.length === 0 || !isOpening(recording)) return events;
  const hasGap = openGaps(evaluation, recording, round).length > 0;
  return hasGap ? events : [say(describeNoGap(evaluation, recording)), ...events];
}

/** Replaces a human interviewer. In the deep dives, each question follows as soon as the last one is settled. */
export function startAutomatedInterviewer(
  session: Session,
  log: InterviewLog,
  engine: InterviewEngine,
  evaluator: LiveEvaluator,
): AutomatedInterviewer {
  const state = log.store.getState;
  const store = createStore<InterviewerStatus>(() => ({ isThinking: false, dismissedEdges: [] }));
  let isClosed = false;
  let cached: { readonly key: string; readonly prompts: InterviewPrompts } | null = null;

  function getKey(): string {
    const { design, modelRevision } = session.store.getState();
    const { recording, round } = state();
    return JSON.stringify([modelRevision, confirmationsOf(recording, design, round), repairsOf(recording, design)]);
  }

  /** Repeats the analysis if the design changes while it runs. */
  async function getPrompts(): Promise<InterviewPrompts> {
    const key = getKey();
    if (cached?.key === key) return cached.prompts;
    const response = await requestPrompts(session, log, engine);
    if (!response.ok) return { curveballs: [], blocker: `Couldn't analyze the design: ${response.problem}.` };
    cached = { key, prompts: response.value };
    return getPrompts();
  }

  function canAsk(): boolean {
    const { round } = state();
    const isSolo = !isClosed && !round.isLed && round.endedAtMs === null && canWrite(session);
    return isSolo && findUnansweredQuestion(round) === null && findActiveCurveball(round) === null;
  }

  function hasRouteQuestion(): boolean {
    const { recording, round } = state();
    return findRouteQuestion(session.getDesign(), recording, round, store.getState().dismissedEdges) !== undefined;
  }

  function freshEvaluation(): Promise<void> {
    return new Promise((resolve) => {
      const unsubscribe = evaluator.store.subscribe(({ isFresh }) => {
        if (!isFresh) return;
        unsubscribe();
        resolve();
      });
      evaluator.refresh();
    });
  }

  /** Both halves describe the same revision of the design. */
  async function getMaterial(): Promise<Material> {
    const prompts = await getPrompts();
    const { isFresh, evaluation } = evaluator.store.getState();
    if (isFresh) return { ...prompts, evaluation };
    await freshEvaluation();
    return getMaterial();
  }

  /** Preparing the failures takes seconds, so a question about confirmed routes doesn't wait for it. */
  function findQuickPrompt(kinds: readonly PromptKind[]): readonly InterviewEventData[] {
    const { recording, round } = state();
    const { isFresh, evaluation } = evaluator.store.getState();
    const paths = listPaths(recording, session.getDesign(), round);
    if (!isFresh || paths.length === 0 || paths.some(({ status }) => status !== "confirmed")) return [];
    const beforeFailure = kinds.includes("failure") ? kinds.slice(0, kinds.indexOf("failure")) : kinds;
    return firstPromptEvents(beforeFailure, { curveballs: [], evaluation }, state());
  }

  function give(events: readonly InterviewEventData[], blocker?: string): void {
    if (canAsk() && blocker === undefined && !hasRouteQuestion()) for (const event of events) log.add(event);
    store.setState({ isThinking: false, blocker });
  }

  async function giveFirst(kinds: readonly PromptKind[]): Promise<void> {
    if (kinds.length === 0) return store.setState({ blocker: undefined });
    if (!canAsk() || store.getState().isThinking) return;
    const quick = findQuickPrompt(kinds);
    if (quick.length > 0) return give(quick);
    store.setState({ isThinking: true });
    const material = await getMaterial();
    give(firstPromptEvents(kinds, material, state()), material.blocker);
  }

  function proceed(): void {
    if (!canAsk()) return;
    const { recording, round } = state();
    const asked = nextBranch(recording, round);
    if (asked !== null) log.add({ type: "asked", asked });
    if (asked !== null || round.phase !== "deepen" || hasRouteQuestion()) return;
    // The evaluation can raise a question about a role or a rate, which comes first.
    const { isFresh, evaluation } = evaluator.store.getState();
    if (!isFresh) evaluator.refresh();
    else if (!openQuestionOf(evaluation)) void giveFirst(remainingPrompts(recording, round));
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
      if (canAsk() && !isThinking && !hasRouteQuestion()) session.notify("info", blocker);
    },
    dismissEdge(id) {
      store.setState(({ dismissedEdges }) => ({ dismissedEdges: [...dismissedEdges, id] }));
      proceed();
    },
    close() {
      isClosed = true;
      callAll(cleanups);
    },
  };
}
