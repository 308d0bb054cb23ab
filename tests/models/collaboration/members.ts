import { onTestFinished } from "vitest";
import type { RoomCredentials } from "#src/editor/session/encrypted-room.ts";
import { joinRoom } from "#src/features/collaboration/transport/relay-room.ts";
import { formatTicket, parseTicket } from "#src/features/collaboration/transport/room-ticket.ts";

export function credentialsFromLink(ticket: RoomCredentials, withInnerKey = false): RoomCredentials {
  const read = parseTicket(formatTicket(ticket, withInnerKey));
  if (read === null) throw new Error("The link can't be parsed.");
  return read;
}

/** Joins a room through the browser adapter, with a text channel. Leaves when the test ends. */
export function joinAsMember(
  baseUrl: string | (() => string),
  ticket: RoomCredentials,
  fetchImpl: typeof fetch = fetch,
) {
  const room = joinRoom(ticket, { baseUrl, fetch: fetchImpl });
  onTestFinished(room.leave);
  const textChannel = room.channel("words", (data) => (typeof data === "string" ? data : null));
  const [received, connectedIds]: [string[], string[]] = [[], []];
  textChannel.listen((text) => received.push(text));
  room.onMemberConnected(({ id }) => connectedIds.push(id));
  const id = () => {
    const state = room.state();
    return state.is === "in" ? state.me : "";
  };
  return { room, words: textChannel, heard: received, met: connectedIds, id };
}
