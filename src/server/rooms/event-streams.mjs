/**
 * @typedef {import("./room-registry.mjs").Member} Member
 * @typedef {{ member: Member, response: import("node:http").ServerResponse }} EventStream
 */

const STREAM_HEADERS = {
  "Content-Type": "text/event-stream",
  "Cache-Control": "no-store, no-transform",
  // Disables nginx response buffering so that events are sent immediately.
  "X-Accel-Buffering": "no",
};

/**
 * Manages the server-sent event streams of the members connected to this relay. A stream opens when a broadcast member
 * list first includes it and closes when one no longer does. Members therefore get only the messages sent while they're
 * in the room.
 * @param {import("./limits.mjs").Limits} limits
 * @param {(response: EventStream["response"]) => void} abort Ends a response that can no longer be served.
 */
export function createEventStreams(limits, abort) {
  /** @type {Map<string, Set<EventStream>>} */
  const rooms = new Map();

  /** @type {(stream: EventStream, text: string) => void} */
  function write({ response }, text) {
    if (!response.headersSent || response.writableEnded) return;
    if (response.writableLength > limits.unreadBytes) response.destroy();
    else response.write(text);
  }

  /** @type {(stream: EventStream, event: import("./room-registry.mjs").RoomEvent) => void} */
  function deliver(stream, event) {
    const { member, response } = stream;
    if (event.type === "message") {
      const isRecipient = event.to === "" ? event.from !== member.id : event.to === member.id;
      if (isRecipient) write(stream, `event: message\ndata: ${event.from} ${event.ciphertext}\n\n`);
    } else if (event.type === "members" && event.members.some(({ streamId }) => streamId === member.streamId)) {
      if (!response.headersSent) response.writeHead(200, STREAM_HEADERS);
      const members = event.members.map(({ id, isOwner }) => ({ id, isOwner }));
      write(stream, `event: members\ndata: ${JSON.stringify({ me: member.id, came: event.joinedId, members })}\n\n`);
    } else if (response.headersSent) {
      if (event.type === "closed") write(stream, "event: closed\ndata:\n\n");
      response.end();
    }
  }

  return {
    /** @type {(room: string, stream: EventStream) => void} */
    add(room, stream) {
      rooms.set(room, (rooms.get(room) ?? new Set()).add(stream));
    },
    /** @type {(room: string, stream: EventStream) => boolean} Returns true if no local streams remain in the room. */
    remove(room, stream) {
      rooms.get(room)?.delete(stream);
      return rooms.get(room)?.size === 0 && rooms.delete(room);
    },
    /** @type {import("./room-registry.mjs").RoomListener["onEvent"]} */
    onEvent(room, event) {
      for (const stream of rooms.get(room) ?? []) deliver(stream, event);
    },
    /** Disconnects all clients so that they reconnect and request what they missed. */
    onDisconnect() {
      for (const streams of rooms.values()) for (const { response } of streams) abort(response);
    },
    /** @type {(renew: (room: string, members: readonly Member[]) => void) => void} */
    heartbeat(renew) {
      for (const [room, streams] of rooms) {
        for (const stream of streams) write(stream, ":\n\n");
        renew(
          room,
          [...streams].filter(({ response }) => response.headersSent).map(({ member }) => member),
        );
      }
    },
  };
}
