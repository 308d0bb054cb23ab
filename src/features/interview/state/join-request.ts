import { createStore, type StoreApi } from "zustand/vanilla";
import type { EncryptedRoom, RoomState } from "#src/editor/session/encrypted-room.ts";
import { interviewChannel } from "./log-sync.ts";

export interface JoinRequestState {
  readonly connection: RoomState;
  /** Null while the interviewer is disconnected. */
  readonly invitation: { readonly name: string; readonly minutes: number } | null;
  readonly isJoining: boolean;
  readonly error: "taken" | "unreadable" | null;
}

export interface JoinRequest {
  readonly store: StoreApi<JoinRequestState>;
  join(name: string): void;
}

interface JoinRequestOptions {
  readonly isColleague: boolean;
  readonly token: string;
  /** Called with the interview's recording, as file text, once the host accepts the request. */
  readonly onWelcome: (file: string) => void;
}

/** Asks the host for permission to join. The request stays active until the caller leaves the room. */
export function requestToJoin(
  room: EncryptedRoom,
  { isColleague: isInner, token, onWelcome }: JoinRequestOptions,
): JoinRequest {
  const channel = interviewChannel(room);
  const store = createStore<JoinRequestState>(() => ({
    connection: room.state(),
    invitation: null,
    isJoining: false,
    error: null,
  }));
  let host = "";
  room.onState((connection) => {
    const hasHost = connection.is === "in" && connection.others.some(({ id }) => id === host);
    store.setState(hasHost ? { connection } : { connection, invitation: null, isJoining: false });
  });
  room.onMemberConnected(({ id, isOwner }) => isOwner && channel.send({ type: "knock" }, { to: id, isInner }));
  channel.listen((message, { id, isOwner }) => {
    if (!isOwner) return;
    host = id;
    if (message.type === "invitation") store.setState({ invitation: message, isJoining: false });
    else if (message.type === "welcome") onWelcome(message.file);
    else store.setState({ error: message.type === "taken" ? "taken" : "unreadable", isJoining: false });
  });
  return {
    store,
    join(name) {
      if (store.getState().isJoining) return;
      store.setState({ isJoining: true, error: null });
      channel.send({ type: "enter", token, name }, { to: host, isInner });
    },
  };
}
