import { createStore, type StoreApi } from "zustand/vanilla";
import { sameJson } from "#src/core/util/same-json.ts";
import type { EncryptedRoom, RelayError, RoomMember, RoomState } from "#src/editor/session/encrypted-room.ts";
import type { Clock } from "#src/editor/session/ports.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { awaitsCandidate } from "#src/features/interview/model/room/awaits-candidate.ts";
import { removePlaceholders } from "#src/features/interview/model/room/disclosed-question.ts";
import type { InterviewMessage } from "#src/features/interview/model/room/messages.ts";
import { createReceipt } from "#src/features/interview/model/room/receipt.ts";
import { isPrivate } from "#src/features/interview/model/round/events.ts";
import type { InterviewLog } from "./interview-log.ts";
import { createLogSync } from "./log-sync.ts";
import {
  type MembershipStore,
  type PeerStatus,
  type Relay,
  type RoomEndpoint,
  type RoomEndpointOptions,
  type RoomMembership,
  remoteDesignId,
} from "./ports.ts";
import { hostRoom } from "./room-host.ts";

interface RemoteInterviewState extends PeerStatus {
  /** Null if the interview is local to this browser. */
  readonly membership: RoomMembership | null;
  /** Null before the room opens and after it closes. */
  readonly room: EncryptedRoom | null;
  readonly connection: RoomState;
}

/** Connects an interview to participants on other machines. */
export interface RemoteInterview {
  readonly store: StoreApi<RemoteInterviewState>;
  readonly log: InterviewLog;
  readonly relay: Relay;
  /** Opens a room as the interviewer and pauses the clock until the candidate joins. */
  openRoom(name: string): Promise<void>;
  closeRoom(): Promise<RelayError | null>;
  /** Shares the full question, including its conditions, with the candidate. */
  shareFullQuestion(): void;
  close(): void;
}

/** An interview still reconnects to its room during the first hour after it ends. */
const rejoinWindowMs = 3_600_000;

const noPeers: PeerStatus = { peerId: null, isJoining: false, coInterviewerCount: 0, error: null };

interface RemoteInterviewOptions {
  readonly relay: Relay;
  readonly memberships: MembershipStore;
  readonly clock: Clock;
}

