/** The credentials for joining a room. All fields are strings, so that they can be stored. */
export interface RoomCredentials {
  readonly room: string;
  /** The encryption key that all members share. */
  readonly key: string;
  /** The encryption key for restricted messages. Only some invite links include it. */
  readonly innerKey?: string;
  /** Authorizes opening and closing the room on the relay. Invite links never include it. */
  readonly ownerSecret?: string;
}

export interface RoomMember {
  /** Assigned by the relay to prevent impersonation. It survives a reconnect, but not a page reload. */
  readonly id: string;
  readonly isOwner: boolean;
}

/**
 * The reason is "unreachable" if the server doesn't respond or isn't a relay. All other reasons come from the relay.
 */
export interface RelayError {
  readonly reason: string;
  readonly message: string;
}

export type RoomState =
  | { readonly is: "joining" }
  | { readonly is: "in"; readonly me: string; readonly others: readonly RoomMember[] }
  /** The client is disconnected and keeps trying to reconnect. */
  | { readonly is: "away"; readonly why: RelayError }
  /** The owner closed the room permanently. */
  | { readonly is: "closed" };

export interface SendOptions {
  /** The recipient's member ID. If omitted, the message goes to all other members. */
  readonly to?: string;
  /**
   * If true, the message is encrypted with the key for restricted messages. It isn't sent if this member lacks that
   * key.
   */
  readonly isInner?: boolean;
}

/**
 * Carries JSON messages of one type, up to 32 MB each. Messages from one sender arrive in order and at most once. A
 * disconnected member misses messages, but `onMemberConnected` fires on both sides when it reconnects.
 */
export interface Channel<Message> {
  send(message: Message, options?: SendOptions): void;
  listen(listener: (message: Message, from: RoomMember, isInner: boolean) => void): () => void;
}

/** An end-to-end encrypted room. The relay sees only the sender, size, and time of each message. */
export interface EncryptedRoom {
  state(): RoomState;
  onState(listener: (state: RoomState) => void): () => void;
  /** Fires for each other member whenever either side joins or reconnects. Use it to resync state. */
  onMemberConnected(listener: (member: RoomMember) => void): () => void;
  /** `parse` validates incoming messages. A message is dropped if `parse` returns null. */
  channel<Message>(name: string, parse: (data: unknown) => Message | null): Channel<Message>;
  /** Sends any queued messages, and then leaves the room. */
  leave(): void;
  /** Disconnects all members and closes the room. Owner only. Returns an error, or null on success. */
  closeForAll(): Promise<RelayError | null>;
}
