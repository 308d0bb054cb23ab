import { createStore, type StoreApi } from "zustand/vanilla";
import type { Clock } from "#src/editor/session/ports.ts";
import { mergeEventLogs, type Recording } from "#src/features/interview/model/recording/recording.ts";
import type { InterviewEvent, InterviewEventData } from "#src/features/interview/model/round/events.ts";
import { type Round, reduceRound, roundOf } from "#src/features/interview/model/round/interview-round.ts";
import type { InterviewStorage, LogSyncMessage, StoredInterview, WindowChannel } from "./ports.ts";

export interface InterviewLogState {
  readonly recording: Recording;
  readonly round: Round;
  /** Elapsed interview time, updated once per second. */
  readonly nowMs: number;
  /** The error from the last save, or null if it succeeded. */
  readonly saveError: string | null;
}

/** An open recording. The log runs the clock, persists new events, and receives events from other windows. */
export interface InterviewLog {
  readonly store: StoreApi<InterviewLogState>;
  /** The participant ID that's recorded as the author of local events. */
  readonly by: string;
  add(data: InterviewEventData): void;
  /** Applies and persists events from another machine. */
  receive(message: LogSyncMessage): void;
  /** Updates the question and participant details, which a remote interview learns only after connecting. */
  amend(change: Partial<Pick<Recording, "question" | "people"> & Pick<StoredInterview, "me">>): void;
  /** Returns the exact elapsed interview time. */
  nowMs(): number;
  /** Resolves when all pending saves have succeeded or failed. */
  whenSaved(): Promise<void>;
  /** Links the interview to a different design ID. */
  setDesignId(boardId: string): void;
  /** Closes the log. Returns the interview if it couldn't be saved, or else null. */
  close(): Promise<StoredInterview | null>;
}

interface InterviewLogOptions {
  readonly stored: StoredInterview;
  readonly isStored: boolean;
  readonly by: string;
  /** If true, the clock doesn't run, even if the interview is unfinished. */
  readonly isReview?: boolean;
  readonly storage: Pick<InterviewStorage, "save">;
  /** Stores a new note before `add` returns, in case the tab closes during the save. */
  readonly stashNote?: (note: InterviewEvent) => void;
  readonly room: WindowChannel;
  readonly clock: Clock;
}

const tickMs = 1000;
/** The interval for saving the elapsed time and retrying failed saves. */
const saveIntervalMs = 5000;

export function openInterviewLog({
  stored,
  isStored,
  by,
  isReview = false,
  storage,
  stashNote,
  room,
  clock,
}: InterviewLogOptions): InterviewLog {
  const { events: initialEvents } = stored.recording;
  let { boardId: designId, me } = stored;
  // The clock excludes time when no window had the interview open.
  let anchor = { atMs: Math.max(stored.elapsedMs, initialEvents.at(-1)?.atMs ?? 0), wallMs: clock.nowMs() };
  const store = createStore<InterviewLogState>(() => ({
    recording: stored.recording,
    round: roundOf(initialEvents),
    nowMs: anchor.atMs,
    saveError: null,
  }));
  const { getState, setState } = store;
  const unsavedEvents = isStored ? [] : [...initialEvents];
  let saving = Promise.resolve();
  let isClosed = false;
  const amendments = { made: 0, stored: 0 };

  const isOver = () => getState().round.endedAtMs !== null || designId === null;
  const isRunning = () => !isReview && !isOver() && !getState().round.isPaused;
  const nowMs = () => anchor.atMs + (isRunning() ? Math.max(0, clock.nowMs() - anchor.wallMs) : 0);
  const toStored = (): StoredInterview => ({
    me,
    recording: getState().recording,
    boardId: isOver() ? null : designId,
    elapsedMs: nowMs(),
  });

  function save(): void {
    saving = saving.then(async () => {
      const added = [...unsavedEvents];
      const { made } = amendments;
      const saved = await storage.save(toStored(), added, made > amendments.stored);
      if (saved.ok) amendments.stored = made;
      if (saved.ok) unsavedEvents.splice(0, added.length);
      setState({ saveError: saved.ok ? null : saved.problem.message });
    });
  }

  function publish(events: readonly InterviewEvent[], round: Round, atMs: number): void {
    anchor = { atMs, wallMs: clock.nowMs() };
    setState(({ recording }) => ({ recording: { ...recording, events }, round, nowMs: atMs }));
  }

  function mergeMessage(message: LogSyncMessage): void {
    const { recording, round } = getState();
    const events = mergeEventLogs(message.events, recording.events);
    const atMs = Math.max(nowMs(), message.nowMs);
    publish(events, message.events.every(({ type }) => type === "design") ? round : roundOf(events), atMs);
    const { has } = message;
    if (has !== undefined)
      room.send({ nowMs: atMs, events: events.filter((event) => event.seq > (has.get(event.by) ?? 0)) });
  }

  room.listen(mergeMessage);
  room.send({ nowMs: anchor.atMs, events: [], has: new Map(initialEvents.map((event) => [event.by, event.seq])) });

  const tickTimer = setInterval(() => isRunning() && setState({ nowMs: nowMs() }), tickMs);
  const saveTimer = setInterval(() => (isRunning() || getState().saveError !== null) && save(), saveIntervalMs);
  if (!isStored) save();

  return {
    store,
    by,
    add(data) {
      if (isClosed) return;
      const {
        recording: { events },
        round,
      } = getState();
      const last = events.at(-1);
      // If another participant wrote the last event, add 1 ms, so that this event sorts after it even while the clock
      // is paused.
      const atMs = Math.max(nowMs(), last === undefined ? 0 : last.atMs + Number(last.by !== by));
      const event = { atMs, by, seq: (events.findLast((earlier) => earlier.by === by)?.seq ?? 0) + 1, ...data };
      if (event.type === "note") stashNote?.(event);
      unsavedEvents.push(event);
      room.send({ nowMs: atMs, events: [event] });
      save();
      publish([...events, event], reduceRound(round, event), atMs);
    },
    receive(message) {
      if (isClosed) return;
      unsavedEvents.push(...message.events);
      if (message.events.length > 0) save();
      mergeMessage(message);
    },
    amend({ me: participantId = me, ...header }) {
      if (isClosed) return;
      me = participantId;
      amendments.made += 1;
      save();
      setState(({ recording }) => ({ recording: { ...recording, ...header } }));
    },
    nowMs,
    whenSaved: () => saving,
    setDesignId(id) {
      designId = id;
      save();
    },
    async close() {
      isClosed = true;
      clearInterval(tickTimer);
      clearInterval(saveTimer);
      room.close();
      if (isRunning()) save();
      await saving;
      return getState().saveError === null ? null : toStored();
    },
  };
}
