import { createStore, type StoreApi } from "zustand/vanilla";
import { diffDesigns, isEmpty } from "#src/core/design/change.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { fail, type Result } from "#src/core/util/result.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Session } from "#src/editor/session/session.ts";
import type { RecordingAnalysis } from "#src/features/interview/model/evaluation/analyze-recording.ts";
import { countConfirmations } from "#src/features/interview/model/evaluation/confirmations.ts";
import { loadReferenceDesign } from "#src/features/interview/model/questions/question-designs.ts";
import { listFeedback } from "#src/features/interview/model/recording/feedback.ts";
import { candidate, type Recording, removePrivateEvents } from "#src/features/interview/model/recording/recording.ts";
import { createReplay } from "#src/features/interview/model/recording/replay.ts";
import type { ReferenceComparison } from "#src/features/interview/model/report/compare-with-reference.ts";
import {
  buildTimelineEntries,
  effectsAt,
  type TimelineEntry,
} from "#src/features/interview/model/report/timeline-entries.ts";
import { endTimeOf, type Round, roundOf } from "#src/features/interview/model/round/interview-round.ts";
import { type InterviewSummary, summarizeInterview } from "#src/features/interview/model/rubric/summarize-interview.ts";
import type { InterviewLog } from "./interview-log.ts";
import { showEvaluatedValues, startInterviewEvaluator } from "./live-evaluator.ts";
import type { InterviewEngine, RoomMembership } from "./ports.ts";

export const playbackSpeeds = [1, 4, 16] as const;

export interface ReviewState {
  /** The recording, filtered to the events that the viewer is allowed to see. */
  readonly recording: Recording;
  readonly round: Round;
  readonly entries: readonly TimelineEntry[];
  readonly endMs: number;
  /** The playback position. */
  readonly atMs: number;
  readonly isPlaying: boolean;
  readonly speed: (typeof playbackSpeeds)[number];
  readonly analysis: RecordingAnalysis | null;
  readonly summary: InterviewSummary | null;
  /** True for a candidate whose interviewer hasn't shared the full question or, without a room, feedback. */
  readonly hidesRatings: boolean;
  readonly failure: string | null;
}

/** Replays an interview in a read-only session. */
export interface Review {
  readonly store: StoreApi<ReviewState>;
  readonly log: InterviewLog;
  readonly engine: InterviewEngine;
  /** Call this once there's an analysis. Fails with a sentence if the question has no usable reference. */
  compareWithReference(): Promise<Result<ReferenceComparison, string>>;
  goTo(atMs: number): void;
  /** Moves to the next or previous timeline entry, optionally of one type. */
  step(direction: 1 | -1, kind?: TimelineEntry["kind"]): void;
  /** Restarts from the beginning if playback is at the end. */
  playOrPause(): void;
  close(): void;
}

const frameMs = 100;
/** Playback skips idle periods that are longer than this. */
const maxIdleMs = 5000;

/** Shows a design and its what-if effects in a read-only session. */
function showDesign(session: Session, design: Design, effects: readonly ScenarioEffect[]): void {
  const change = diffDesigns(session.getStored(), design);
  if (!isEmpty(change)) session.applyRemoteChange(change);
  if (!sameJson(effects, session.store.getState().whatIfEffects)) session.setWhatIfEffects(effects);
}

