import type { RoomMember, RoomState } from "#src/editor/session/encrypted-room.ts";
import type { Transport } from "#src/features/collaboration/state/transport.ts";

interface Endpoint {
  readonly member: RoomMember;
  isOffline: boolean;
  /** Messages in flight to this member. */
  inbox: { readonly channel: string; readonly text: string; readonly from: RoomMember }[];
  readonly messageListeners: Set<(channel: string, data: unknown, from: RoomMember) => void>;
  readonly stateListeners: Set<(state: RoomState) => void>;
  readonly memberListeners: Set<(member: RoomMember) => void>;
}

function add<Listener>(listeners: Set<Listener>, listener: Listener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/**
 * In-memory room that delivers messages only when the test requests it. Gives exactly the guarantees of
 * `EncryptedRoom`.
 */
export function testRoom() {
  const endpoints = new Map<string, Endpoint>();
  /** Every message sent so far. */
  const sent: string[] = [];
  const othersOf = (endpoint: Endpoint) =>
    [...endpoints.values()].filter((other) => other !== endpoint && !other.isOffline);
  const stateOf = (endpoint: Endpoint): RoomState =>
    endpoint.isOffline
      ? { is: "away", why: { reason: "unreachable", message: "Disconnected." } }
      : { is: "in", me: endpoint.member.id, others: othersOf(endpoint).map(({ member }) => member) };

  function setOffline(id: string, isAway: boolean): void {
    const endpoint = endpoints.get(id);
    if (endpoint === undefined || endpoint.isOffline === isAway) return;
    endpoint.isOffline = isAway;
    for (const other of endpoints.values()) {
      if (isAway) other.inbox = other === endpoint ? [] : other.inbox.filter(({ from }) => from.id !== id);
      for (const listener of other.stateListeners) listener(stateOf(other));
    }
    for (const other of isAway ? [] : othersOf(endpoint)) {
      for (const listener of other.memberListeners) listener(endpoint.member);
      for (const listener of endpoint.memberListeners) listener(other.member);
    }
  }

  function deliver(id: string): boolean {
    const endpoint = endpoints.get(id);
    const next = endpoint?.inbox.shift();
    if (endpoint === undefined || next === undefined) return false;
    for (const listener of endpoint.messageListeners) listener(next.channel, JSON.parse(next.text), next.from);
    return true;
  }

  return {
    sent,
    deliver,
    disconnect: (id: string) => setOffline(id, true),
    connect: (id: string) => setOffline(id, false),
    deliverAll(): void {
      while ([...endpoints.keys()].filter(deliver).length > 0);
    },
    /** The transport stays disconnected until `connect` is called. */
    createTransport(id: string, isOwner = false): Transport {
      const member = { id, isOwner };
      const endpoint: Endpoint = {
        member,
        isOffline: true,
        inbox: [],
        messageListeners: new Set(),
        stateListeners: new Set(),
        memberListeners: new Set(),
      };
      endpoints.set(id, endpoint);
      return {
        state: () => stateOf(endpoint),
        onState: (listener) => add(endpoint.stateListeners, listener),
        onMemberConnected: (listener) => add(endpoint.memberListeners, listener),
        channel: (channel, read) => ({
          send(message, { to } = {}) {
            const text = JSON.stringify(message);
            sent.push(text);
            for (const other of endpoint.isOffline ? [] : othersOf(endpoint))
              if ((to ?? other.member.id) === other.member.id) other.inbox.push({ channel, text, from: member });
          },
          listen: (listener) =>
            add(endpoint.messageListeners, (name, data, from) => {
              const message = name === channel ? read(data) : null;
              if (message !== null) listener(message, from, false);
            }),
        }),
      };
    },
  };
}
