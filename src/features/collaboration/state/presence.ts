import { createStore, type StoreApi } from "zustand/vanilla";
import { callAll } from "#src/core/util/listeners.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { hasChanged } from "#src/editor/session/has-changed.ts";
import type { Session } from "#src/editor/session/session.ts";
import type { Participant, PresenceUpdate } from "#src/features/collaboration/model/messages.ts";
import type { Roster } from "./host.ts";
import { otherMembersOf, presenceChannel, type Transport } from "./transport.ts";

/** Another participant, with the presence data that their access level allows them to share. */
export interface RemoteParticipant extends Participant, PresenceUpdate {}

interface PresenceState {
  readonly others: readonly RemoteParticipant[];
  /** The ID of the participant whose viewport this user is following. */
  readonly followed: number | null;
  readonly canPoint: boolean;
  /** If true, the pointer and selection are hidden from other participants. The laser pointer stays visible. */
  readonly isHidden: boolean;
}

/** Tracks each participant's pointer, selection, and viewport. Presence data is never persisted. */
export interface Presence {
  readonly store: StoreApi<PresenceState>;
  /** Reports the local pointer or viewport. */
  report(update: Partial<Omit<PresenceUpdate, "selected">>): void;
  close(): void;
}

/** Limits presence updates to 15 per second. */
export const presenceIntervalMs = 67;

const emptyPresence: PresenceUpdate = { pointer: null, isLaser: false, selected: [], view: null };

type RosterStore = Pick<StoreApi<Roster>, "getState"> & { subscribe(listener: () => void): () => void };

export function startPresence(session: Session, transport: Transport, roster: RosterStore, isHidden = false): Presence {
  const channel = presenceChannel(transport);
  const store = createStore<PresenceState>(() => ({ others: [], followed: null, canPoint: false, isHidden }));
  const updatesByMember = new Map<string, PresenceUpdate>();
  let local = emptyPresence;
  let lastSent: PresenceUpdate | null = null;
  let people: readonly Participant[] = [];
  let throttleTimer: ReturnType<typeof setTimeout> | undefined;

  function send(): void {
    if (throttleTimer !== undefined || otherMembersOf(transport).length === 0) return;
    const { diagram, selectedNodes, selectedEdges } = session.getState();
    const shared = store.getState().isHidden
      ? { ...emptyPresence, ...(local.isLaser && { isLaser: true, pointer: local.pointer }) }
      : { ...local, selected: [...selectedNodes, ...selectedEdges] };
    const update = { ...shared, ...(diagram.shown && { viewId: diagram.shown.view.id }) };
    if (sameJson(update, lastSent)) return;
    lastSent = update;
    channel.send(update);
    throttleTimer = setTimeout(() => {
      throttleTimer = undefined;
      send();
    }, presenceIntervalMs);
  }

  function refreshOthers(): void {
    const others = people
      .filter(({ number }) => number !== roster.getState().me)
      .map((person) => {
        const update = updatesByMember.get(person.member) ?? emptyPresence;
        return { ...person, ...update, ...(person.right === "look" && { ...emptyPresence, view: update.view }) };
      });
    const canPoint = people.some(({ number, right }) => number === roster.getState().me && right !== "look");
    store.setState({ others, canPoint });
  }

  /** Resends the local presence when the roster changes, because new participants don't have it. */
  function onRosterChange(): void {
    if (people === roster.getState().people) return;
    people = roster.getState().people;
    lastSent = null;
    refreshOthers();
    send();
    const { others, canPoint } = store.getState();
    // Switch off the laser pointer when its button is hidden, because the user no longer can.
    if ((others.length === 0 || !canPoint) && session.getState().tool === "laser") session.setTool("select");
  }

  const cleanups = [
    channel.listen((update, from) => {
      updatesByMember.set(from.id, update);
      refreshOthers();
    }),
    roster.subscribe(onRosterChange),
    store.subscribe((now, before) => now.isHidden !== before.isHidden && send()),
    session.store.subscribe(
      (now, before) => hasChanged(now, before, ["diagram", "selectedNodes", "selectedEdges"]) && send(),
    ),
  ];
  onRosterChange();

  return {
    store,
    report(update) {
      local = { ...local, ...update };
      send();
    },
    close() {
      clearTimeout(throttleTimer);
      callAll(cleanups);
    },
  };
}