export function startReview(
  session: Session,
  log: InterviewLog,
  engine: InterviewEngine,
  membership: Pick<RoomMembership, "isHandedOver"> | null = null,
): Review {
  function visibleState() {
    const full = log.store.getState().recording;
    const recording = log.by === candidate ? removePrivateEvents(full) : full;
    const { events } = recording;
    const round = roundOf(events);
    const hasScores = round.notes.some(({ isScore, by }) => isScore && by !== candidate);
    const isShared = hasScores || listFeedback(recording).length > 0;
    const isWithheld = membership === null ? round.isLed && !isShared : !membership.isHandedOver;
    const hidesRatings = log.by === candidate && (isWithheld || recording.question.copyOf !== undefined);
    return { recording, round, hidesRatings, entries: buildTimelineEntries(recording), endMs: endTimeOf(events) };
  }
  const first = visibleState();
  const store = createStore<ReviewState>(() => ({
    ...first,
    atMs: first.endMs,
    isPlaying: false,
    speed: 4,
    analysis: null,
    summary: null,
    failure: null,
  }));
  const { getState, setState } = store;
  let analysisId = 0;
  let designAt = createReplay(first.recording);
  let comparison: ReturnType<typeof compareWithReference> | undefined;
  let playbackTimer: ReturnType<typeof setInterval> | undefined;

  function show(targetMs: number): void {
    const { endMs, round } = getState();
    const atMs = clamp(Math.round(targetMs), 0, endMs);
    showDesign(session, designAt(atMs), effectsAt(round, atMs));
    setState({ atMs });
  }

  function pause(): void {
    clearInterval(playbackTimer);
    setState({ isPlaying: false });
  }

  function advancePlayback(): void {
    const { atMs, speed, entries } = getState();
    const next = entries.findIndex((entry) => entry.atMs > atMs);
    const [from, to] = [entries[next - 1], entries[next]];
    if (from === undefined || to === undefined) pause();
    else show(atMs - from.atMs >= maxIdleMs ? to.atMs : Math.min(to.atMs, atMs + speed * frameMs));
  }

  function goTo(atMs: number): void {
    pause();
    show(atMs);
  }

  async function analyze(): Promise<void> {
    const id = ++analysisId;
    // One correction can add several events, and only the result of all of them is worth showing.
    await Promise.resolve();
    if (id !== analysisId) return;
    const update = (analysis: RecordingAnalysis) => id === analysisId && setAnalysis(analysis);
    const response = await engine.call("study", getState().recording, update);
    if (response.ok) update(response.value);
    setState({ failure: response.ok ? null : response.problem });
  }

  function setAnalysis(analysis: RecordingAnalysis | null): void {
    if (analysis !== getState().analysis) comparison = undefined;
    setState({
      analysis,
      summary: analysis && summarizeInterview(getState().recording, analysis, getState().hidesRatings),
    });
  }

  async function compareWithReference(): Promise<Result<ReferenceComparison, string>> {
    const { recording, analysis } = getState();
    if (recording.question.reference === undefined) return fail("This copy of the question has no reference design.");
    const reference = await loadReferenceDesign(recording.question).catch(() => null);
    if (reference === null || analysis === null)
      return fail("Couldn't load the reference design. Reload to try again.");
    const response = await engine.call("reference", { recording, analysis, reference });
    return response.ok ? response : fail(`Couldn't compare the designs: ${response.problem}.`);
  }

  const unsubscribe = log.store.subscribe(({ recording }, before) => {
    if (recording === before.recording) return;
    const { endMs } = getState();
    setState(visibleState());
    setAnalysis(getState().analysis);
    // Only an imported file with later events or a correction can change the replay and the analysis.
    if (getState().endMs === endMs && countConfirmations(recording) === countConfirmations(before.recording)) return;
    designAt = createReplay(recording);
    show(getState().atMs);
    void analyze();
  });
  show(first.endMs);
  const evaluator = startInterviewEvaluator(session, log, engine);
  const cleanups = [pause, unsubscribe, evaluator.close, showEvaluatedValues(session, evaluator)];
  void analyze();

  return {
    store,
    log,
    engine,
    compareWithReference() {
      comparison ??= compareWithReference();
      return comparison;
    },
    goTo,
    step(direction, kind) {
      const { entries, atMs } = getState();
      const found = (direction === 1 ? entries : entries.toReversed()).find(
        (entry) => direction * (entry.atMs - atMs) > 0 && (kind ?? entry.kind) === entry.kind,
      );
      goTo(found?.atMs ?? atMs);
    },
    playOrPause() {
      const { isPlaying, atMs, endMs } = getState();
      if (isPlaying) return pause();
      if (atMs >= endMs) show(0);
      playbackTimer = setInterval(advancePlayback, frameMs);
      setState({ isPlaying: true });
    },
    close() {
      callAll(cleanups);
    },
  };
}
