import { createHash } from "node:crypto";
import { connectToRedis } from "./redis-connection.mjs";
import { buildRoomScript } from "./redis-script.mjs";

/** @typedef {import("./room-registry.mjs").RoomRegistry} RoomRegistry */
/** @typedef {import("./room-registry.mjs").Member} Member */
/** @typedef {import("./redis-connection.mjs").Clients} Clients */

const ALL_ROOMS_KEY = "plimsoll:rooms";
/** Too short to be the ID of a real room. */
const PROBE_ROOM = "probe";
const roomKey = (/** @type {string} */ room) => `plimsoll:room:${room}`;
const toScriptArgs = (/** @type {Member} */ { id, streamId, isOwner }) => [id, streamId, isOwner ? "1" : "0"];

/**
 * Creates a room registry that multiple relays share. Redis stores membership and forwards messages through pub/sub
 * without storing them.
 *
 * @param {string} url Never logged, because it can contain a password.
 * @param {import("./room-registry.mjs").RoomListener} listener
 * @param {import("./limits.mjs").Limits} limits
 * @param {(message: string) => void} log
 * @returns {Promise<RoomRegistry | string>} The registry, or an error message.
 */
export async function createRedisRegistry(url, { onEvent, onDisconnect }, limits, log) {
  const script = buildRoomScript(limits);
  const hash = createHash("sha1").update(script).digest("hex");

  /** @type {(clients: Clients, room: string, args: readonly string[]) => Promise<import("./limits.mjs").Reason | null>} */
  async function evaluate({ commandClient }, room, args) {
    const rest = ["3", roomKey(room), ALL_ROOMS_KEY, `${roomKey(room)}:${args[1] ?? ""}`, ...args];
    const reply = await commandClient.sendCommand(["EVALSHA", hash, ...rest]).catch((/** @type {unknown} */ error) => {
      if (!String(error).includes("NOSCRIPT")) throw error;
      return commandClient.sendCommand(["EVAL", script, ...rest]);
    });
    return /** @type {import("./limits.mjs").Reason | ""} */ (String(reply)) || null;
  }

  /** PING isn't enough, because a replica and a cluster node answer it. Both reject the script. */
  const probe = (/** @type {Clients} */ clients) =>
    Promise.all([evaluate(clients, PROBE_ROOM, ["probe"]), clients.subscriber.ping()]);
  const connection = await connectToRedis(url, { probe, onDisconnect, limits, log });
  if (typeof connection === "string") return connection;
  const { run, isHealthy, end } = connection;
  const runScript = (/** @type {string} */ room, /** @type {readonly string[]} */ args) =>
    run((clients) => evaluate(clients, room, args));

  /** Serializes subscription changes. Otherwise, the client could skip subscribing to a channel that it's leaving. */
  let lastChange = Promise.resolve();
  /** @type {(action: (clients: Clients) => Promise<void>) => Promise<void>} */
  function serialize(action) {
    const done = lastChange.then(() => run(action));
    lastChange = done.catch(() => {});
    return done;
  }
  /** @type {(text: string, channel: string) => void} */
  const onMessage = (text, channel) => onEvent(channel.slice(roomKey("").length), parseRoomEvent(text));

  return {
    open: (room) => runScript(room, ["open"]),
    close: (room) => runScript(room, ["close"]),
    async subscribe(room) {
      // Subscribing to the same room again sends no command, so PING checks that this connection still works.
      await Promise.all([
        serialize(({ subscriber }) => subscriber.subscribe(roomKey(room), onMessage)),
        run(({ subscriber }) => subscriber.ping()),
      ]);
    },
    unsubscribe: (room) => serialize(({ subscriber }) => subscriber.unsubscribe(roomKey(room), onMessage)),
    join: (room, member) => runScript(room, ["join", ...toScriptArgs(member)]),
    leave: (room, member) => runScript(room, ["leave", ...toScriptArgs(member)]),
    renew: (room, members) => runScript(room, ["renew", ...members.flatMap(toScriptArgs)]),
    forward: (room, from, to, body) =>
      runScript(room, ["pass", from, to, String(body.length), body.toString("base64")]),
    isHealthy,
    end,
  };
}

/**
 * @param {string} text A message published by the Lua script.
 * @returns {import("./room-registry.mjs").RoomEvent}
 */
function parseRoomEvent(text) {
  const [type, first = "", ...rest] = text.split(" ");
  if (type === "message") return { type, from: first, to: rest[0] ?? "", ciphertext: rest[1] ?? "" };
  if (type === "closed") return { type };
  const members = rest.map((entry) => {
    const [id = "", streamId = "", owner] = entry.split(":");
    return { id, streamId, isOwner: owner === "1" };
  });
  return { type: "members", members, joinedId: first };
}
