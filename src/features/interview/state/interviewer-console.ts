import { createStore, type StoreApi } from "zustand/vanilla";
import type { Design } from "#src/core/design/document.ts";
import { findById } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import type { Session } from "#src/editor/session/session.ts";
import { startDeepDiveEvent } from "#src/features/interview/model/deep-dives/deep-dive-state.ts";
import { isAttempted, type RecordingAnalysis } from "#src/features/interview/model/evaluation/analyze-recording.ts";
import { applySpec } from "#src/features/interview/model/evaluation/apply-spec.ts";
import type { InterviewPrompts } from "#src/features/interview/model/follow-ups/generate-prompts.ts";
import type { DeepDive } from "#src/features/interview/model/questions/model-answer.ts";
import { specOf } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import type { InterviewEventData } from "#src/features/interview/model/round/events.ts";
import { findActiveCurveball } from "#src/features/interview/model/round/prompt-state.ts";
import { currentSpec } from "#src/features/interview/model/round/requirement-changes.ts";
import { dismissOpenQuestion, requestPrompts } from "./automated-interviewer.ts";
import type { InterviewLog } from "./interview-log.ts";
import { type LiveEvaluator, showEvaluatedValues, startInterviewEvaluator } from "./live-evaluator.ts";
import type { InterviewEngine } from "./ports.ts";
import { showDesign } from "./review.ts";

export interface ConsoleState {
  /** Questions and curveballs for the current design. Null while they're being computed. */
  readonly prompts: InterviewPrompts | null;
  /** The evaluation of the current design only. When each condition was first met is computed later, in the review. */
  readonly analysis: RecordingAnalysis | null;
}

/** The interviewer's side of an interview. */
export interface InterviewerConsole {
  readonly log: InterviewLog;
  readonly evaluator: LiveEvaluator;
  readonly store: StoreApi<ConsoleState>;
  /** Dismisses any open question before adding the events, because the candidate sees one card at a time. */
  send(...events: readonly InterviewEventData[]): void;
  /** Gives the candidate the topic, and moves them to the deep dive step if they're in another. */
  startDeepDive(deepDive: DeepDive): void;
  /** Shows the design with the interviewer's pending edits instead of the recorded design. Pass null to reset. */
  setDesignOverride(design: Design | null): void;
  close(): void;
}

/**
 * Mirrors the candidate's design at the required load, regardless of the candidate's view, and marks the interview as
 * interviewer-led.
 */
export function startConsole(session: Session, log: InterviewLog, engine: InterviewEngine): InterviewerConsole {
  const state = log.store.getState;
  const store = createStore<ConsoleState>(() => ({ prompts: null, analysis: null }));
  /** Evaluate the starting design too, because the candidate gets no credit for checks that it already passes. */
  const initialAnalysis = engine.call("study", { ...state().recording, events: [] });

  let designOverride: Design | null = null;

  function syncDesign(): void {
    const { recording, round } = state();
    showDesign(
      session,
      applySpec(designOverride ?? lastDesign(recording), currentSpec(specOf(recording), round)),
      findActiveCurveball(round)?.effects ?? [],
    );
  }
  syncDesign();
  const evaluator = startInterviewEvaluator(session, log, engine);

  async function analyzeDesign(): Promise<void> {
    const { evaluation } = evaluator.store.getState();
    const first = await initialAnalysis;
    if (evaluation === null) return;
    const { design, modelRevision } = session.store.getState();
    const sinceMs = (id: string) => (first.ok ? findById(first.value.conditions, id)?.sinceMs : null);
    const conditions = evaluation.conditions.map((condition) => ({
      ...condition,
      sinceMs: condition.result.holds === true ? (sinceMs(condition.id) ?? null) : null,
    }));
    store.setState({
      analysis: {
        ...evaluation,
        progress: 1,
        isAttempted: isAttempted(state().recording, design),
        conditions,
        loadLimits: [],
      },
    });
    const response = await requestPrompts(session, log, engine);
    if (response.ok && modelRevision === session.store.getState().modelRevision)
      store.setState({ prompts: response.value });
  }

  const cleanups = [
    showEvaluatedValues(session, evaluator),
    log.store.subscribe(({ recording }, before) => recording !== before.recording && syncDesign()),
    evaluator.store.subscribe(({ isFresh }) => (isFresh ? void analyzeDesign() : store.setState({ prompts: null }))),
  ];
  if (!state().round.isLed) log.add({ type: "lead", isLed: true });

  return {
    log,
    evaluator,
    store,
    send(...events) {
      dismissOpenQuestion(log);
      for (const event of events) log.add(event);
    },
    startDeepDive(deepDive) {
      if (state().round.phase !== "deepen") log.add({ type: "phase", phase: "deepen" });
      log.add(startDeepDiveEvent(deepDive));
    },
    setDesignOverride(design) {
      if (design === designOverride) return;
      designOverride = design;
      syncDesign();
    },
    close() {
      callAll(cleanups);
      evaluator.close();
      session.setRedaction(null);
    },
  };
}
