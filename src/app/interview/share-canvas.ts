import { kindDirectory as kinds } from "#library/catalog.ts";
import { canvasItemCount } from "#src/core/design/queries.ts";
import { findById } from "#src/core/util/collections.ts";
import type { Session } from "#src/editor/session/session.ts";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import { newId } from "#src/editor/storage/browser-storage.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { openBroadcastTransport } from "#src/features/collaboration/transport/broadcast-channel-transport.ts";
import { collaborationSlice } from "#src/features/collaboration/ui/collaboration-slice.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import type { RemoteInterview } from "#src/features/interview/state/remote-interview.ts";
import { hostAsCandidate } from "#src/features/interview/state/shared-interview-design.ts";
import { joinWithStoredEdits } from "./join-with-stored-edits.ts";

/**
 * Syncs pointers and edits in an interview: through its room if it has one, or else between this browser's windows.
 * Returns a cleanup function.
 */
export function shareCanvas(session: Session, remote: RemoteInterview): () => void {
  const isCandidate = remote.log.by === candidate;
  function share(): () => void {
    const id = newId();
    const { room } = remote.store.getState();
    const { recording } = remote.log.store.getState();
    const transport = room ?? openBroadcastTransport(recording.id, id);
    const name = findById(recording.people, remote.log.by)?.name;
    const options = { session, transport, kinds, id };
    const { close, ...shared } = isCandidate
      ? hostAsCandidate({ ...options, name: name || "Candidate" })
      : joinWithStoredEdits({ ...options, name: name || "Interviewer" }, remote);
    uiStore(session).set(collaborationSlice, {
      ...shared,
      transport,
      hidesWhenAlone: true,
      canHidePointer: !isCandidate,
    });
    return () => {
      uiStore(session).set(collaborationSlice, null);
      close();
      if (room === null) transport.leave();
    };
  }
  const stopFitting = fitRemoteAdditions(session);
  let stopSharing = share();
  const unsubscribe = remote.store.subscribe(({ room }, before) => {
    if (room === before.room) return;
    stopSharing();
    stopSharing = share();
  });
  return () => {
    unsubscribe();
    stopFitting();
    stopSharing();
  };
}

/** Keeps what the other person adds in view, unless this user is drawing, dragging, or typing on the canvas. */
function fitRemoteAdditions(session: Session): () => void {
  let count = canvasItemCount(session.getDesign());
  return session.onChange((_, source) => {
    const { design, tool } = session.getState();
    const isAddition = source === "remote" && canvasItemCount(design) > count;
    count = canvasItemCount(design);
    if (isAddition && tool === "select" && !document.querySelector("main:active, main :read-write:focus"))
      refitDiagram(session);
  });
}
