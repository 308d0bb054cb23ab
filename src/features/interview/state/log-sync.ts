import type { EncryptedRoom } from "#src/editor/session/encrypted-room.ts";
import { candidate, eventKey } from "#src/features/interview/model/recording/recording.ts";
import { type InterviewMessage, readMessage } from "#src/features/interview/model/room/messages.ts";
import { newEvents } from "#src/features/interview/model/room/new-events.ts";
import { type InterviewEvent, isPrivate } from "#src/features/interview/model/round/events.ts";
import { withoutReplacedEvents } from "#src/features/interview/model/rubric/without-replaced-events.ts";
import type { InterviewLog } from "./interview-log.ts";

type UpdateMessage = Extract<InterviewMessage, { type: "news" }>;

/** Another participant, with the interview events that it reported having. */
export interface Peer {
  readonly id: string;
  /** True for interviewers. Their messages are encrypted with a key that the candidate doesn't have. */
  readonly isInner: boolean;
  readonly eventKeys: Set<string>;
}

export const interviewChannel = (room: EncryptedRoom) => room.channel("interview", readMessage);

/**
 * Implements log replication for both the host and its guests. A private event never leaves its author's browser.
 * @param isWithheld selects the other events that only interviewers receive
 */
export function createLogSync(
  room: EncryptedRoom,
  log: InterviewLog,
  isWithheld: (event: InterviewEvent) => boolean = () => false,
) {
  const channel = interviewChannel(room);
  const peers = new Map<string, Peer>();
  function visibleEvents(isInner: boolean): readonly InterviewEvent[] {
    const { events } = log.store.getState().recording;
    const current = new Set(withoutReplacedEvents(events));
    // The host accepts the candidate's events only without gaps.
    const isCurrent = (event: InterviewEvent) => event.by === candidate || current.has(event);
    return events.filter((event) => isCurrent(event) && !isPrivate(event) && (isInner || !isWithheld(event)));
  }
  const cleanups = [
    room.onMemberConnected(({ id }) => peers.delete(id)),
    room.onState((state) => {
      for (const id of peers.keys())
        if (state.is !== "in" || !state.others.some((member) => member.id === id)) peers.delete(id);
    }),
  ];
  return {
    channel,
    peers,
    visibleEvents,
    stops: cleanups,
    sayWhatIsHere(to: string, isInner: boolean, token: string): void {
      channel.send({ type: "has", token, keys: visibleEvents(isInner).map(eventKey) }, { to, isInner });
    },
    /**
     * Sends only saved events. Otherwise, after a crash, a new event could reuse a sequence number that a peer has
     * already seen.
     */
    sendNews(peer: Peer, disclosed?: UpdateMessage["told"], sendIfEmpty = false): void {
      const events = visibleEvents(peer.isInner).filter((event) => !peer.eventKeys.has(eventKey(event)));
      if (events.length === 0 && disclosed === undefined && !sendIfEmpty) return;
      for (const event of events) peer.eventKeys.add(eventKey(event));
      void log.whenSaved().then(() => {
        const update = { type: "news", nowMs: log.nowMs(), events, ...(disclosed && { told: disclosed }) } as const;
        channel.send(update, { to: peer.id, isInner: peer.isInner });
      });
    },
    /** Returns false if the events are invalid or the sender isn't allowed to send them. */
    take(from: string, { events, nowMs }: UpdateMessage, canSend: (event: InterviewEvent) => boolean): boolean {
      for (const event of events) peers.get(from)?.eventKeys.add(eventKey(event));
      const fresh = newEvents(log.store.getState().recording, events);
      if (fresh === null || !fresh.every(canSend)) return false;
      log.receive({ events: fresh, nowMs });
      return true;
    },
  };
}
