import { callAll } from "#src/core/util/listeners.ts";
import type { Session } from "#src/editor/session/session.ts";
import { listPaths, needsConfirmation } from "#src/features/interview/model/evaluation/confirmations.ts";
import { eventsOf } from "#src/features/interview/model/round/events.ts";
import { pendingDisclosures } from "#src/features/interview/model/steps/disclosures.ts";
import { type AutomatedInterviewer, startAutomatedInterviewer } from "./automated-interviewer.ts";
import { startCanvasSync } from "./canvas-sync.ts";
import { canWrite, recordChanges } from "./change-recorder.ts";
import type { InterviewLog } from "./interview-log.ts";
import { type LiveEvaluator, startInterviewEvaluator } from "./live-evaluator.ts";
import type { InterviewEngine } from "./ports.ts";

/** The candidate's side of an interview. */
export interface CandidateSession {
  readonly log: InterviewLog;
  readonly engine: InterviewEngine;
  readonly evaluator: LiveEvaluator;
  readonly interviewer: AutomatedInterviewer;
  close(): void;
}

/**
 * Records the editor's changes, and updates the editor as the interview progresses: adds disclosed requirements and
 * shows or hides metrics.
 */
export function startCandidateSession(session: Session, log: InterviewLog, engine: InterviewEngine): CandidateSession {
  const recorder = recordChanges(session, log);
  const state = log.store.getState;
  const evaluator = startInterviewEvaluator(session, log, engine);

  function applyDisclosures(): void {
    const { recording, round } = state();
    const isOver = round.endedAtMs !== null;
    if (canWrite(session) && !isOver)
      for (const disclosure of pendingDisclosures(recording, round)) recorder.tell(disclosure);
  }

  const cleanups = [
    log.store.subscribe(({ round, recording: { question } }, before) => {
      if (round !== before.round || question !== before.recording.question) applyDisclosures();
    }),
    // A custom prompt's journeys are due as soon as someone draws a connection.
    session.store.subscribe(
      ({ design }, before) => design.edges !== before.design.edges && queueMicrotask(applyDisclosures),
    ),
    session.store.subscribe(({ designId }, before) => designId !== before.designId && log.setDesignId(designId)),
  ];
  applyDisclosures();

  const add: InterviewLog["add"] = (data) => {
    if (!canWrite(session))
      return session.notify("info", "This interview is open in another tab. Take over editing to continue here.");
    recorder.flush();
    log.add(data);
  };

  const guardedLog = { ...log, add };
  const stopCanvasSync = startCanvasSync(session, guardedLog, evaluator);
  const interviewer = startAutomatedInterviewer(session, guardedLog, engine, evaluator);
  cleanups.push(stopCanvasSync, interviewer.close, watchRecovery(session, guardedLog, evaluator, recorder.flush));

  return {
    log: guardedLog,
    engine,
    evaluator,
    interviewer,
    close() {
      callAll(cleanups);
      recorder.close();
      evaluator.close();
    },
  };
}

/** Records when the design first survives a curveball. Returns a cleanup function. */
function watchRecovery(session: Session, log: InterviewLog, evaluator: LiveEvaluator, flush: () => void): () => void {
  return evaluator.store.subscribe(({ evaluation, isFresh }) => {
    const { recording, round } = log.store.getState();
    // The curveball can end while the repair is being checked.
    const thrown = evaluation?.curveball?.holds && round.curveballs.get(evaluation.curveball.id);
    if (!isFresh || !thrown || thrown.recoveredAtMs !== null || round.endedAtMs !== null) return;
    if (!canWrite(session) || listPaths(recording, session.store.getState().design, round).some(needsConfirmation))
      return;
    flush();
    const edits = eventsOf(log.store.getState().recording.events, "design");
    const sinceMs = edits.findLast(({ cause }) => cause === undefined)?.atMs ?? 0;
    log.add({ type: "recovered", ball: thrown.curveball.id, sinceMs: Math.max(sinceMs, thrown.atMs) });
  });
}
