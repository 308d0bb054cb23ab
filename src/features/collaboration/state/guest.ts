import { createStore, type StoreApi } from "zustand/vanilla";
import { applyChange, diffDesigns, isEmpty } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { mainProblemOf } from "#src/core/design/file/newer-release.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { guestIdSuffix } from "#src/core/design/ids.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { callAll } from "#src/core/util/listeners.ts";
import type { RoomMember } from "#src/editor/session/encrypted-room.ts";
import type { Session } from "#src/editor/session/session.ts";
import type {
  AccessLevel,
  ChangeLogEntry,
  EditRejection,
  GuestEdit,
  Participant,
  SyncMessageOf,
} from "#src/features/collaboration/model/messages.ts";
import { outgoingDesign } from "#src/io/outgoing-design.ts";
import type { Roster } from "./host.ts";
import { createSharedUndo, mergeChange } from "./merge-change.ts";
import { otherMembersOf, syncChannel, type Transport } from "./transport.ts";

export interface GuestState extends Roster {
  /** The host's design with this guest's pending changes applied. Null until the first sync, unless one is expected. */
  readonly design: Design | null;
  readonly access: AccessLevel;
  readonly hostName: string;
  /** True if the host is connected and the guest has all of the host's changes. */
  readonly isInSync: boolean;
  /** The number of local changes that the host hasn't acknowledged. */
  readonly pendingCount: number;
  /** The error message if the host's design can't be parsed. */
  readonly failure: string | null;
}

/** Guest state that persists across reloads. */
export interface PendingEdits {
  readonly settled: number;
  /** Edits that the host hasn't settled. Stored rooms use this key. */
  readonly proposals: readonly GuestEdit[];
}

export interface Guest {
  readonly store: StoreApi<GuestState>;
  /** Replaces the unsent edits with those that another window has stored. Does nothing while in sync. */
  adoptPending(pending: PendingEdits): void;
  close(): void;
}

export interface GuestOptions {
  /** A session that mirrors a remote design. */
  readonly session: Session;
  readonly transport: Transport;
  readonly kinds: KindDirectory;
  readonly name: string;
  readonly token: string;
  readonly canHost: (member: RoomMember) => boolean;
  /** Returns the session's status message, which describes the guest's access. */
  readonly describeAccess: (state: GuestState) => string;
  /** The design that the host is expected to have. If it's set, the guest can edit before the first sync. */
  readonly expected?: Design | undefined;
  /** If true, the host gets only the outcome of edits that were made in its absence, and no ID contains a name. */
  readonly hidesDrafts?: boolean;
  readonly unsettled?: PendingEdits;
  readonly persist?: (unsettled: PendingEdits) => void;
  readonly onRejected?: (number: number) => void;
}

/**
 * Starts the guest side of the sync protocol. Local changes apply optimistically until the host accepts or rejects
 * them.
 */
