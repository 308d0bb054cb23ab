import * as v from "valibot";
import { fromBase64 } from "#src/core/util/base64.ts";
import { definedFields, findById } from "#src/core/util/collections.ts";
import type {
  EncryptedRoom,
  RelayError,
  RoomCredentials,
  RoomMember,
  RoomState,
  SendOptions,
} from "#src/editor/session/encrypted-room.ts";
import { type Bytes, createCipher, randomToken } from "./cipher.ts";
import {
  chunkBytes,
  createPacker,
  createUnpacker,
  type DecodedMessage,
  encodeMessage,
  maxChunks,
} from "./message-framing.ts";
import { createRelayClient, probeRelay, type RelayOptions, toRelayError, unreachable } from "./relay-requests.ts";

/** Browsers allow encryption only over HTTPS and on localhost. */
export async function hasRelay(options: RelayOptions = {}): Promise<boolean> {
  return "subtle" in crypto && probeRelay(options);
}

const id = v.pipe(v.string(), v.regex(/^[\w-]{22}$/));
const membersSchema = v.object({
  me: id,
  came: v.string(),
  members: v.array(v.object({ id, isOwner: v.boolean() })),
});

/** Exponential backoff from 100 ms to 4 s. Jitter prevents all clients from reconnecting at the same time. */
const backoffMs = (failures: number) => Math.min(4000, 100 * 2 ** failures) * (0.5 + Math.random() / 2);

function createListeners<Values extends unknown[]>() {
  const all = new Set<(...values: Values) => void>();
  return {
    add(listener: (...values: Values) => void): () => void {
      all.add(listener);
      return () => void all.delete(listener);
    },
    tell(...values: Values): void {
      for (const listener of [...all]) {
        try {
          listener(...values);
        } catch (error) {
          // Rethrow asynchronously so that a listener's error isn't treated as a connection failure.
          queueMicrotask(() => {
            throw error;
          });
        }
      }
    },
  };
}

/**
 * Joins a room and reconnects after each disconnect until the room is left or closed. An owner's ticket also creates
 * the room.
 */
export function joinRoom(ticket: RoomCredentials, options: RelayOptions = {}): EncryptedRoom {
  const requests = createRelayClient(ticket, randomToken(128), options);
  const ciphers = {
    outer: createCipher(ticket.key),
    inner: ticket.innerKey === undefined ? null : createCipher(ticket.innerKey),
  };
  const contextOf = (sender: string) => `${ticket.room} ${sender}`;
  const stateListeners = createListeners<[RoomState]>();
  const joinListeners = createListeners<[RoomMember]>();
  const messageListeners = createListeners<[DecodedMessage, RoomMember]>();
  const unpackers = new Map<string, ReturnType<typeof createUnpacker>>();
  let state: RoomState = { is: "joining" };
  let connection = new AbortController();
  let [me, failures, hasLeft] = ["", 0, false];
  let wake = () => {};

  function setState(next: RoomState): void {
    if (state.is === "closed") return;
    state = next;
    if (!hasLeft) stateListeners.tell(next);
  }

  /** Handles every failure by dropping the connection. After reconnecting, both sides resync. */
  function disconnect(cause: RelayError): void {
    if (connection.signal.aborted && state.is === "away" && cause === unreachable) return;
    connection.abort();
    outbox.clear();
    setState(cause.reason === "closed" ? { is: "closed" } : { is: "away", why: cause });
  }

  const outbox = createOutbox(
    async (chunk, { to, isInner }) => {
      const cipher = isInner === true ? ciphers.inner : ciphers.outer;
      if (cipher !== null) await requests.post(await cipher.encrypt(chunk, contextOf(me)), to);
    },
    (error) => disconnect(toRelayError(error)),
  );

  function updateMembers({ me: ownId, came, members }: v.InferOutput<typeof membersSchema>): void {
    const others = members.filter((member) => member.id !== ownId);
    const newMembers = others.filter((member) => state.is !== "in" || member.id === came);
    for (const [sender, unpacker] of unpackers) if (!others.some((member) => member.id === sender)) unpacker.forget();
    [me, failures] = [ownId, 0];
    setState({ is: "in", me, others });
    for (const member of newMembers) joinListeners.tell(member);
  }

  async function receive(data: string): Promise<void> {
    const [sender = "", text = ""] = data.split(" ");
    const from = state.is === "in" ? findById(state.others, sender) : undefined;
    const ciphertext = fromBase64(text);
    if (from === undefined || ciphertext === null) return;
    const unpacker = unpackers.getOrInsertComputed(sender, () => createUnpacker(ciphers, contextOf(sender)));
    for (const message of await unpacker.take(ciphertext)) if (!hasLeft) messageListeners.tell(message, from);
  }

  async function onEvent(type: string, data: string): Promise<void> {
    if (hasLeft) return;
    if (type === "message") await receive(data);
    else if (type === "members") updateMembers(v.parse(membersSchema, JSON.parse(data)));
    else if (type === "closed") disconnect({ reason: "closed", message: "" });
  }

  async function stayConnected(): Promise<void> {
    while (!hasLeft && state.is !== "closed") {
      connection = new AbortController();
      try {
        if (ticket.ownerSecret !== undefined) await requests.open();
        await requests.listen(connection, onEvent);
        disconnect(unreachable);
      } catch (error) {
        disconnect(toRelayError(error));
      }
      if (!hasLeft) await sleep(backoffMs(failures++));
    }
    page?.removeEventListener("online", onOnline);
  }

  const sleep = (ms: number) =>
    new Promise<void>((resolve) => {
      wake = resolve;
      setTimeout(resolve, ms);
    });
  const onOnline = () => wake();
  const page = typeof window === "undefined" ? null : window;
  page?.addEventListener("online", onOnline);
  void stayConnected();

  return {
    state: () => state,
    onState: stateListeners.add,
    onMemberConnected: joinListeners.add,
    channel: (name, parse) => ({
      send(message, { to, isInner = false } = {}) {
        if (hasLeft || state.is !== "in" || state.others.length === 0) return;
        const encoded = encodeMessage(name, message);
        if (encoded.length > maxChunks * chunkBytes) throw new RangeError("Room messages can't exceed 32 MB.");
        outbox.add({ line: encoded, isInner, ...definedFields({ to }) });
      },
      listen: (listener) =>
        messageListeners.add(({ channel, data, isInner }, from) => {
          const message = channel === name ? parse(data) : null;
          if (message !== null) listener(message, from, isInner);
        }),
    }),
    leave() {
      hasLeft = true;
      wake();
      void outbox.whenEmpty().then(() => connection.abort());
    },
    async closeForAll() {
      await outbox.whenEmpty();
      const cause = await requests.close().then(() => null, toRelayError);
      if (cause !== null && cause.reason !== "closed" && cause.reason !== "unknown") return cause;
      disconnect({ reason: "closed", message: "" });
      return null;
    },
  };
}

