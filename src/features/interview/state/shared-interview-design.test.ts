import { expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import type { PendingEdits } from "#src/features/collaboration/state/guest.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { testRoom } from "#tests/support/collaboration/transport.ts";
import { followSession, openSession } from "#tests/support/editor/session.ts";
import { drawOn } from "#tests/support/interview/confirm.ts";
import { hostAsCandidate, joinAsInterviewer } from "./shared-interview-design.ts";

const start = drawOn(emptyDesign("Shop"), "users -> gateway");
const erased = /falcon|osprey|kestrel|heron/i;
const textOf = (session: Session): string => showText(session.getDesign()).text;
const namesIn = (session: Session) => [...session.getDesign().nodes.values()].map(({ name }) => name);

function idOf(session: Session, name: string): string {
  return [...session.getDesign().nodes.values()].find((node) => node.name === name)?.id ?? expect.fail(`No ${name}`);
}

function edit(session: Session, change: (design: Design) => Design): void {
  expect(session.run("Edit", (design) => succeed(change(design)), null)).toBeNull();
}

const add = (session: Session, line: string) => edit(session, (design) => drawOn(design, line));
const remove = (session: Session, name: string) => session.run("Delete", removeItems, { ids: [idOf(session, name)] });

function type(session: Session, line: string): void {
  edit(session, (design) => editText(design, `${textOf(session)}\n${line}`).design);
}

/** Leaves Billing with its entity, and a comment. Every word in `erased` is deleted or renamed. */
function drawAndErase(session: Session): void {
  add(session, "Gateway -> Osprey db\nOsprey db holds Heron");
  type(session, "Gateway -> Falcon # kestrel\n# start here");
  session.run("Rename", renameNode, { id: idOf(session, "Osprey DB"), name: "Billing" });
  edit(session, (design) => ({
    ...design,
    entities: mapRecords(design.entities, (one) => ({ ...one, name: "Bill" })),
  }));
  remove(session, "Falcon");
}

function createInterview() {
  const room = testRoom();
  const { session: candidate } = openSession(start);
  hostAsCandidate({ session: candidate, transport: room.createTransport("candidate"), kinds, name: "", id: "1" });
  let stored: PendingEdits = { settled: 0, proposals: [] };

  function openConsole(id: string) {
    const { session } = followSession(start, "");
    const persist = (pending: PendingEdits) => {
      stored = pending;
    };
    const options = { session, transport: room.createTransport(id, true), kinds, name: "", id };
    const joined = joinAsInterviewer(options, { expected: start, unsettled: stored, persist });
    room.connect(id);
    return { session, ...joined };
  }

  async function settle(): Promise<void> {
    for (let round = 0; round < 4; round++) {
      room.deliverAll();
      await new Promise((resolve) => setTimeout(resolve));
    }
  }

  async function connectCandidate(): Promise<void> {
    room.connect("candidate");
    await settle();
  }

  function expectOnlyOutcome(interviewer: Session): void {
    expect(namesIn(candidate)).toEqual(["Users", "Gateway", "Billing"]);
    expect(textOf(candidate)).toContain("# start here");
    expect(printDesignFile(interviewer.getStored())).toContain("Bill");
    expect(textOf(interviewer)).toBe(textOf(candidate));
    expect(room.sent.join()).not.toMatch(erased);
    expect(stored.proposals).toEqual([]);
  }

  return { room, candidate, openConsole, settle, connectCandidate, expectOnlyOutcome, stored: () => stored };
}

// The first call loads the text module, which takes longer than `settle` waits.
await followSession(start, "").session.currentWording(start);

test("the candidate doesn't get what was erased or renamed before they joined", async () => {
  const { openConsole, connectCandidate, expectOnlyOutcome } = createInterview();
  const { session } = openConsole("console");
  drawAndErase(session);
  await connectCandidate();
  expectOnlyOutcome(session);
});

test("the candidate doesn't get what was erased before the console reloaded", async () => {
  const { room, openConsole, connectCandidate, expectOnlyOutcome } = createInterview();
  const first = openConsole("first");
  drawAndErase(first.session);
  first.close();
  room.disconnect("first");
  const { session } = openConsole("second");
  await connectCandidate();
  expectOnlyOutcome(session);
});

test("a candidate who reconnects doesn't get what was erased while they were away", async () => {
  const { room, openConsole, connectCandidate, expectOnlyOutcome } = createInterview();
  const { session } = openConsole("console");
  await connectCandidate();
  room.disconnect("candidate");
  drawAndErase(session);
  await connectCandidate();
  expectOnlyOutcome(session);
});

test("an undo after the candidate joined doesn't send outdated text", async () => {
  const { room, openConsole, settle, connectCandidate, expectOnlyOutcome, candidate } = createInterview();
  const { session } = openConsole("console");
  drawAndErase(session);
  type(session, "Gateway -> Ledger");
  await connectCandidate();
  expect(namesIn(candidate)).toContain("Ledger");
  session.undo();
  await settle();
  expect(room.sent.join()).not.toMatch(erased);
  expectOnlyOutcome(session);
});

test("an edit that was sent but not acknowledged applies once, and later edits follow it", async () => {
  const { room, candidate, openConsole, connectCandidate, stored } = createInterview();
  const { session } = openConsole("console");
  await connectCandidate();
  add(session, "Gateway -> Ledger");
  while (room.deliver("candidate"));
  room.disconnect("candidate");
  remove(candidate, "Ledger");
  add(session, "Gateway -> Billing");
  await connectCandidate();
  for (const one of [candidate, session]) expect(namesIn(one)).toEqual(["Users", "Gateway", "Billing"]);
  expect(stored().proposals).toEqual([]);
});

test("an edit that conflicts with the candidate's is reported, and the other edits apply", async () => {
  const { candidate, openConsole, connectCandidate } = createInterview();
  const { session } = openConsole("console");
  add(session, "Users -> Billing");
  add(session, "Gateway -> Ledger");
  remove(candidate, "Gateway");
  await connectCandidate();
  expect(namesIn(candidate)).toEqual(["Users", "Billing"]);
  expect(session.getState().notice?.text).toMatch(/^Your change was reverted/);
});

test("a second console window doesn't send what the first one erased", async () => {
  const { room, candidate, openConsole, connectCandidate, stored } = createInterview();
  const first = openConsole("first");
  add(first.session, "Gateway -> Falcon");
  add(first.session, "Gateway -> Billing");
  const second = openConsole("second");
  remove(first.session, "Falcon");
  second.adoptPending(stored());
  await connectCandidate();
  for (const one of [candidate, first.session, second.session])
    expect(namesIn(one)).toEqual(["Users", "Gateway", "Billing"]);
  expect(room.sent.join()).not.toMatch(erased);
});
