import { callAll } from "#src/core/util/listeners.ts";
import type { Session } from "#src/editor/session/session.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { parseUnsettled } from "#src/features/collaboration/model/stored-rooms.ts";
import type { PendingEdits } from "#src/features/collaboration/state/guest.ts";
import type { Presence } from "#src/features/collaboration/state/presence.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import type { RemoteInterview } from "#src/features/interview/state/remote-interview.ts";
import { joinAsInterviewer, type SharedDesignOptions } from "#src/features/interview/state/shared-interview-design.ts";
import { unsentEditsKey, unsentEditsOf } from "#src/features/interview/storage/unsent-edits.ts";
import { tabRoomStorage } from "../collaboration/tab-room-storage.ts";
import { navigate } from "../route.ts";
import { addDesign } from "../services.ts";

/** Joins the candidate's canvas. Unsent edits outlive the tab, and all of the interviewer's windows show the same ones. */
export function joinWithStoredEdits(
  options: SharedDesignOptions,
  remote: RemoteInterview,
): { readonly presence: Presence; close(): void } {
  const { recording } = remote.log.store.getState();
  const stored = unsentEditsOf(recording.id);
  // The tab holds the edits only if they don't fit in local storage.
  const inTab = tabRoomStorage(recording.id);
  const read = (): PendingEdits => parseUnsettled(inTab.read() ?? stored.read());
  let isStored = true;

  function persist(pending: PendingEdits): void {
    const value = pending.proposals.length > 0 ? pending : null;
    isStored = stored.write(value) || value === null;
    inTab.write(isStored ? null : value);
  }

  // Edits reach other interviewers through the candidate, so only the host draws ahead.
  const expected = remote.store.getState().membership?.role === "colleague" ? undefined : lastDesign(recording);
  const { presence, adoptPending, close } = joinAsInterviewer(options, { expected, unsettled: read(), persist });
  const cleanups = [
    listen(window, "beforeunload", (event) => isStored || event.preventDefault()),
    listen(window, "storage", ({ key }) => key === unsentEditsKey(recording.id) && adoptPending(read())),
    close,
  ];
  return {
    presence,
    close() {
      callAll(cleanups);
      const isOver = remote.log.store.getState().round.endedAtMs !== null;
      if (!isOver || read().proposals.length === 0) return;
      void saveUnsentDesign(options.session);
      persist({ settled: 0, proposals: [] });
    },
  };
}

/** Only the candidate's editor records edits, and none after the end. */
async function saveUnsentDesign(session: Session): Promise<void> {
  const id = await addDesign(session.getStored());
  const open = { label: "Open", run: () => navigate({ screen: "design", id }) };
  session.notify("info", "Your last edits didn't reach the candidate. Saved that diagram in your designs.", open);
}
