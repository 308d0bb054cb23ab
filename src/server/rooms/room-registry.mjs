/**
 * A room registry tracks membership and broadcasts room events. A single relay stores it in memory, and multiple relays
 * share it through Redis.
 *
 * @typedef {import("./limits.mjs").Reason} Reason
 * @typedef {{ id: string, streamId: string, isOwner: boolean }} Member `streamId` changes on each reconnect.
 * @typedef {{ type: "members", members: readonly Member[], joinedId: string }
 * | { type: "message", from: string, to: string, ciphertext: string }
 * | { type: "closed" }} RoomEvent `joinedId` and `to` are member IDs or empty strings.
 *
 * @typedef {object} RoomListener
 * @property {(room: string, event: RoomEvent) => void} onEvent
 * @property {() => void} onDisconnect Called if events might have been missed.
 *
 * @typedef {object} RoomRegistry
 * @property {(room: string) => Promise<Reason | null>} open
 * @property {(room: string) => Promise<Reason | null>} close
 * @property {(room: string) => Promise<void>} subscribe Resolves when the subscription is active.
 * @property {(room: string) => Promise<void>} unsubscribe
 * @property {(room: string, member: Member) => Promise<Reason | null>} join Replaces the member's previous stream.
 * @property {(room: string, member: Member) => Promise<unknown>} leave
 * @property {(room: string, members: readonly Member[]) => Promise<unknown>} renew
 * @property {(room: string, from: string, to: string, body: Buffer) => Promise<Reason | null>} forward Removes a sender
 * that exceeds the rate limit.
 * @property {() => Promise<boolean>} isHealthy
 * @property {() => void} end
 */

/**
 * @param {RoomListener} listener
 * @param {import("./limits.mjs").Limits} limits
 * @returns {RoomRegistry}
 */
export function createMemoryRegistry({ onEvent }, limits) {
  /** @typedef {{ untilMs: number, messages: number, bytes: number }} RateWindow */
  /** @typedef {{ members: Map<string, Member>, rateWindows: Map<string, RateWindow>, isClosed: boolean, lastUsedMs: number }} Room */
  /** @type {Map<string, Room>} */
  const rooms = new Map();
  const sweepTimer = setInterval(() => {
    const nowMs = performance.now();
    for (const [id, { members, rateWindows, lastUsedMs }] of rooms) {
      if (members.size === 0 && nowMs - lastUsedMs > limits.roomMs) rooms.delete(id);
      for (const [memberId, { untilMs }] of rateWindows) if (untilMs < nowMs) rateWindows.delete(memberId);
    }
  }, limits.beatMs).unref();

  /** @type {(id: string, action: (room: Room) => Reason | null) => Promise<Reason | null>} */
  async function withOpenRoom(id, action) {
    const room = rooms.get(id);
    return room === undefined ? "unknown" : room.isClosed ? "closed" : action(room);
  }

  /** @type {(id: string, room: Room, joinedId?: string) => null} */
  function publishMembers(id, room, joinedId = "") {
    room.lastUsedMs = performance.now();
    onEvent(id, { type: "members", members: [...room.members.values()], joinedId });
    return null;
  }

  /** @type {(room: Room, from: string, bytes: number) => Reason | null} */
  function checkRateLimit({ rateWindows }, from, bytes) {
    const nowMs = performance.now();
    const existing = rateWindows.get(from);
    const rateWindow =
      existing !== undefined && existing.untilMs > nowMs
        ? existing
        : { untilMs: nowMs + limits.secondMs, messages: 0, bytes: 0 };
    rateWindows.set(from, rateWindow);
    rateWindow.messages += 1;
    rateWindow.bytes += bytes;
    if (rateWindow.messages > limits.messagesPerSecond) return "too-many";
    return rateWindow.bytes > limits.bytesPerSecond ? "too-much" : null;
  }

  return {
    async open(id) {
      if (rooms.has(id)) return withOpenRoom(id, () => null);
      if (rooms.size >= limits.rooms) return "busy";
      rooms.set(id, { members: new Map(), rateWindows: new Map(), isClosed: false, lastUsedMs: performance.now() });
      return null;
    },
    close: (id) =>
      withOpenRoom(id, (room) => {
        rooms.set(id, { ...room, members: new Map(), isClosed: true, lastUsedMs: performance.now() });
        onEvent(id, { type: "closed" });
        return null;
      }),
    subscribe: async () => {},
    unsubscribe: async () => {},
    join: (id, member) =>
      withOpenRoom(id, (room) => {
        const guests = [...room.members.values()].filter((other) => !other.isOwner && other.id !== member.id);
        const others = room.members.size - Number(room.members.has(member.id));
        // Reserve one slot for the host so that guests can't lock the host out.
        if (others >= limits.members || (!member.isOwner && guests.length >= limits.members - 1)) return "full";
        room.members.set(member.id, member);
        return publishMembers(id, room, member.id);
      }),
    leave: (id, member) =>
      withOpenRoom(id, (room) => {
        if (room.members.get(member.id)?.streamId !== member.streamId) return null;
        room.members.delete(member.id);
        return publishMembers(id, room);
      }),
    renew: async () => {},
    forward: (id, from, to, body) =>
      withOpenRoom(id, (room) => {
        if (!room.members.has(from)) return "not-member";
        const reason = checkRateLimit(room, from, body.length);
        if (reason === null) onEvent(id, { type: "message", from, to, ciphertext: body.toString("base64") });
        else {
          room.members.delete(from);
          publishMembers(id, room);
        }
        return reason;
      }),
    isHealthy: async () => true,
    end: () => clearInterval(sweepTimer),
  };
}
