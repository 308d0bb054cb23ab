import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { applyProposal, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import {
  acceptProposal,
  removeProposal,
  renameProposal,
  setProposalNote,
  updateProposal,
} from "#src/analysis/proposals/proposal-commands.ts";
import { unwrapOrThrow } from "#src/api/design-error.ts";
import { addRecord } from "#src/core/design/commands/edit-record.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { designToValue, printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { type Random, seededRandom } from "#src/core/util/random.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { openBackup } from "#src/features/backup/model/read-backup.ts";
import { createBackupWriter } from "#src/features/backup/model/write-backup.ts";
import { startGuest } from "#src/features/collaboration/state/guest.ts";
import { startHost } from "#src/features/collaboration/state/host.ts";
import { outgoingDesign } from "#src/io/outgoing-design.ts";
import { packDesignFile, unpackDesign } from "#src/io/share-link/link.ts";
import { testRoom } from "#tests/support/collaboration/transport.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { openEditableSession } from "#tests/support/editor/editable-session.ts";
import { randomCanvasEdit } from "#tests/support/editor/random-edits.ts";
import { expectStored, openTestStorage } from "#tests/support/editor/storage.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize, range, sampleOf } from "#tests/support/sample-size.ts";

const cases = sampleOf(realisticDesigns, 8).flatMap(({ id, open }, index) =>
  range(bySize({ small: 1, full: 4 })).map((run) => ({ id, seed: 100 * run + index, open })),
);

const proposalOf = (stored: Design) => applyProposal(stored, required(stored.proposals.get("plan"), "the proposal"));
const reopen = (design: Design): Design => unwrapOrThrow(readDesignFile(printDesignFile(design), kinds));
const expectSame = (first: Design, second: Design) => expect(designToValue(first)).toEqual(designToValue(second));

function editRandomly(sessions: readonly Session[], random: Random, count: number): void {
  for (const _ of range(count)) {
    const { label, command } = randomCanvasEdit(required(sessions[0], "a session").getDiagram(), random);
    for (const session of sessions) session.run(label, command, null);
  }
}

/** The view has every other component. */
function openWithView(design: Design): Session {
  const members = [...design.nodes.keys()].filter((_, index) => index % 2 === 0);
  const withView = applyCommand(withLayout(design), (each) => addRecord(each, "views", { id: "half", members }), null);
  return openEditableSession(withView).session;
}

function backUpAndRestore(design: Design): Design {
  const chunks: Uint8Array[] = [];
  const writer = createBackupWriter(1, (chunk) => chunks.push(chunk));
  const times = { savedAtMs: 0, createdAtMs: 0, trashedAtMs: null };
  const text = printDesignFile(design);
  writer.add({ id: "d", name: design.name, revision: 1, ...times, text, versions: [], pictures: new Map() });
  writer.finish();
  const [entry] = unwrapOrThrow(openBackup(new Uint8Array(Buffer.concat(chunks)), kinds));
  const restored = required(entry && valueOrNull(entry.read()), "the restored design");
  return unwrapOrThrow(readDesignFile(restored.text, kinds));
}

async function saveAndLoad(design: Design): Promise<Design> {
  const { connection, storage } = openTestStorage(kinds, new IDBFactory(), IDBKeyRange);
  const { id } = expectStored(await storage.create(design));
  const loaded = expectStored(await storage.load(id));
  connection.close();
  return loaded.design;
}

// Results are a function of the design, so equal designs have equal results.
test.each(cases)("$id, seed $seed: a proposal equals the same edits made directly", async ({ open, seed }) => {
  const random = seededRandom(seed);
  const direct = openWithView(open());
  const session = openWithView(open());
  const original = session.getStored();
  session.keepAsProposal("Plan", original);
  editRandomly([direct, session], random, 6);
  for (const each of [direct, session]) each.openView(each.getDesign().views.get("half"));
  editRandomly([direct, session], random, 3);
  const stored = session.getStored();
  expectSame(withoutProposals(stored), original);
  expectSame(session.getDesign(), direct.getDesign());

  for (const copy of [stored, reopen(stored), backUpAndRestore(stored), await saveAndLoad(stored)]) {
    expectSame(proposalOf(copy).design, direct.getDesign());
    expect(proposalOf(copy).skipped).toEqual([]);
  }
  const linked = required(valueOrNull(unpackDesign(packDesignFile(stored), kinds)), "the linked design");
  expectSame(proposalOf(linked).design, outgoingDesign(direct.getDesign()));

  session.openProposal(null);
  while (direct.getState().canUndo) {
    for (const each of [direct, session]) each.undo();
    expectSame(session.getDesign(), direct.getDesign());
  }
  session.undo();
  expectSame(session.getStored(), original);
  while (session.getState().canRedo) session.redo();
  expectSame(session.getStored(), stored);
});

test.each(cases)("$id, seed $seed: a proposal stays valid while the current design changes", ({ open, seed }) => {
  const random = seededRandom(seed);
  const session = openWithView(open());
  session.keepAsProposal("Plan", session.getStored());
  const original = session.getStored();
  for (const round of range(3)) {
    if (round === 2) session.openView(session.getDesign().views.get("half"));
    session.openProposal("plan");
    editRandomly([session], random, 5);
    session.openProposal(null);
    editRandomly([session], random, 5);
    const stored = session.getStored();
    const { design, skipped } = proposalOf(stored);
    expectSame(reopen(design), design);
    expectSame(finishEdit(design, design), design);
    expect(skipped.filter((text) => text.startsWith("Can't apply any"))).toEqual([]);
    for (const copy of [reopen(stored), applyCommand(stored, updateProposal, { id: "plan" })]) {
      expectSame(proposalOf(copy).design, design);
      expect(proposalOf(copy).skipped).toEqual(skipped);
    }
    const shared = proposalOf(reopen(outgoingDesign(stored)));
    expectSame(shared.design, outgoingDesign(design));
    expect(shared.skipped).toHaveLength(Math.min(skipped.length, 1));
  }
  while (session.getState().undoLabel !== "Add proposal") session.undo();
  expectSame(session.getStored(), original);
});

async function collaborateOn(design: Design) {
  const room = testRoom();
  const host = openWithView(design);
  const guest = openEditableSession(emptyDesign()).session;
  host.keepAsProposal("Plan", host.getStored());
  const transport = room.createTransport("host", true);
  startHost({ session: host, transport, kinds, name: "Host", epoch: "1", defaultAccess: "draw" });
  const identity = { name: "Guest", token: "1", describeAccess: () => "" };
  startGuest({ session: guest, transport: room.createTransport("guest"), kinds, canHost: () => true, ...identity });
  // The host waits for the wording before it sends a design that has text.
  async function deliver(): Promise<void> {
    for (const _ of range(3)) {
      room.deliverAll();
      await host.currentWording(emptyDesign());
    }
    room.deliverAll();
  }
  for (const id of ["host", "guest"]) room.connect(id);
  await deliver();
  guest.openProposal("plan");
  return { host, guest, room, deliver };
}

test.each(cases)("$id, seed $seed: two people edit a proposal, and one accepts it", async ({ open, seed }) => {
  const random = seededRandom(seed);
  const { text: _text, ...design } = open();
  const { host, guest, deliver } = await collaborateOn(design);
  const [first = "", second = ""] = design.nodes.keys();
  const namesIn = (session: Session) => [first, second].map((id) => session.getDesign().nodes.get(id)?.name);
  host.run("Rename", renameNode, { id: first, name: "By host" });
  guest.run("Rename", renameNode, { id: second, name: "By guest" });
  await deliver();
  for (const session of [host, guest]) expect(namesIn(session)).toEqual(["By host", "By guest"]);
  guest.undo();
  await deliver();
  expect(namesIn(host)).toEqual(["By host", design.nodes.get(second)?.name]);

  for (const round of range(3)) {
    host.openProposal(round === 1 ? null : "plan");
    for (const session of [host, guest]) editRandomly([session], random, 2);
    await deliver();
    expectSame(guest.getStored(), outgoingDesign(host.getStored()));
    expectSame(reopen(guest.getDesign()), outgoingDesign(proposalOf(host.getStored()).design));
  }

  host.runOnStored("Accept proposal", acceptProposal, { id: "plan", date: "2027-01-03" });
  await deliver();
  expect(guest.getState()).toMatchObject({ proposalId: null, notice: { text: expect.stringContaining("accepted") } });
  expectSame(guest.getDesign(), outgoingDesign(host.getStored()));
});

const accept = (host: Session, id: string) => host.runOnStored("Accept", acceptProposal, { id, date: "2027-01-03" });

test.each<[string, (host: Session) => unknown]>([
  ["accepted", (host) => accept(host, "plan")],
  ["deleted", (host) => host.runOnStored("Delete", removeProposal, { id: "plan" })],
  [
    "deleted",
    (host) => {
      // The decision then has the name of the deleted proposal.
      host.runOnStored("Rename", renameProposal, { id: "plan", name: "Old" });
      host.keepAsProposal("Plan", host.getDesign());
      accept(host, host.getState().proposalId ?? "");
      host.runOnStored("Delete", removeProposal, { id: "plan" });
    },
  ],
  [
    "accepted or deleted",
    (host) => {
      host.runOnStored("Rename", renameProposal, { id: "plan", name: "Final" });
      accept(host, "plan");
    },
  ],
])("a guest who edited a proposal offline learns that it was %s (case %#)", async (action, remove) => {
  const { host, guest, room, deliver } = await collaborateOn(required(cases[0], "a case").open());
  room.disconnect("guest");
  guest.runOnStored("Edit note", setProposalNote, { id: "plan", note: "Offline edit" });
  remove(host);
  await deliver();
  room.connect("guest");
  await deliver();
  await deliver();
  expect(guest.getState().notice?.text).toBe(`Another user ${action} Plan, so your edits to it weren't applied.`);
  expect(printDesignFile(host.getStored())).not.toContain("Offline edit");
});
