import { createStore, type StoreApi } from "zustand/vanilla";
import { callAll } from "#src/core/util/listeners.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { findUnansweredQuestion } from "#src/features/interview/model/conversation/script.ts";
import { nextBranch } from "#src/features/interview/model/deep-dives/branches.ts";
import type { InterviewPrompts } from "#src/features/interview/model/follow-ups/generate-prompts.ts";
import { splitAnswerKey } from "#src/features/interview/model/room/answer-key.ts";
import type { InterviewEventData } from "#src/features/interview/model/round/events.ts";
import { requestPrompts } from "./automated-interviewer.ts";
import type { InterviewLog } from "./interview-log.ts";
import { type LiveEvaluator, showEvaluatedValues, startInterviewEvaluator } from "./live-evaluator.ts";
import type { InterviewEngine } from "./ports.ts";

interface ConsoleState {
  /** Null until the first questions and failures are generated. */
  readonly prompts: InterviewPrompts | null;
  /** True if the prompts are for an earlier design. They stay listed, so that they can be read while someone draws. */
  readonly isStale: boolean;
}

/** The interviewer's side of an interview. */
export interface InterviewerConsole {
  readonly log: InterviewLog;
  readonly engine: InterviewEngine;
  readonly evaluator: LiveEvaluator;
  readonly store: StoreApi<ConsoleState>;
  /** Starts a question or failure in the Deep dives phase, in place of any open question. */
  send(...events: readonly InterviewEventData[]): void;
  close(): void;
}

/**
 * Evaluates the shared design privately, and marks the interview as led by a person. Undisclosed rates and SLOs never
 * enter the session's design, because every edit sends whole records to the candidate.
 */
export function startConsole(
  session: Session,
  log: InterviewLog,
  engine: InterviewEngine,
  isHost: boolean,
): InterviewerConsole {
  const state = log.store.getState;
  const store = createStore<ConsoleState>(() => ({ prompts: null, isStale: true }));
  const evaluator = startInterviewEvaluator(session, log, engine);

  function add(event: InterviewEventData): void {
    for (const one of splitAnswerKey(event)) log.add(one);
  }

  function continueDeepDive(): void {
    const { recording, round } = state();
    // Only the host continues a deep dive, or each interviewer would repeat the question.
    const asked = isHost && round.isLed && round.endedAtMs === null && nextBranch(recording, round);
    if (asked) add({ type: "asked", asked });
  }

  async function updatePrompts(): Promise<void> {
    const evaluated = evaluator.store.getState();
    store.setState({ isStale: true });
    if (!evaluated.isFresh) return;
    const prompts = valueOrNull(await requestPrompts(session, log, engine));
    if (evaluated === evaluator.store.getState()) store.setState({ prompts, isStale: false });
  }

  const cleanups = [
    session.muteNotices("guess-changed"),
    showEvaluatedValues(session, evaluator),
    log.store.subscribe(({ round }, before) => round !== before.round && continueDeepDive()),
    evaluator.store.subscribe(() => void updatePrompts()),
  ];
  if (!state().round.isLed) log.add({ type: "lead", isLed: true });
  continueDeepDive();

  return {
    log,
    engine,
    evaluator,
    store,
    send(...events) {
      if (state().round.phase !== "deepen") log.add({ type: "phase", phase: "deepen" });
      const open = findUnansweredQuestion(state().round);
      if (open) log.add({ type: "put-away", asked: open.id });
      for (const event of events) add(event);
    },
    close() {
      callAll(cleanups);
      evaluator.close();
      session.setRedaction(null);
    },
  };
}
