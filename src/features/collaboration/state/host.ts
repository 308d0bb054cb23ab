import { createStore, type StoreApi } from "zustand/vanilla";
import { type Change, diffDesigns, isEmpty } from "#src/core/design/change.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { definedFields, idsOf, keyBy } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { isEditable } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import {
  type AccessLevel,
  type ChangeLogEntry,
  maxRetainedChanges,
  type Participant,
  type Proposal,
  type ProposalRejection,
  type SyncMessageOf,
} from "#src/features/collaboration/model/messages.ts";
import { createSharedUndo, mergeChange } from "./merge-change.ts";
import { otherMembersOf, syncChannel, type Transport } from "./transport.ts";

/** The host's record of a guest. The record remains after the guest disconnects. */
export interface GuestRecord extends Participant {
  readonly token: string;
  /** The sequence number of the guest's last change that the host accepted or rejected. */
  readonly settled: number;
  readonly refusal: ProposalRejection | null;
}

/** The connected participants. `me` is the local participant's number. */
export interface Roster {
  readonly people: readonly Participant[];
  readonly me: number;
}

export interface Host {
  readonly roster: StoreApi<Roster>;
  /** The access level for new guests. */
  readonly defaultAccess: StoreApi<AccessLevel>;
  setAccess(guest: number, right: AccessLevel): void;
  close(): void;
}

interface HostOptions {
  readonly session: Session;
  readonly transport: Transport;
  readonly kinds: KindDirectory;
  readonly name: string;
  /** Identifies this host's sequence of revision numbers. Must be unique for each host instance. */
  readonly epoch: string;
  readonly defaultAccess: AccessLevel;
  /** Guest records that `persist` saved before a reload. */
  readonly guestRecords?: readonly GuestRecord[];
  readonly persist?: (guestRecords: readonly GuestRecord[]) => void;
}

/**
 * Starts the host side of the sync protocol. The host owns the design, orders all changes, and broadcasts them to
 * guests.
 */
export function startHost(options: HostOptions): Host {
  const { session, transport, kinds, name, epoch, persist, guestRecords: storedGuests = [] } = options;
  const defaultAccess = createStore<AccessLevel>(() => options.defaultAccess);
  const channel = syncChannel(transport);
  const sharedUndo = createSharedUndo(kinds);
  const roster = createStore<Roster>(() => ({ people: [], me: 0 }));
  const guestRecords = keyBy(storedGuests, (saveGuest) => saveGuest.number);
  const entries: ChangeLogEntry[] = [];
  let revision = 0;
  if (guestRecords.size > 0) session.enableCollaboration(sharedUndo, "");

  const design = () => session.getDesign();
  /** The design at the last published revision. */
  let published = design();
  /** Returns true if another tab has taken over editing the design. */
  const isReadOnly = () => !isEditable(session);

  function saveGuest(changed: GuestRecord): void {
    guestRecords.set(changed.number, changed);
    if (changed.right === "draw") session.enableCollaboration(sharedUndo, "");
    persist?.([...guestRecords.values()]);
  }

  function broadcastRoster(): void {
    const state = transport.state();
    const present = new Set(idsOf(otherMembersOf(transport)));
    const guests = [...guestRecords.values()]
      .filter(({ member }) => present.has(member))
      .map(({ number, member, name, right }) => ({ number, member, name, right }));
    const people: Participant[] = [
      { number: 0, member: state.is === "in" ? state.me : "", name, right: "draw" },
      ...guests,
    ];
    roster.setState({ people });
    if (guests.length > 0 && !isReadOnly()) channel.send({ type: "people", people });
  }

  function publish(by: number, number: number, change: Change): void {
    revision += 1;
    const entry = { revision, by, number, change };
    if (entries.push(entry) > maxRetainedChanges) entries.shift();
    if (!isReadOnly()) channel.send({ type: "changed", epoch, entry });
  }

  function handleHello(hello: SyncMessageOf<"hello">, member: string): void {
    const existing = [...guestRecords.values()].find(({ token }) => token === hello.token);
    const number = existing?.number ?? guestRecords.size + 1;
    const settled = Math.max(existing?.settled ?? 0, hello.settled);
    const refusal = existing?.refusal ?? null;
    saveGuest({
      number,
      member,
      token: hello.token,
      name: hello.name,
      right: existing?.right ?? defaultAccess.getState(),
      settled,
      refusal,
    });
    broadcastRoster();
    const missed = entries.filter((entry) => entry.revision > hello.revision);
    const canReplay = hello.epoch === epoch && hello.revision + missed.length === revision;
    const payload = canReplay ? { missed, design: null } : { missed: [], design: designToValue(design()) };
    const people = [...roster.getState().people];
    channel.send({ type: "state", epoch, revision, you: number, settled, refusal, people, ...payload }, { to: member });
  }

  function handleProposal({ number, change, isUndo }: Proposal, from: GuestRecord): void {
    // Ignore duplicate and out-of-order changes. The guest resends its pending changes in order when it reconnects.
    if (number !== from.settled + 1) return;
    const before = design();
    const { design: next, says: rejectionMessage } =
      from.right === "draw"
        ? mergeChange(before, change, isUndo, kinds)
        : { design: before, says: "Your change was reverted because you don't have edit access." };
    const refusal = rejectionMessage === null ? null : { number, says: rejectionMessage };
    saveGuest({ ...from, settled: number, refusal: refusal ?? from.refusal });
    const diff = diffDesigns(before, next);
    if (refusal === null || !isEmpty(diff)) publish(from.number, number, diff);
    if (refusal !== null) channel.send({ type: "refused", refusal }, { to: from.member });
    published = next;
    session.applyRemoteChange(diff);
  }

  const announce = (to?: string) => !isReadOnly() && channel.send({ type: "holding" }, definedFields({ to }));

  const cleanups = [
    channel.listen((message, from) => {
      if (isReadOnly()) return;
      if (message.type === "hello") handleHello(message, from.id);
      const guest = [...guestRecords.values()].find(({ member }) => member === from.id);
      if (message.type === "propose" && guest !== undefined) handleProposal(message.proposal, guest);
    }),
    session.onChange(() => {
      const change = guestRecords.size === 0 ? {} : diffDesigns(published, design());
      published = design();
      if (!isEmpty(change)) publish(0, 0, change);
    }),
    session.store.subscribe(
      ({ saveState }, before) => before.saveState.state === "read-only" && saveState !== before.saveState && announce(),
    ),
    transport.onMemberConnected(({ id }) => announce(id)),
    transport.onState(broadcastRoster),
  ];
  broadcastRoster();
  announce();

  return {
    roster,
    defaultAccess,
    setAccess(guest, right) {
      const existing = guestRecords.get(guest);
      if (existing !== undefined) saveGuest({ ...existing, right });
      broadcastRoster();
    },
    close() {
      callAll(cleanups);
    },
  };
}
