import { kindDirectory } from "#library/catalog.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { designName } from "#src/core/design/names.ts";
import { newId } from "#src/editor/storage/browser-storage.ts";
import { type GuestRoom, parseGuestRoom } from "#src/features/collaboration/model/stored-rooms.ts";
import { addDesign, lock } from "../services.ts";
import { listUnsentTokens, unsentStorage } from "./tab-room-storage.ts";

export const listUnsentRooms = (): readonly GuestRoom[] =>
  listUnsentTokens().flatMap((token) => parseGuestRoom(unsentStorage(token).read()) ?? []);

export function asNewGuest({ ticket, from, name }: Pick<GuestRoom, "ticket" | "from" | "name">): GuestRoom {
  return { ticket, from, name, token: newId(), unsettled: { settled: 0, proposals: [] } };
}

/**
 * Chooses the guest that this tab joins as, preferring one with pending changes. A lock limits each guest to one tab,
 * because the host ignores a second change with the same sequence number.
 */
export async function claimGuest(own: GuestRoom): Promise<{ readonly room: GuestRoom; release?(): void }> {
  const unsent = listUnsentRooms().filter(({ ticket }) => ticket.room === own.ticket.room);
  const stored = unsent.find(({ token }) => token === own.token);
  const pending = own.unsettled.proposals.length > 0 ? own : stored;
  for (const room of [...(pending === undefined ? [] : [pending]), ...unsent, own]) {
    // If the browser blocks storage, it also rejects locks.
    const held = await lock.acquire(room.token, false).catch(() => ({}));
    if (held !== null) return { room, ...held };
  }
  return claimGuest(asNewGuest(own));
}

/** Saves the design as the guest last saw it. Returns its ID, or null if the room has no readable design. */
export async function recoverDesign({ design }: GuestRoom): Promise<string | null> {
  const read = readDesignValue(design, kindDirectory);
  return read.ok ? addDesign({ ...read.value, name: `${designName(read.value).slice(0, 100)} (recovered)` }) : null;
}
