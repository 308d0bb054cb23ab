import * as v from "valibot";
import type { RelayError, RoomCredentials } from "#src/editor/session/encrypted-room.ts";
import type { Bytes } from "./cipher.ts";

/** Overrides for running the relay client outside a browser page. */
export interface RelayOptions {
  /** The app's base URL. If this is a function, it's called for each request. */
  readonly baseUrl?: string | (() => string);
  readonly fetch?: typeof fetch;
}

export const unreachable: RelayError = { reason: "unreachable", message: "The relay isn't responding." };

/** The relay sends a heartbeat on each stream every 10 seconds and responds to other requests immediately. */
const timeoutMs = 25_000;

const relayErrorSchema = v.object({
  reason: v.pipe(v.string(), v.maxLength(40)),
  message: v.pipe(v.string(), v.maxLength(200)),
});

/** Thrown if the relay rejects a request. */
class RelayRequestError extends Error {
  readonly details: RelayError;
  constructor(details: RelayError) {
    super(details.message);
    this.details = details;
  }
}

export const toRelayError = (error: unknown): RelayError =>
  error instanceof RelayRequestError ? error.details : unreachable;

async function request(
  { baseUrl, fetch: send = fetch }: RelayOptions,
  path: string,
  init: RequestInit,
): Promise<Response> {
  const base = typeof baseUrl === "function" ? baseUrl() : (baseUrl ?? document.baseURI);
  const response = await send(new URL(path, base), { cache: "no-store", redirect: "error", ...init });
  if (response.ok) return response;
  const details = v.safeParse(relayErrorSchema, await response.json());
  throw new RelayRequestError(details.success ? details.output : unreachable);
}

/** Checks the response body, because many web servers return the app's HTML for any path. */
export async function probeRelay(options: RelayOptions): Promise<boolean> {
  try {
    const response = await request(options, "rooms", { signal: AbortSignal.timeout(timeoutMs) });
    return v.is(v.object({ relay: v.literal("plimsoll") }), await response.json());
  } catch (error) {
    // These responses come from a relay. Opening a room shows their message.
    return ["origin", "unavailable"].includes(toRelayError(error).reason);
  }
}

/** Creates one member's HTTP client for a room. Secrets are sent in headers so that they stay out of proxy logs. */
export function createRelayClient({ room, ownerSecret }: RoomCredentials, secret: string, options: RelayOptions) {
  const path = `rooms/${room}`;
  const memberHeaders = { "Plimsoll-Member": secret };
  const ownerHeaders = ownerSecret === undefined ? {} : { "Plimsoll-Owner": ownerSecret };

  async function sendCommand(init: RequestInit): Promise<void> {
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), timeoutMs);
    const response = await request(options, path, { ...init, signal: timeout.signal }).finally(() =>
      clearTimeout(timer),
    );
    if (response.status !== 204) throw new RelayRequestError(unreachable);
  }

  return {
    open: () => sendCommand({ method: "PUT", headers: ownerHeaders }),
    close: () => sendCommand({ method: "DELETE", headers: ownerHeaders }),
    post: (body: Bytes, to: string | undefined) =>
      sendCommand({
        method: "POST",
        body,
        headers: to === undefined ? memberHeaders : { ...memberHeaders, "Plimsoll-To": to },
      }),
    /** Resolves when the stream ends. Waits for `onEvent` before reading the next event. */
    async listen(connection: AbortController, onEvent: (type: string, data: string) => Promise<void>): Promise<void> {
      let timer = setTimeout(() => connection.abort(), timeoutMs);
      try {
        const { body, headers } = await request(options, path, {
          headers: { ...memberHeaders, ...ownerHeaders },
          signal: connection.signal,
        });
        if (body === null || !headers.get("Content-Type")?.startsWith("text/event-stream")) return;
        const reader = body.pipeThrough(new TextDecoderStream()).getReader();
        let buffer = "";
        for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
          clearTimeout(timer);
          timer = setTimeout(() => connection.abort(), timeoutMs);
          const events = (buffer + chunk.value).split("\n\n");
          buffer = events.pop() ?? "";
          for (const event of events) {
            const [head = "", type] = /^event: (\w+)\ndata: ?/.exec(event) ?? [];
            if (type !== undefined && !connection.signal.aborted) await onEvent(type, event.slice(head.length));
          }
        }
      } finally {
        clearTimeout(timer);
      }
    },
  };
}
