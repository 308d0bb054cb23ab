import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { succeed } from "#src/core/util/result.ts";
import { newId } from "#src/editor/storage/browser-storage.ts";
import { planAttempt } from "#src/features/interview/model/conversation/script.ts";
import { loadInitialDesign } from "#src/features/interview/model/questions/question-designs.ts";
import { candidate, type Recording, removePrivateEvents } from "#src/features/interview/model/recording/recording.ts";
import type { InterviewEventData } from "#src/features/interview/model/round/events.ts";
import { withScopeNotes } from "#src/features/interview/model/steps/scope-notes.ts";
import { type InterviewLog, openInterviewLog } from "#src/features/interview/state/interview-log.ts";
import { type InterviewStorage, remoteDesignId, type StoredInterview } from "#src/features/interview/state/ports.ts";
import { createInterviewStorage } from "#src/features/interview/storage/interview-storage.ts";
import { roomMemberships } from "#src/features/interview/storage/room-memberships.ts";
import { withUnsavedNotes } from "#src/features/interview/storage/unsaved-notes.ts";
import { unsentEditsOf } from "#src/features/interview/storage/unsent-edits.ts";
import { withInterviewBackups } from "#src/features/interview/storage/with-interview-backups.ts";
import { openWindowChannel } from "#src/features/interview/transport/window-channel.ts";
import { removeNoteDrafts } from "#src/features/interview/ui/scoring/note-draft.ts";
import type { InterviewSetup } from "#src/features/interview/ui/start/interview-setup.ts";
import { navigate, type Route } from "../route.ts";
import { addDesign, clock, connection } from "../services.ts";
import { interviewListeners, unsavedInterviews } from "./unsaved-interviews.ts";

const backedUpInterviews = withInterviewBackups(createInterviewStorage(connection, kindDirectory));

export const interviews = withUnsavedNotes(backedUpInterviews, () => localStorage);

/** The interviewer's participant ID if the candidate uses the same browser. */
export const interviewer = "interviewer";

/** Resolves after the previously open interview is saved. */
let closing: Promise<unknown> = Promise.resolve();

export const loadInterview: InterviewStorage["load"] = async (id) => {
  await closing;
  const unstored = unsavedInterviews.get(id);
  return unstored === undefined ? interviews.load(id) : succeed(unstored);
};

export const listInterviews: InterviewStorage["list"] = () => closing.then(interviews.list);

export const isSoloAttempt = ({ me, boardId, recording }: StoredInterview): boolean =>
  me === candidate && boardId === null && recording.people.length === 1;

/** Lists the user's finished solo interviews, newest first. */
export const listAttempts = (): Promise<readonly StoredInterview[]> =>
  listInterviews().then((listed) => (listed.ok ? listed.value.filter(isSoloAttempt) : []));

export async function loadEarlierAttempts({ question, startedAt }: Recording, count: number): Promise<Recording[]> {
  const earlier = (await listAttempts()).filter(
    ({ recording }) => recording.question.id === question.id && recording.startedAt < startedAt,
  );
  const loaded = await Promise.all(earlier.slice(0, count).map(({ recording }) => loadInterview(recording.id)));
  return loaded.flatMap((result) => (result.ok ? result.value.recording : []));
}

export async function persistInterview(stored: StoredInterview): Promise<void> {
  const saved = await interviews.save(stored, stored.recording.events);
  if (!saved.ok) unsavedInterviews.set(stored.recording.id, stored);
  callAll(interviewListeners);
}

export const removeInterview: InterviewStorage["remove"] = async (id) => {
  const removed = await interviews.remove(id);
  if (removed.ok) {
    roomMemberships.set(id, null);
    removeNoteDrafts(id);
    unsentEditsOf(id).write(null);
  }
  callAll(interviewListeners);
  return removed;
};

/** Returns the route of an interview in progress, or of its review if it has ended. */
export function interviewRouteOf({ recording: { id }, boardId }: StoredInterview): Route {
  if (boardId === null || boardId === remoteDesignId) return { screen: "interview", id, isConsole: boardId !== null };
  return { screen: "design", id: boardId };
}

/** Opens the interview log for one participant. The candidate's log excludes private events. */
export function openLogAs(stored: StoredInterview, participantId: string, isReview = false): InterviewLog {
  const { id } = stored.recording;
  const recording = participantId === candidate ? removePrivateEvents(stored.recording) : stored.recording;
  const room = openWindowChannel(id, participantId !== candidate);
  return openInterviewLog({
    stored: { ...stored, recording },
    isStored: !unsavedInterviews.has(id),
    by: participantId,
    isReview,
    storage: interviews,
    stashNote: (note) => interviews.stashNote(id, note),
    room,
    clock,
  });
}

export function closeLog(log: InterviewLog): void {
  const { id } = log.store.getState().recording;
  closing = log
    .close()
    .then((unsaved) => (unsaved === null ? unsavedInterviews.delete(id) : unsavedInterviews.set(id, unsaved)));
}

/** Starts an interview. If `from` is set, it replaces the question's starter design. */
export async function beginInterview(setup: InterviewSetup, from?: Design): Promise<void> {
  const { boardId } = await prepareInterview(setup, from);
  navigate({ screen: "design", id: boardId });
}

/** Host names, by interview ID, of the rooms that the console must open when it loads. */
export const requestedRooms = new Map<string, string>();

export async function beginAtConsole(setup: InterviewSetup, hostName?: string): Promise<void> {
  const { id } = await prepareInterview(setup, undefined, true);
  if (hostName !== undefined) requestedRooms.set(id, hostName);
  navigate({ screen: "interview", id, isConsole: true });
}

async function prepareInterview(
  { question, level, minutes, showsMetrics }: InterviewSetup,
  from?: Design,
  hasInterviewer = false,
) {
  const start = from ?? withScopeNotes(await loadInitialDesign(question), question, hasInterviewer);
  const initialEvents: readonly InterviewEventData[] = [
    { type: "phase", phase: from === undefined ? "ask" : "deepen" },
    ...(showsMetrics ? [{ type: "figures", shown: true } as const] : []),
    ...(hasInterviewer ? [{ type: "pause" } as const] : []),
  ];
  const boardId = await addDesign(start);
  const recording: Recording = {
    id: newId(),
    question,
    level,
    minutes,
    ...planAttempt([]),
    startedAt: new Date(clock.nowMs()).toISOString(),
    people: [
      { id: candidate, name: "", role: "candidate" },
      ...(hasInterviewer ? [{ id: interviewer, name: "", role: "interviewer" } as const] : []),
    ],
    start,
    events: initialEvents.map((event, index) => ({ atMs: 0, by: candidate, seq: index + 1, ...event })),
  };
  // An interviewer's candidates all get the same curveballs, so that they can be compared.
  const earlier = hasInterviewer ? [] : await loadEarlierAttempts(recording, 10);
  await persistInterview({
    recording: { ...recording, ...planAttempt(earlier) },
    me: candidate,
    boardId,
    elapsedMs: 0,
  });
  return { id: recording.id, boardId };
}