/** Throttles sending to 40 requests/s and 1 MiB/s, plus one chunk. The relay allows 60 requests/s and 2 MiB/s. */
const sendDelayMs = (bytes: number) => Math.max(25, (1000 * bytes) / 2 ** 20);

interface QueuedMessage extends SendOptions {
  readonly line: Bytes;
}

/** Sends one request at a time to preserve order. Messages queued during a request are batched into the next one. */
function createOutbox(
  post: (chunk: Bytes, addressed: SendOptions) => Promise<void>,
  onFailure: (error: unknown) => void,
) {
  const pack = createPacker();
  let queued: QueuedMessage[] = [];
  let sending: Promise<void> | null = null;
  let nextSendAtMs = 0;

  async function sendBatch(queue: QueuedMessage[], first: QueuedMessage): Promise<void> {
    let bytes = 0;
    const end = queue.findIndex(({ line, to, isInner }, index) => {
      bytes += line.length;
      return index > 0 && (bytes > chunkBytes || to !== first.to || isInner !== first.isInner);
    });
    for (const chunk of pack(queue.splice(0, end < 0 ? queue.length : end).map(({ line }) => line))) {
      await waitForThrottle();
      if (queue !== queued) return;
      await post(chunk, first);
      nextSendAtMs = performance.now() + sendDelayMs(chunk.length);
    }
  }

  async function waitForThrottle(): Promise<void> {
    const remainingMs = nextSendAtMs - performance.now();
    if (remainingMs > 0) await new Promise((resolve) => setTimeout(resolve, remainingMs));
  }

  async function sendAll(): Promise<void> {
    for (await waitForThrottle(); queued[0] !== undefined; await waitForThrottle()) {
      await sendBatch(queued, queued[0]).catch(onFailure);
    }
    sending = null;
  }

  return {
    add(message: QueuedMessage): void {
      queued.push(message);
      sending ??= sendAll();
    },
    /** Drops all queued messages, including the unsent chunks of the current batch. */
    clear(): void {
      queued = [];
    },
    whenEmpty: async (): Promise<void> => void (await sending),
  };
}
