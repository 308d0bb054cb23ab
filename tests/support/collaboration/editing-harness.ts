import type { Change } from "#src/core/design/change.ts";
import { addEdge, reorderEdge } from "#src/core/design/commands/edge-commands.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import { addNode, renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { nextId } from "#src/core/design/ids.ts";
import type { Random } from "#src/core/util/random.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Session } from "#src/editor/session/session.ts";
import { startGuest } from "#src/features/collaboration/state/guest.ts";
import { type GuestRecord, startHost } from "#src/features/collaboration/state/host.ts";
import type { Transport } from "#src/features/collaboration/state/transport.ts";
import { testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import { designWith, followSession, openSession } from "../editor/session.ts";

/** A change to one field of a record. Without `field`, the record was added or removed. */
interface Write {
  readonly id: string;
  readonly field?: string;
  readonly before: unknown;
  readonly after: unknown;
}

/**
 * These nodes are never removed, so a lost write to them is always a bug. Editors often write to the same field on
 * them.
 */
const permanentIds = ["a", "b", "c"];
const maxItems = 30;

export const convergedState = { behind: 0, waiting: 0, boards: 1 };

function writesOf({ nodes, edges }: Change): readonly Write[] {
  const fields = ({ settings, ...rest }: DesignNode | DesignEdge) => new Map(Object.entries({ ...rest, ...settings }));
  return [...(nodes?.records ?? []), ...(edges?.records ?? [])].flatMap(({ id, before, after }): Write[] => {
    if (before === undefined || after === undefined) return [{ id, before, after }];
    const [oldFields, newFields] = [fields(before), fields(after)];
    return [...new Set([...oldFields.keys(), ...newFields.keys()])]
      .map((field) => ({ id, field, before: oldFields.get(field), after: newFields.get(field) }))
      .filter((write) => !sameJson(write.before, write.after));
  });
}

/** Makes one random edit. Every written value includes `serial`, so all writes are distinct. */
function editRandomly(session: Session, random: Random, serial: number): void {
  const { design } = session.store.getState();
  const pick = (ids: readonly string[]) => ids[random.below(ids.length)] ?? "";
  const pickNodeId = () => pick(random.below(2) === 0 ? permanentIds : [...design.nodes.keys()]);
  const remove = (ids: readonly string[]) => ids.length > 0 && session.run("Remove", removeItems, { ids: [pick(ids)] });
  const removeNode = () => remove([...design.nodes.keys()].filter((id) => !permanentIds.includes(id)));
  const removeEdge = () => remove([...design.edges.keys()]);
  const set = (key: string, value: number) => session.run("Set", setSetting, { id: pickNodeId(), key, value, kinds });
  const node = { id: nextId(design, "service"), kind: "service", name: `New ${serial}`, position: { x: 0, y: serial } };
  const edge = { id: nextId(design, "arrow"), name: `Edge ${serial}`, source: pickNodeId(), target: pickNodeId() };
  const edits = [
    () => (design.nodes.size < maxItems ? session.run("Add", addNode, { node, kinds }) : removeNode()),
    () => (design.edges.size < maxItems ? session.run("Connect", addEdge, { edge }) : removeEdge()),
    () => session.run("Move", moveNodes, { positions: new Map([[pickNodeId(), { x: serial, y: 0 }]]) }),
    () => session.run("Rename", renameNode, { id: pickNodeId(), name: `Name ${serial}` }),
    () => set("latencyMs", serial),
    () => set("instances", serial / 100),
    () => [removeNode, removeEdge, session.redo][random.below(3)]?.(),
    () => session.run("Order", reorderEdge, { id: pick([...design.edges.keys()]), index: 0 }),
    session.undo,
    session.undo,
    session.redo,
  ];
  edits[random.below(edits.length)]?.();
}

/**
 * Connects real sessions to one design, with the first as the host. A protocol-independent checker records each
 * session's local writes and the writes that the host applied.
 */
export function createEditingHarness([hostTransport, ...guestTransports]: readonly [Transport, ...Transport[]]) {
  const first = openSession(designWith(...permanentIds)).session;
  const sessions = [first, ...guestTransports.map(() => followSession(emptyDesign(), "Joining").session)];
  const localWrites = sessions.map((): Write[] => []);
  const localUndos = sessions.map((): Write[] => []);
  const appliedWrites: (Write & { readonly by: number })[] = [];
  const counts = { steps: 0, undos: 0, refusals: 0 };
  let guestRecords: readonly GuestRecord[] = [];
  let proposer = 0;
  let serial = 0;

  function persist(now: readonly GuestRecord[]): void {
    proposer = Number(now.find((record) => !guestRecords.includes(record))?.token);
    counts.refusals += now.filter(
      ({ refusal }) => refusal && !guestRecords.some((record) => record.refusal === refusal),
    ).length;
    guestRecords = now;
  }
  const host = startHost({
    session: first,
    transport: hostTransport,
    kinds,
    name: "Ada",
    epoch: "1",
    defaultAccess: "draw",
    persist,
  });
  const guests = guestTransports.map((transport, at) => {
    const session = sessions[at + 1] ?? first;
    return startGuest({
      session,
      transport,
      kinds,
      name: "Ben",
      token: `${at + 1}`,
      canHost: ({ isOwner }) => isOwner,
      describeAccess: () => "",
    });
  });
  for (const [at, session] of sessions.entries()) {
    session.onChange((change, source, isUndo) => {
      if (source === "user") counts[isUndo ? "undos" : "steps"] += 1;
      if (source === "user") (isUndo ? localUndos : localWrites)[at]?.push(...writesOf(change));
      if (at === 0)
        appliedWrites.push(...writesOf(change).map((write) => ({ ...write, by: source === "user" ? 0 : proposer })));
    });
  }
  const printDesigns = () => sessions.map(({ store }) => printDesignFile(store.getState().design));
  const isSameField = (one: Write, other: Write) => one.id === other.id && one.field === other.field;

  /** Returns writes that never reached the host, although their target existed the whole time. */
  function findLostWrites(): readonly Write[] {
    const removed = new Set(appliedWrites.filter(({ field, after }) => !field && !after).map(({ id }) => id));
    const isExcused = ({ id, field, before, after }: Write) => {
      const { source = "", target = "" } = field === undefined ? ((after ?? before) as Partial<DesignEdge>) : {};
      const existed = permanentIds.includes(id) || appliedWrites.some((write) => write.id === id);
      // A removal can be dropped if an edge was connected to the node concurrently, or if the item never reached the
      // host.
      if (field === undefined && after === undefined)
        return !existed || removed.has(id) || hasNewEdge(before as DesignEdge);
      return [id, source, target].some((one) => removed.has(one));
    };
    const hasNewEdge = ({ id, source, target }: DesignEdge) =>
      appliedWrites.some(({ field, after }) => {
        const edge = field === undefined ? (after as DesignEdge | undefined) : undefined;
        return (
          edge?.source !== undefined &&
          [id, source, target].some(
            (one) => !permanentIds.includes(one) && (one === edge.source || one === edge.target),
          )
        );
      });
    return localWrites.flatMap((writes, by) =>
      writes.filter(
        (write) =>
          !appliedWrites.some((one) => one.by === by && isSameField(one, write) && sameJson(one.after, write.after)) &&
          !isExcused(write),
      ),
    );
  }

  /**
   * Returns writes that the host applied but shouldn't have. A valid write is the first delivery of an edit, or an
   * exact undo or redo of one.
   */
  function findUnexplainedWrites(): readonly Write[] {
    const arrived = new Set<Write>();
    return appliedWrites.filter((write) => {
      const own = localWrites[write.by]?.filter((one) => isSameField(one, write)) ?? [];
      const directions = [
        [write.before, write.after],
        [write.after, write.before],
      ];
      const isExact = own.some(({ before, after }) => directions.some((each) => sameJson([before, after], each)));
      // An undone addition looks like a removal, and must not count as the delivery of a later one.
      const undo = isExact ? localUndos[write.by]?.find((one) => !arrived.has(one) && sameJson(one, write)) : undefined;
      const fresh = undo ?? own.find((one) => !arrived.has(one) && sameJson(one.after, write.after));
      if (fresh !== undefined) arrived.add(fresh);
      return fresh === undefined && !isExact;
    });
  }

  return {
    counts,
    boards: printDesigns,
    draw(editorIndex: number, random: Random): void {
      serial += 1;
      editRandomly(sessions[editorIndex] ?? first, random, serial);
    },
    /** Returns the synchronization status, which equals `convergedState` after all messages are delivered. */
    standing: () => ({
      behind: guests.filter(({ store }) => !store.getState().isInSync).length,
      waiting: guests.reduce((sum, { store }) => sum + store.getState().pendingCount, 0),
      boards: new Set(printDesigns()).size,
    }),
    faults: () => ({
      lost: findLostWrites(),
      foreign: findUnexplainedWrites(),
      unsound: printDesigns().filter((text) => !readDesignFile(text, kinds).ok),
    }),
    async close(): Promise<void> {
      for (const peer of [host, ...guests]) peer.close();
      await Promise.all(sessions.map((session) => session.close()));
    },
  };
}
