import { kindDirectory as kinds } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { exportActions } from "#src/editor/export/export-actions.ts";
import { alwaysEnabled, createActionRegistry, sessionActions } from "#src/editor/session/actions.ts";
import { withEscapeFallback } from "#src/editor/session/escape-fallback.ts";
import { highlightActions } from "#src/editor/session/highlight-actions.ts";
import { closeSettings } from "#src/editor/shared/show-settings.ts";
import { newId } from "#src/editor/storage/browser-storage.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { maxNameLength } from "#src/features/collaboration/model/messages.ts";
import { type GuestRoom, parseGuestRoom } from "#src/features/collaboration/model/stored-rooms.ts";
import { type GuestState, type PendingProposals, startGuest } from "#src/features/collaboration/state/guest.ts";
import { startPresence } from "#src/features/collaboration/state/presence.ts";
import { joinRoom } from "#src/features/collaboration/transport/relay-room.ts";
import { parseTicket } from "#src/features/collaboration/transport/room-ticket.ts";
import { collaborationSlice } from "#src/features/collaboration/ui/collaboration-slice.ts";
import { participantName } from "#src/features/collaboration/ui/participant-display.ts";
import { navigate } from "../route.ts";
import { addDesign } from "../services.ts";
import { openMirrorSession } from "../sessions.ts";
import { tabRoomStorage } from "./tab-room-storage.ts";

/**
 * Parses `TICKET/NAME` from an invitation link, or looks up a room ID that this tab was invited to. Returns null for
 * any other input.
 */
export function parseInvitation(data: string): GuestRoom | null {
  const [text = "", from = ""] = data.split("/");
  const ticket = parseTicket(text);
  const storedRoom = parseGuestRoom(tabRoomStorage(ticket?.room ?? text).read());
  if (storedRoom !== null || ticket === null) return storedRoom;
  return { ticket, from: decodeName(from), name: null, token: newId(), unsettled: { settled: 0, proposals: [] } };
}

const accessVerbs = { look: "view", point: "point", draw: "edit" } as const;

function decodeName(text: string): string {
  try {
    return decodeURIComponent(text).slice(0, maxNameLength);
  } catch {
    return "";
  }
}

/** Joins a room and creates an editor session that shows the host's design after it arrives. */
export function startGuestSession(room: GuestRoom, name: string) {
  const { ticket, token, unsettled } = room;
  const { session, close } = openMirrorSession("together", emptyDesign(), "Joining");
  const transport = joinRoom(ticket);
  let lastSettled = unsettled.settled;
  function persistPending(now: PendingProposals): void {
    lastSettled = now.settled;
    tabRoomStorage(ticket.room).write({ ...room, name, unsettled: now });
  }
  persistPending(unsettled);
  const describeAccess = ({ hostName, access }: GuestState) =>
    transport.state().is === "closed"
      ? "The room is closed"
      : `Hosted by ${participantName({ name: hostName, number: 0 })}. You can ${accessVerbs[access]}`;
  const guest = startGuest({
    session,
    transport,
    kinds,
    name,
    token,
    unsettled,
    persist: persistPending,
    describeAccess,
    canHost: ({ isOwner }) => isOwner,
  });
  const presence = startPresence(session, transport, guest.store);
  uiStore(session).set(collaborationSlice, { transport, presence });

  let savedDesign: Design | null = null;
  let isDiscarded = false;

  /** Returns the ID of the new design, or null if the host's design hasn't arrived. */
  async function saveCopy(): Promise<string | null> {
    const { design } = guest.store.getState();
    if (design === null) return null;
    const id = await addDesign(design);
    savedDesign = design;
    return id;
  }

  async function saveCopyAndNotify(): Promise<void> {
    const id = await saveCopy();
    if (id === null) return;
    const open = { label: "Open", run: () => navigate({ screen: "design", id }) };
    session.notify("info", "Saved a copy to your designs.", open);
  }

  const actions = createActionRegistry();
  actions.register([
    ...sessionActions(session).map((action) =>
      action.id === "select-none" ? withEscapeFallback(action, session, () => closeSettings(session)) : action,
    ),

    ...highlightActions(session),
    ...exportActions(session),
    {
      id: "keep-copy",
      name: "Save a copy",
      group: "design",
      shortcuts: ["Ctrl+S"],
      disabledReason: alwaysEnabled,
      run: () => void saveCopyAndNotify(),
    },
  ]);

  return {
    editor: { session, actions },
    guest,
    line: transport,
    saveCopy,
    /** Returns true if there are changes that haven't reached the host or a saved design. */
    hasUnsavedChanges(): boolean {
      const { pendingCount, design } = guest.store.getState();
      return pendingCount > 0 && !isDiscarded && (design === null || design !== savedDesign);
    },
    /** Drops the guest's pending edits and stops syncing. The caller must then leave the room. */
    discardChanges(): void {
      isDiscarded = true;
      guest.close();
      persistPending({ settled: lastSettled, proposals: [] });
    },
    close(): void {
      presence.close();
      guest.close();
      transport.leave();
      close();
    },
  };
}

export type GuestSession = ReturnType<typeof startGuestSession>;
