import { addListener } from "#src/core/util/listeners.ts";
import type { EncryptedRoom, RoomMember, RoomState } from "#src/editor/session/encrypted-room.ts";

type WindowMessage =
  | { readonly says: "came" | "here" | "left" }
  | { readonly says: "message"; readonly channel: string; readonly data: unknown };

/** Connects this browser's windows as members of a room. Messages never leave the browser, so they aren't encrypted. */
export function openBroadcastTransport(id: string, me: string): Omit<EncryptedRoom, "closeForAll"> {
  const windows = new BroadcastChannel(`plimsoll-together ${id}`);
  const stateListeners = new Set<(state: RoomState) => void>();
  const joinListeners = new Set<(member: RoomMember) => void>();
  const messageListeners = new Set<(channel: string, data: unknown, from: RoomMember) => void>();
  let state = { is: "in", me, others: [] as readonly RoomMember[] } as const;
  const post = (envelope: WindowMessage, to?: string) => windows.postMessage({ ...envelope, from: me, to });
  const [announceJoin, announceLeave] = [() => post({ says: "came" }), () => post({ says: "left" })];

  windows.onmessage = ({
    data: envelope,
  }: MessageEvent<WindowMessage & { readonly from: string; readonly to?: string }>) => {
    if ((envelope.to ?? me) !== me) return;
    const from = { id: envelope.from, isOwner: false };
    if (envelope.says === "message") {
      for (const listener of messageListeners) listener(envelope.channel, envelope.data, from);
      return;
    }
    if (envelope.says === "came") post({ says: "here" }, from.id);
    const rest = state.others.filter((other) => other.id !== from.id);
    state = { ...state, others: envelope.says === "left" ? rest : [...rest, from] };
    for (const listener of stateListeners) listener(state);
    if (envelope.says !== "left") for (const listener of joinListeners) listener(from);
  };
  window.addEventListener("pagehide", announceLeave);
  window.addEventListener("pageshow", announceJoin);
  announceJoin();

  return {
    state: () => state,
    onState: (listener) => addListener(stateListeners, listener),
    onMemberConnected: (listener) => addListener(joinListeners, listener),
    channel: (channel, parse) => ({
      send: (data, { to } = {}) => void (state.others.length > 0 && post({ says: "message", channel, data }, to)),
      listen: (listener) =>
        addListener(messageListeners, (name, data, from) => {
          const message = name === channel ? parse(data) : null;
          if (message !== null) listener(message, from, false);
        }),
    }),
    leave() {
      window.removeEventListener("pagehide", announceLeave);
      window.removeEventListener("pageshow", announceJoin);
      announceLeave();
      state = { ...state, others: [] };
      windows.close();
    },
  };
}
