import { findById } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { EncryptedRoom, RoomMember } from "#src/editor/session/encrypted-room.ts";
import type { Question } from "#src/features/interview/model/questions/question.ts";
import { candidate, printRecording } from "#src/features/interview/model/recording/recording.ts";
import { isAnswerKey } from "#src/features/interview/model/room/answer-key.ts";
import { disclosedQuestion, removePlaceholders } from "#src/features/interview/model/room/disclosed-question.ts";
import type { InterviewMessage } from "#src/features/interview/model/room/messages.ts";
import { type InterviewEvent, isPrivate } from "#src/features/interview/model/round/events.ts";
import type { InterviewLog } from "./interview-log.ts";
import { createLogSync, type Peer } from "./log-sync.ts";
import type { RoomEndpoint, RoomEndpointOptions } from "./ports.ts";

/** An admitted candidate reconnects as a new member, so only a timeout shows that they left instead. */
const joinTimeoutMs = 20_000;

/**
 * Hosts an interview room: admits one candidate and any co-interviewers, and forwards the events that each is allowed
 * to see.
 */
export function hostRoom(
  room: EncryptedRoom,
  log: InterviewLog,
  { membership, updateMembership, report }: RoomEndpointOptions,
): RoomEndpoint {
  function isWithheld(event: InterviewEvent): boolean {
    if (isAnswerKey(event)) return state().round.endedAtMs === null;
    // Ratings decide the level, so the candidate gets them with the full question.
    return event.type === "checked" && event.by !== candidate && !membership().isHandedOver;
  }
  const { channel, peers, stops, ...sync } = createLogSync(room, log, isWithheld);
  const state = log.store.getState;
  const lastSentQuestion = new WeakMap<Peer, object>();
  let joinTimer: ReturnType<typeof setTimeout> | undefined;
  const findCandidatePeer = () => [...peers.values()].find(({ isInner }) => !isInner);
  const reportPeers = () =>
    report({
      peerId: findCandidatePeer()?.id ?? null,
      coInterviewerCount: [...peers.values()].filter(({ isInner }) => isInner).length,
    });

  function questionForCandidate(): Question {
    const { recording, round } = state();
    if (membership().isHandedOver) return recording.question;
    const question = disclosedQuestion(recording, round);
    return round.endedAtMs === null ? question : removePlaceholders(question);
  }

  function syncPeer(peer: Peer, sendIfEmpty = false): void {
    const question = peer.isInner ? undefined : questionForCandidate();
    // Sharing a question that had nothing to withhold still reveals the level.
    const disclosed = question && { question, isWhole: membership().isHandedOver };
    const isNew = disclosed !== undefined && !sameJson(disclosed, lastSentQuestion.get(peer) ?? null);
    if (isNew) lastSentQuestion.set(peer, disclosed);
    sync.sendNews(peer, isNew ? disclosed : undefined, sendIfEmpty);
  }
  const syncPeers = () => {
    for (const peer of peers.values()) syncPeer(peer);
  };

  /** A different browser can join as the candidate only while the current candidate is disconnected. */
  function admitCandidate(token: string, name: string): InterviewMessage {
    const { recording, round } = state();
    const hadCandidate = membership().token !== "";
    if (token !== membership().token && (findCandidatePeer() !== undefined || round.endedAtMs !== null))
      return { type: "taken" };
    updateMembership({ token });
    report({ isJoining: true });
    clearTimeout(joinTimer);
    joinTimer = setTimeout(() => report({ isJoining: false }), joinTimeoutMs);
    const people = recording.people.map((person) =>
      person.id === candidate && name !== "" ? { ...person, name } : person,
    );
    log.amend({ people });
    if (!hadCandidate && round.isPaused) log.add({ type: "resume" });
    return welcome(false);
  }

  function welcome(isInner: boolean): InterviewMessage {
    const { recording } = state();
    const question = isInner ? recording.question : questionForCandidate();
    return { type: "welcome", file: printRecording({ ...recording, question, events: sync.visibleEvents(isInner) }) };
  }

  function forwardReceipt({ id: to, isInner }: Peer): void {
    const { receipt } = membership();
    if (isInner && receipt !== undefined) channel.send({ type: "receipt", receipt }, { to, isInner });
  }

  function addPeer(to: string, isInner: boolean, token: string, keys: readonly string[]): void {
    if (!isInner && token !== membership().token) {
      channel.send({ type: "taken" }, { to });
      return;
    }
    const peer = { id: to, isInner, eventKeys: new Set(keys) };
    peers.set(to, peer);
    if (!isInner) report({ isJoining: false });
    sync.sayWhatIsHere(to, isInner, "host");
    syncPeer(peer, true);
    forwardReceipt(peer);
    reportPeers();
  }

  function handleMessage(message: InterviewMessage, { id: to, isOwner }: RoomMember, isInner: boolean): void {
    if (isOwner) return;
    const respond = (reply: InterviewMessage) => channel.send(reply, { to, isInner });
    const { recording } = state();
    if (message.type === "knock") {
      const name = findById(recording.people, log.by)?.name ?? "";
      respond({ type: "invitation", name, minutes: recording.minutes });
    } else if (message.type === "enter") respond(isInner ? welcome(true) : admitCandidate(message.token, message.name));
    else if (message.type === "has") addPeer(to, isInner, message.token, message.keys);
    else if (message.type === "receipt" && to === findCandidatePeer()?.id) {
      updateMembership({ receipt: message.receipt });
      for (const peer of peers.values()) forwardReceipt(peer);
    } else if (peers.get(to)?.isInner === isInner) {
      const canSend = (event: InterviewEvent) =>
        isInner ? event.by !== candidate && event.by !== log.by : event.by === candidate && !isPrivate(event);
      if (message.type !== "news" || !sync.take(to, message, canSend)) report({ error: "unreadable" });
    }
  }

  stops.push(
    () => clearTimeout(joinTimer),
    channel.listen(handleMessage),
    room.onState(reportPeers),
    log.store.subscribe(({ recording }, before) => recording !== before.recording && syncPeers()),
  );
  return { syncPeers, cleanups: stops };
}
