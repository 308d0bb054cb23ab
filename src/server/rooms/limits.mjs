const MiB = 2 ** 20;

export const limits = {
  members: 6,
  messageBytes: MiB,
  /** The rate limit window for messages and bytes. A member's first message starts the window. */
  secondMs: 1000,
  messagesPerSecond: 60,
  bytesPerSecond: 2 * MiB,
  /** How long a room is retained after it becomes empty or is closed. */
  roomMs: 3_600_000,
  rooms: 10_000,
  /** The maximum bytes buffered for a slow member before the relay disconnects it. */
  unreadBytes: 8 * MiB,
  /** The interval between keep-alive events, membership lease renewals, and Redis probes. */
  beatMs: 10_000,
  /** The membership lease duration. If a relay crashes, its members are removed after this time. */
  placeMs: 30_000,
  /** The timeout of one Redis operation. A request needs at most two in sequence, so it gets a response within 5 s. */
  redisTimeoutMs: 2000,
};

/** @typedef {typeof limits} Limits */

/** The HTTP status and message for each rejection reason. Messages never echo request data. */
export const rejections = /** @type {const} */ ({
  malformed: [400, "The relay doesn't recognize this request."],
  origin: [403, "The relay accepts only same-origin requests. If it's behind a proxy, set --origin."],
  "not-owner": [403, "Only the room's host can do this."],
  "not-member": [403, "Only room members can send messages."],
  unknown: [404, "Room not found. It has expired, or the host hasn't reconnected yet."],
  full: [409, `The room is full. The limit is ${limits.members} members.`],
  closed: [410, "The room was closed."],
  "too-large": [413, `The message exceeds the ${limits.messageBytes / MiB} MiB limit.`],
  "too-many": [429, `Each member can send at most ${limits.messagesPerSecond} messages per second.`],
  "too-much": [429, `Each member can send at most ${limits.bytesPerSecond / MiB} MiB per second.`],
  busy: [503, "The relay has reached its room limit."],
  unavailable: [503, "The relay can't connect to Redis."],
});

/** @typedef {keyof typeof rejections} Reason */
