import { kindDirectory as kinds } from "#library/catalog.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { isEditable } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import { newId } from "#src/editor/storage/browser-storage.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import type { AccessLevel } from "#src/features/collaboration/model/messages.ts";
import { type HostedRoom, parseHostedRoom } from "#src/features/collaboration/model/stored-rooms.ts";
import { type GuestRecord, startHost } from "#src/features/collaboration/state/host.ts";
import { startPresence } from "#src/features/collaboration/state/presence.ts";
import { hasRelay, joinRoom } from "#src/features/collaboration/transport/relay-room.ts";
import { createTicket, formatTicket } from "#src/features/collaboration/transport/room-ticket.ts";
import { collaborationSlice } from "#src/features/collaboration/ui/collaboration-slice.ts";
import { hashOf } from "../route.ts";
import { readHostedRoom, writeHostedRoom } from "./hosted-rooms.ts";

export const canOpenRoom = (): Promise<boolean> => hasRelay();

export async function openRoom(
  session: Session,
  name: string,
  firstRight: AccessLevel,
  signal: AbortSignal,
): Promise<void> {
  hostRoom(session, { ticket: await createTicket(), name, firstRight, seats: [] }, signal);
}

/** Hosts the design's stored room again. Returns false if there is none, or if this tab can't host it. */
export function resumeRoom(session: Session, signal: AbortSignal): boolean {
  const hostedRoom = parseHostedRoom(readHostedRoom(session.getState().designId));
  return hostedRoom !== null && hostRoom(session, hostedRoom, signal);
}

/**
 * Hosts the room until it or the design closes, or another tab starts saving the design. Only the saving tab can accept
 * guests' edits.
 */
function hostRoom(session: Session, hostedRoom: HostedRoom, signal: AbortSignal): boolean {
  const ui = uiStore(session);
  const isReadOnly = !isEditable(session);
  if (signal.aborted || isReadOnly || ui.get(collaborationSlice) !== null) return false;
  const { ticket, name } = hostedRoom;
  const transport = joinRoom(ticket);
  let seats: readonly GuestRecord[] = hostedRoom.seats;
  const persist = (room: object | null) => writeHostedRoom(session.getState().designId, room);
  const persistRoom = () => persist({ ticket, name, firstRight: host.defaultAccess.getState(), seats });
  function persistSeats(nextSeats: readonly GuestRecord[]): void {
    seats = nextSeats;
    persistRoom();
  }
  const host = startHost({
    session,
    transport,
    kinds,
    name,
    epoch: newId(),
    defaultAccess: hostedRoom.firstRight,
    guestRecords: seats,
    persist: persistSeats,
  });
  const presence = startPresence(session, transport, host.roster);
  const cleanups = [
    host.defaultAccess.subscribe(persistRoom),
    session.store.subscribe(({ designId, saveState }, before) => {
      if (saveState.state === "read-only") return leave();
      if (designId === before.designId) return;
      writeHostedRoom(before.designId, null);
      persistRoom();
    }),
    transport.onState(({ is }) => {
      if (is !== "closed") return;
      persist(null);
      leave();
    }),
    presence.close,
    host.close,
    transport.leave,
  ];
  function leave(): void {
    signal.removeEventListener("abort", leave);
    callAll(cleanups);
    ui.set(collaborationSlice, null);
    if (session.getState().tool === "laser") session.setTool("select");
  }
  signal.addEventListener("abort", leave);
  persistRoom();

  const data = `${formatTicket(ticket)}/${encodeURIComponent(name.replace(/\p{Surrogate}/gu, ""))}`;
  const invitation = {
    link: new URL(hashOf({ screen: "together", data }), location.href).href,
    defaultAccess: host.defaultAccess,
    async closeRoom() {
      const error = await transport.closeForAll();
      if (error === null) return;
      // Closing the room failed, so leave it permanently. Guests can't access the design without the host.
      persist(null);
      leave();
      session.notify("info", `${error.message} You left the room permanently, but the guests weren't notified.`);
    },
  };
  ui.set(collaborationSlice, { transport, presence, setAccess: host.setAccess, invitation });
  return true;
}
