import type { ActionRegistry } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import { showShareDialog } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { type Inviter, inviterSlice } from "#src/features/collaboration/ui/collaboration-slice.ts";
import { readHostedRoom } from "./hosted-rooms.ts";

const loadHostRoom = () => import("./host-room.ts");

/** Enables invitations for a design and resumes its room, if it has one. Returns a function that leaves the room. */
export function enableCollaboration(session: Session, actions: ActionRegistry): () => void {
  const controller = new AbortController();
  const inviter: Inviter = {
    hasRelay: async () => (await loadHostRoom()).canOpenRoom(),
    openRoom: async (name, right) => (await loadHostRoom()).openRoom(session, name, right, controller.signal),
  };
  uiStore(session).set(inviterSlice, inviter);
  actions.register([
    {
      id: "share-together",
      name: "Collaborate",
      group: "design",
      keywords: ["share", "room", "live", "collaborate", "people"],
      disabledReason: () => null,
      run: () => showShareDialog(session, "together"),
    },
  ]);

  async function resume(): Promise<void> {
    if (readHostedRoom(session.getState().designId) === null) return;
    // Flush first, so that the session learns whether another tab has the lock for saving this design.
    const [{ resumeRoom }] = await Promise.all([loadHostRoom(), session.flush()]);
    if (!resumeRoom(session, controller.signal)) return;
    const manage = { label: "Manage room", run: () => showShareDialog(session, "together") };
    session.notify("info", "This design's room is open again. Anyone with the link can join.", manage);
  }
  const resumeOrReport = () =>
    void resume().catch(() => session.notify("problem", "The room didn't reopen. Reload the page to try again."));
  resumeOrReport();
  const unsubscribe = session.store.subscribe(({ saveState }, before) => {
    if (before.saveState.state === "read-only" && saveState.state !== "read-only") resumeOrReport();
  });
  return () => {
    unsubscribe();
    controller.abort();
  };
}