export function startGuest(options: GuestOptions): Guest {
  const { session, transport, kinds, name, token, canHost, hidesDrafts = false } = options;
  const channel = syncChannel(transport);
  let { settled, proposals: edits }: PendingEdits = options.unsettled ?? { settled: 0, proposals: [] };
  const store = createStore<GuestState>(() => ({
    people: [],
    me: -1,
    design: null,
    access: "look",
    hostName: "",
    isInSync: false,
    pendingCount: edits.length,
    failure: null,
  }));
  const { getState, setState } = store;
  let confirmed: { readonly hostId: string; readonly epoch: string; revision: number; design: Design } | null = null;
  let lastNotifiedNumber = settled;
  let lastAccessKey = "";
  let lastSentNumber = settled;
  let isClosed = false;
  const sentEdits = () => edits.filter(({ number }) => number <= lastSentNumber);
  const unsentEdits = () => edits.filter(({ number }) => number > lastSentNumber);

  function sendHello(to: string): void {
    setState({ isInSync: false });
    channel.send(
      { type: "hello", token, name, epoch: confirmed?.epoch ?? "", revision: confirmed?.revision ?? 0, settled },
      { to },
    );
  }

  function persistPending(): void {
    setState({ pendingCount: edits.length });
    options.persist?.({ settled, proposals: edits });
  }

  function acknowledge(number: number): void {
    settled = Math.max(settled, number);
    edits = edits.filter((edit) => edit.number > settled);
    persistPending();
  }

  function withEdits(design: Design, applied: readonly GuestEdit[]): Design {
    return applied.reduce((current, { change, isUndo }) => mergeChange(current, change, isUndo, kinds).design, design);
  }

  function showPendingChanges(): void {
    if (confirmed === null) return;
    const optimisticDesign = withEdits(confirmed.design, edits);
    session.applyRemoteChange(diffDesigns(session.getStored(), optimisticDesign));
    setState({ design: optimisticDesign });
  }

  function replaceUnsent(replacements: readonly Omit<GuestEdit, "number">[]): void {
    edits = [...sentEdits(), ...replacements].map((edit, index) => ({ ...edit, number: settled + index + 1 }));
    setState({ pendingCount: edits.length });
    showPendingChanges();
  }

  function sendUnsent(hostId: string): void {
    for (const edit of unsentEdits()) channel.send({ type: "propose", proposal: edit }, { to: hostId });
    lastSentNumber = settled + edits.length;
  }

  /** Sends the unsent edits as one change, without anything that they added and then deleted or replaced. */
  async function sendOutcome(): Promise<void> {
    const drawn = session.getStored();
    const wording = await session.currentWording(drawn).catch(() => confirmed?.design);
    if (isClosed || confirmed === null || !getState().isInSync || unsentEdits().length === 0) return;
    if (drawn !== session.getStored()) return sendOutcome();
    const known = withEdits(confirmed.design, sentEdits());
    notifyConflicts(known);
    const change = diffDesigns(known, outgoingDesign(drawn, { type: "file", wording }));
    replaceUnsent(isEmpty(change) ? [] : [{ change, isUndo: false }]);
    persistPending();
    sendUnsent(confirmed.hostId);
  }

  /** The host can't report an edit that it never gets. */
  function notifyConflicts(known: Design): void {
    let design = known;
    for (const { change, isUndo } of unsentEdits()) {
      const merged = mergeChange(design, change, isUndo, kinds);
      if (merged.says !== null) session.notify("info", merged.says);
      design = merged.design;
    }
  }

  function notifyRejection({ number, says }: EditRejection): void {
    if (number <= lastNotifiedNumber) return;
    lastNotifiedNumber = number;
    session.notify("info", says);
    options.onRejected?.(number);
  }

  function updateRoster(people: readonly Participant[], me = getState().me): void {
    const [ownEntry, state] = [people.find(({ number }) => number === me), transport.state()];
    // If the host lists another member ID for this guest, a duplicate of this tab has taken over, so this tab becomes
    // read-only.
    const right = state.is === "in" && ownEntry?.member === state.me ? ownEntry.right : "look";
    setState({ people, me, access: right, hostName: people.find(({ number }) => number === 0)?.name ?? "" });
  }

  function catchUp(state: SyncMessageOf<"state">, hostId: string): void {
    const parsed = state.design === null ? null : readDesignValue(state.design, kinds);
    if (parsed?.ok === false) {
      setState({ failure: mainProblemOf(parsed.problem)?.message ?? "" });
      return;
    }
    const from = parsed?.value ?? confirmed?.design;
    if (from === undefined) return;
    // This message can be a late reply to an earlier "hello", so skip changes that are already applied.
    const missed = state.missed.filter(({ revision }) => revision > (confirmed?.revision ?? 0));
    const design = missed.reduce((current, { change }) => applyChange(current, change), from);
    confirmed = { hostId, epoch: state.epoch, revision: state.revision, design };
    session.enableCollaboration(createSharedUndo(kinds), guestIdSuffix(state.you), hidesDrafts);
    acknowledge(state.settled);
    showPendingChanges();
    updateRoster(state.people, state.you);
    setState({ isInSync: true, failure: null });
    if (state.refusal !== null) notifyRejection(state.refusal);
    for (const edit of sentEdits()) channel.send({ type: "propose", proposal: edit }, { to: hostId });
    if (hidesDrafts && unsentEdits().length > 0) void sendOutcome();
    else sendUnsent(hostId);
  }

  function applyEntry({ revision, by, number, change }: ChangeLogEntry): void {
    if (confirmed === null || revision <= confirmed.revision) return;
    if (revision > confirmed.revision + 1) {
      if (getState().isInSync) sendHello(confirmed.hostId);
      return;
    }
    confirmed.revision = revision;
    confirmed.design = applyChange(confirmed.design, change);
    const isOwn = by === getState().me;
    if (isOwn) acknowledge(number);
    // The guest's own changes are already applied optimistically.
    if (!isOwn || edits.length === 0) showPendingChanges();
  }

  function updateAccess(): void {
    const state = getState();
    const canEdit = state.access === "draw" && transport.state().is !== "closed";
    const statusText = options.describeAccess(state);
    if (lastAccessKey !== `${canEdit} ${statusText}`) session.setFollowerEditable(statusText, canEdit);
    lastAccessKey = `${canEdit} ${statusText}`;
  }

  const cleanups = [
    channel.listen((message, from) => {
      if (!canHost(from)) return;
      if (message.type === "holding") sendHello(from.id);
      else if (message.type === "state") catchUp(message, from.id);
      else if (from.id !== confirmed?.hostId) return;
      else if (message.type === "people") updateRoster(message.people);
      else if (message.type === "changed" && message.epoch === confirmed.epoch) applyEntry(message.entry);
      else if (message.type === "refused") {
        notifyRejection(message.refusal);
        // While out of sync, keep the pending changes, because the host might have accepted earlier ones that haven't
        // arrived yet.
        if (!getState().isInSync) return;
        acknowledge(message.refusal.number);
        showPendingChanges();
      }
    }),
    session.onChange((change, source, isUndo) => {
      const { design, access, isInSync } = getState();
      if (source === "remote" || isEmpty(change) || confirmed === null || design === null || access !== "draw") return;
      const edit = { number: settled + edits.length + 1, change, isUndo };
      edits = [...edits, edit];
      setState({ design: applyChange(design, change) });
      persistPending();
      if (!isInSync) return;
      // An undo can restore outdated text, which names what was deleted.
      if (hidesDrafts && (isUndo || unsentEdits().length > 1)) void sendOutcome();
      else sendUnsent(confirmed.hostId);
    }),
    transport.onState(() => {
      const isHostPresent = otherMembersOf(transport).some(({ id }) => id === confirmed?.hostId);
      setState(isHostPresent ? {} : { isInSync: false, people: [] });
    }),
    store.subscribe(updateAccess),
  ];
  if (options.expected !== undefined) {
    confirmed = { hostId: "", epoch: "", revision: 0, design: options.expected };
    // The host numbers its guests from 1, and its own IDs have no suffix.
    session.enableCollaboration(createSharedUndo(kinds), guestIdSuffix(1), hidesDrafts);
    showPendingChanges();
    setState({ access: "draw" });
  }
  for (const member of otherMembersOf(transport)) if (canHost(member)) sendHello(member.id);

  return {
    store,
    adoptPending({ proposals }) {
      if (!getState().isInSync) replaceUnsent(proposals);
    },
    close() {
      isClosed = true;
      callAll(cleanups);
    },
  };
}
