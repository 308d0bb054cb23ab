import type { Result } from "#src/core/util/result.ts";
import type { EncryptedRoom, RoomCredentials } from "#src/editor/session/encrypted-room.ts";
import type { StorageResult } from "#src/editor/session/ports.ts";
import type { InterviewResult } from "#src/features/interview/model/progress/progress.ts";
import type { Recording } from "#src/features/interview/model/recording/recording.ts";
import type { Receipt } from "#src/features/interview/model/room/receipt.ts";
import type { InterviewEvent } from "#src/features/interview/model/round/events.ts";
import type { InterviewTaskName, RequestOf, ResponseOf } from "#src/features/interview/model/worker-tasks.ts";

/** A recording with metadata that's local to this browser. */
export interface StoredInterview {
  readonly recording: Recording;
  /** The local user's participant ID, used in the review. */
  readonly me: string;
  /** The ID of the design being edited. Null if the interview has ended or was imported from a file. */
  readonly boardId: string | null;
  /** Elapsed interview time, which can be later than the last event. */
  readonly elapsedMs: number;
  /** Cached by the review, because computing it takes seconds. */
  readonly result?: InterviewResult;
}

export interface InterviewStorage {
  /** Lists interviews newest first, without their events. */
  list(): Promise<StorageResult<readonly StoredInterview[]>>;
  load(id: string): Promise<StorageResult<StoredInterview>>;
  /**
   * Saves the interview and its new events in one transaction. The header is written only on the first save or if
   * `isAmended` is true.
   */
  save(interview: StoredInterview, added: readonly InterviewEvent[], isAmended?: boolean): Promise<StorageResult<null>>;
  saveResult(id: string, result: InterviewResult): Promise<StorageResult<null>>;
  remove(id: string): Promise<StorageResult<null>>;
}

/** Runs evaluations in a dedicated worker. */
export interface InterviewEngine {
  call<Name extends InterviewTaskName>(
    name: Name,
    request: RequestOf<Name>,
    onProgress?: (response: ResponseOf<Name>) => void,
  ): Promise<Result<ResponseOf<Name>, string>>;
  dispose(): void;
}

export interface LogSyncMessage {
  /** The sender's elapsed interview time. */
  readonly nowMs: number;
  readonly events: readonly InterviewEvent[];
  /**
   * Set by a window that just joined: the last sequence number that it has from each author. Other windows reply with
   * later events.
   */
  readonly has?: ReadonlyMap<string, number>;
}

/** A channel to the other windows that have this interview open. */
export interface WindowChannel {
  send(message: LogSyncMessage): void;
  listen(listener: (message: LogSyncMessage) => void): void;
  close(): void;
}

/** A placeholder design ID for interviews in which the candidate is on another machine. */
export const remoteDesignId = "elsewhere";

/** This browser's membership in an interview room. */
export interface RoomMembership {
  /** The host is the interviewer who opened the room. */
  readonly role: "host" | "candidate" | "colleague";
  readonly ticket: RoomCredentials;
  /** Identifies the candidate's browser. Empty on the host until a candidate joins. */
  readonly token: string;
  readonly isClosed: boolean;
  /** True once the full question has been shared with the candidate. */
  readonly isHandedOver: boolean;
  /** The candidate's latest receipt. Only interviewers store it. */
  readonly receipt?: Receipt;
  /** The time when this browser first saw that the interview had ended. */
  readonly endedMs: number | null;
}

/** Memberships by interview ID. They contain encryption keys, so exports and backups exclude them. */
export interface MembershipStore {
  get(id: string): RoomMembership | null;
  set(id: string, membership: RoomMembership | null): void;
}

export interface Relay {
  isAvailable(): Promise<boolean>;
  createTicket(): Promise<RoomCredentials>;
  join(ticket: RoomCredentials): EncryptedRoom;
  linkTo(ticket: RoomCredentials, role: "candidate" | "colleague"): string;
}

export interface PeerStatus {
  /** The peer's member ID. The host's peer is the candidate, and everyone else's peer is the host. */
  readonly peerId: string | null;
  /** True from when the host admits the candidate until the candidate's interview connects or times out. */
  readonly isJoining: boolean;
  /** The number of co-interviewers connected to the host. */
  readonly coInterviewerCount: number;
  /** `taken` means that another browser has joined as the candidate. `unreadable` means that a message was invalid. */
  readonly error: "taken" | "unreadable" | null;
}

export interface RoomEndpointOptions {
  membership(): RoomMembership;
  updateMembership(change: Partial<RoomMembership>): void;
  report(status: Partial<PeerStatus>): void;
}

/** The host or guest endpoint of a room. */
export interface RoomEndpoint {
  syncPeers(): void;
  readonly cleanups: (() => void)[];
}
