import { randomBytes } from "node:crypto";
import { createEventStreams } from "./event-streams.mjs";
import { limits as defaultLimits, rejections } from "./limits.mjs";
import { BITS_128, deriveId, isSameOrigin, parseOrigin, readBody } from "./requests.mjs";
import { createMemoryRegistry } from "./room-registry.mjs";

/**
 * @typedef {import("node:http").IncomingMessage} Request
 * @typedef {import("node:http").ServerResponse} Response
 * @typedef {import("./limits.mjs").Reason} Reason
 * @typedef {{ handle: (request: Request, response: Response, path: string) => void, end: () => void }} Relay
 */

/**
 * Creates a relay that forwards encrypted messages between room members without storing them.
 *
 * - `GET /rooms` identifies the relay, and is its health check.
 * - `PUT /rooms/ID` opens a room, and `DELETE /rooms/ID` closes it. Both require the host's secret.
 * - `GET /rooms/ID` opens a member's event stream.
 * - `POST /rooms/ID` sends a message.
 *
 * @param {{ origin?: string | undefined, redis?: string | undefined, log: (message: string) => void,
 * limits?: import("./limits.mjs").Limits }} options
 * @returns {Promise<Relay | string>} The relay, or an error message.
 */
export async function createRelay({ origin, redis, log, limits = defaultLimits }) {
  const publicUrl = origin === undefined ? null : parseOrigin(origin);
  if (origin !== undefined && publicUrl === null)
    return "--origin must be the public URL without a path, such as https://plimsoll.example.com";
  const streams = createEventStreams(limits, abort);
  const registry = redis
    ? await (await import("./redis-room-registry.mjs")).createRedisRegistry(redis, streams, limits, log)
    : createMemoryRegistry(streams, limits);
  if (typeof registry === "string") return registry;
  const ignore = () => {};
  const heartbeatTimer = setInterval(
    () => streams.heartbeat((room, members) => void registry.renew(room, members).catch(ignore)),
    limits.beatMs,
  ).unref();

  /** @type {(request: Request, response: Response, room: string, id: string) => Promise<Reason | "streams">} */
  const join = async (request, response, room, id) => {
    const member = {
      id,
      streamId: randomBytes(9).toString("base64url"),
      isOwner: deriveId(request, "plimsoll-owner") === room,
    };
    const stream = { member, response };
    streams.add(room, stream);
    const joined = registry.subscribe(room).then(() => registry.join(room, member));
    response.once("close", () => {
      if (streams.remove(room, stream)) registry.unsubscribe(room).catch(ignore);
      joined.then((reason) => reason ?? registry.leave(room, member)).catch(ignore);
    });
    return (await joined) ?? "streams";
  };

  /** @type {(request: Request, response: Response, room: string) => Promise<Reason | "streams" | null>} */
  const dispatch = async (request, response, room) => {
    const { method, headers } = request;
    if (!BITS_128.test(room)) return "malformed";
    if (method === "PUT" || method === "DELETE") {
      if (deriveId(request, "plimsoll-owner") !== room) return "not-owner";
      return method === "PUT" ? registry.open(room) : registry.close(room);
    }
    const memberId = deriveId(request, "plimsoll-member");
    const to = String(headers["plimsoll-to"] ?? "");
    if (memberId === null || (to !== "" && !BITS_128.test(to))) return "malformed";
    if (method === "GET") return join(request, response, room, memberId);
    if (method !== "POST") return "malformed";
    const body = await readBody(request, limits.messageBytes);
    return body === null ? "too-large" : registry.forward(room, memberId, to, body);
  };

  return {
    handle(request, response, path) {
      if (!isSameOrigin(request, publicUrl)) return reject(response, "origin");
      if (path === "/rooms" && request.method === "GET") {
        const identity = { relay: "plimsoll", origin: publicUrl?.origin };
        return void registry
          .isHealthy()
          .then((isHealthy) =>
            isHealthy ? sendJson(response, 200, identity) : reject(response, "unavailable", identity),
          );
      }
      dispatch(request, response, path.slice("/rooms/".length)).then(
        (outcome) => {
          if (outcome === null) response.writeHead(204).end();
          else if (outcome !== "streams") reject(response, outcome);
        },
        () => abort(response),
      );
    },
    end() {
      clearInterval(heartbeatTimer);
      registry.end();
    },
  };
}

/** @type {(response: Response) => void} Cuts an open stream, or responds with 503 if the response hasn't started. */
function abort(response) {
  if (!response.headersSent) reject(response, "unavailable");
  else if (!response.writableEnded) response.destroy();
}

/** @type {(response: Response, reason: Reason, details?: object) => void} */
function reject(response, reason, details = {}) {
  // A lost Redis connection can end a join request before the request's own result arrives.
  if (response.headersSent) return;
  const [status, message] = rejections[reason];
  sendJson(response, status, { ...details, reason, message });
}

/** @type {(response: Response, status: number, value: object) => void} */
function sendJson(response, status, value) {
  response.writeHead(status, { "Content-Type": "application/json", "Cache-Control": "no-store" });
  response.end(`${JSON.stringify(value)}\n`);
}
