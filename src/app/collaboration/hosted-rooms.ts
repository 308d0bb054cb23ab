import { jsonItem } from "#src/editor/storage/json-item.ts";
import { tabRoomStorage } from "./tab-room-storage.ts";

const storedRoom = (designId: string) => jsonItem(() => localStorage, `plimsoll.room ${designId}`);

/**
 * Reads the room that a design hosts. Rooms are stored by design ID in `localStorage`, outside the design and its database,
 * so that exports, share links, and backups can't contain their keys.
 */
export function readHostedRoom(designId: string): unknown {
  // Check `sessionStorage` first, because it's the fallback if `localStorage` is full or blocked.
  return tabRoomStorage(designId).read() ?? storedRoom(designId).read();
}

/** Stores the room that a design hosts, or deletes it if `room` is null. */
export function writeHostedRoom(designId: string, room: object | null): void {
  const isStored = storedRoom(designId).write(room);
  tabRoomStorage(designId).write(isStored ? null : room);
}