export function startRemoteInterview(
  log: InterviewLog,
  { relay, memberships, clock }: RemoteInterviewOptions,
): RemoteInterview {
  const state = log.store.getState;
  const { id } = state().recording;
  const store = createStore<RemoteInterviewState>(() => ({
    ...noPeers,
    membership: memberships.get(id),
    room: null,
    connection: { is: "closed" },
  }));
  let endpoint: RoomEndpoint | null = null;
  let isClosed = false;

  function updateMembership(change: Partial<RoomMembership>): void {
    // Read the stored membership first, because another window might have changed it.
    const membership = memberships.get(id) ?? store.getState().membership;
    if (membership === null) return;
    memberships.set(id, { ...membership, ...change });
    store.setState({ membership: { ...membership, ...change } });
  }

  function leave(): void {
    for (const stop of endpoint?.cleanups ?? []) stop();
    endpoint = null;
    store.getState().room?.leave();
  }

  function onConnectionChange(connection: RoomState): void {
    store.setState({ connection });
    if (connection.is !== "closed") return;
    leave();
    updateMembership({ isClosed: true });
    store.setState({ ...noPeers, room: null });
  }

  function connect(membership: RoomMembership): void {
    const room = relay.join(membership.ticket);
    endpoint = (membership.role === "host" ? hostRoom : joinRoomAsGuest)(room, log, {
      membership: () => memberships.get(id) ?? store.getState().membership ?? membership,
      updateMembership,
      report: (status) => store.setState(status),
    });
    endpoint.cleanups.push(room.onState(onConnectionChange));
    store.setState({ membership, room, connection: room.state() });
  }

  function handleInterviewEnd(): void {
    const { recording, round } = state();
    const { membership } = store.getState();
    if (membership === null || round.endedAtMs === null) return;
    if (membership.endedMs === null) updateMembership({ endedMs: clock.nowMs() });
    const question = removePlaceholders(recording.question);
    if (log.by === candidate && !sameJson(question, recording.question)) log.amend({ question });
  }

  const stop = log.store.subscribe(({ recording }, before) => recording !== before.recording && handleInterviewEnd());
  handleInterviewEnd();
  const { membership } = store.getState();
  if (membership?.isClosed === false && clock.nowMs() - (membership.endedMs ?? Infinity) < rejoinWindowMs)
    connect(membership);
  const { recording, round } = state();
  const isWaiting = round.isPaused && round.endedAtMs === null && awaitsCandidate(recording);
  // A candidate in a second window joins by opening it. In a room, the host starts the timer.
  if (membership === null && log.by === candidate && isWaiting) log.add({ type: "resume" });

  return {
    store,
    log,
    relay,
    async openRoom(name) {
      const ticket = await relay.createTicket();
      if (isClosed || endpoint !== null) return;
      const membership: RoomMembership = {
        role: "host",
        ticket,
        token: "",
        isClosed: false,
        isHandedOver: false,
        endedMs: null,
      };
      memberships.set(id, membership);
      const others = state().recording.people.filter((person) => person.id !== log.by);
      log.amend({ people: [...others, { id: log.by, name, role: "interviewer" }], me: log.by });
      log.setDesignId(remoteDesignId);
      if (!state().round.isPaused) log.add({ type: "pause" });
      connect(membership);
    },
    async closeRoom() {
      await log.whenSaved();
      return (await store.getState().room?.closeForAll()) ?? null;
    },
    shareFullQuestion() {
      updateMembership({ isHandedOver: true });
      endpoint?.syncPeers();
    },
    close() {
      isClosed = true;
      stop();
      for (const stopEndpoint of endpoint?.cleanups ?? []) stopEndpoint();
      // Leave the room only after the save, because the last events aren't sent until they're stored.
      void log.whenSaved().then(leave);
    },
  };
}

/** Joins an interview room as the candidate or a co-interviewer. */
function joinRoomAsGuest(
  room: EncryptedRoom,
  log: InterviewLog,
  { membership, updateMembership, report }: RoomEndpointOptions,
): RoomEndpoint {
  const { channel, peers, stops, ...sync } = createLogSync(room, log);
  const isInner = log.by !== candidate;
  const reportPeers = () => report({ peerId: [...peers.keys()][0] ?? null });
  const syncPeers = () => {
    for (const peer of peers.values()) sync.sendNews(peer);
  };

  async function sendReceipt(to: string): Promise<void> {
    const receipt = createReceipt(log.store.getState().recording.events, membership().isHandedOver);
    await log.whenSaved();
    channel.send({ type: "receipt", receipt }, { to });
  }

  function handleMessage(message: InterviewMessage, { id, isOwner }: RoomMember): void {
    if (!isOwner) return;
    if (message.type === "has") {
      const peer = { id, isInner, eventKeys: new Set(message.keys) };
      peers.set(id, peer);
      sync.sendNews(peer);
      reportPeers();
    } else if (message.type === "news") {
      const { told: disclosed } = message;
      if (disclosed !== undefined) {
        const isNewlyShared = disclosed.isWhole && !membership().isHandedOver;
        updateMembership({ isHandedOver: disclosed.isWhole });
        if (isNewlyShared || !sameJson(disclosed.question, log.store.getState().recording.question))
          log.amend({ question: disclosed.question });
      }
      if (!sync.take(id, message, (event) => isInner || !isPrivate(event))) report({ error: "unreadable" });
      else if (!isInner) void sendReceipt(id);
    } else if (message.type === "receipt") updateMembership({ receipt: message.receipt });
    else report({ error: message.type === "taken" ? "taken" : "unreadable" });
  }

  stops.push(
    channel.listen(handleMessage),
    room.onMemberConnected(({ id, isOwner }) => isOwner && sync.sayWhatIsHere(id, isInner, membership().token)),
    room.onState(reportPeers),
    log.store.subscribe(({ recording }, before) => recording !== before.recording && syncPeers()),
  );
  return { syncPeers, cleanups: stops };
}
