import { expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { currentWording } from "#src/io/live-text/current-wording.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { testRoom } from "#tests/support/collaboration/transport.ts";
import { followSession, openSession } from "#tests/support/editor/session.ts";
import { startGuest } from "./guest.ts";
import { startHost } from "./host.ts";
import { syncChannel } from "./transport.ts";

const kept = "users 10/s -> shop # front door";
const text = `${kept}\nshop -> falcon # secret`;
const textOf = (session: Session): string => showText(session.getDesign()).text;

function type(session: Session, typed: string): void {
  session.run("Type", (design) => succeed(editText(design, typed).design), null);
}

function openRoom(getWording: Session["currentWording"] = async (design) => currentWording(design)) {
  const room = testRoom();
  const { session: host } = openSession(editText(emptyDesign(), text).design);
  const transport = room.createTransport("host", true);
  startHost({
    session: { ...host, currentWording: getWording },
    transport,
    kinds,
    name: "Ada",
    epoch: "1",
    defaultAccess: "draw",
  });
  room.connect("host");
  async function settle(): Promise<void> {
    room.deliverAll();
    await new Promise((resolve) => setTimeout(resolve));
    room.deliverAll();
  }
  async function join(name: string, received: unknown[] = []): Promise<Session> {
    const { session } = followSession(emptyDesign(), "Joining");
    const access = { canHost: () => true, describeAccess: () => "" };
    const guestTransport = room.createTransport(name);
    syncChannel(guestTransport).listen((message) => received.push(message));
    startGuest({ session, transport: guestTransport, kinds, name, token: name, ...access });
    room.connect(name);
    await settle();
    return session;
  }
  return { room, host, settle, join };
}

test.each([0, 1])("a guest never gets what was deleted before joining, after %i other guests", async (count) => {
  const { room, host, settle, join } = openRoom();
  if (count > 0) expect(textOf(await join("early"))).toBe(text);
  host.run("Delete", removeItems, { ids: ["falcon"] });
  await settle();
  room.sent.length = 0;
  const late = await join("late");
  expect(textOf(late)).toBe(kept);
  type(host, `${kept}\nshop -> redis # sessions`);
  await settle();
  expect(textOf(late)).toContain("# sessions");
  // This restores the outdated lines in the host's design.
  host.undo();
  await settle();
  type(late, `${kept}\n# agreed`);
  await settle();
  expect([host, late].map(textOf)).toEqual([`${kept}\n# agreed`, `${kept}\n# agreed`]);
  expect(room.sent.join()).not.toMatch(/falcon|secret/i);
});

test("a guest who returns doesn't get a name that came and went", async () => {
  const { room, host, settle, join } = openRoom();
  const guest = await join("guest");
  room.disconnect("guest");
  for (const name of ["Osprey", "Store"]) host.run("Rename", renameNode, { id: "shop", name });
  room.sent.length = 0;
  room.connect("guest");
  await settle();
  expect(textOf(guest)).toContain("Store");
  expect(room.sent.join()).not.toContain("Osprey");
});

test("concurrent text and canvas edits converge while the host waits for the wording", async () => {
  const { host, settle, join } = openRoom();
  const guest = await join("guest");
  type(host, `# from Ada\n${text}`);
  host.run("Rename", renameNode, { id: "falcon", name: "Billing" });
  type(guest, `${text}\n# from Ben`);
  await settle();
  const merged = `# from Ada\n${text.replace("falcon", "Billing")}\n# from Ben`;
  expect([host, guest].map(textOf)).toEqual([merged, merged]);
});

test("a guest gets the design without wording if the worker fails", async () => {
  const { join } = openRoom(() => Promise.reject(new Error("stopped")));
  const design = (await join("guest")).getDesign();
  expect([design.nodes.size, design.text]).toEqual([3, undefined]);
});

test("a guest who joins while a deletion waits for the wording doesn't get what it deletes", async () => {
  let worker = Promise.resolve();
  let finish = (): void => {};
  const { host, settle, join } = openRoom((design) => worker.then(() => currentWording(design)));
  const early = await join("early");
  worker = new Promise((resolve) => {
    finish = resolve;
  });
  type(host, kept);
  const received: unknown[] = [];
  const late = await join("late", received);
  host.run("Rename", renameNode, { id: "shop", name: "Store" });
  finish();
  await settle();
  for (const guest of [early, late]) expect(textOf(guest)).toBe(kept.replace("shop", "Store"));
  expect(JSON.stringify(received)).toContain("Store");
  expect(JSON.stringify(received)).not.toMatch(/falcon|secret/i);
});

test("the comments of a proposal reach every member, except those about a deleted component", async () => {
  const { room, host, settle, join } = openRoom();
  type(host, `${text}\n\nproposal "Plan" {\n  falcon x3 # secret\n  shop -> redis # sessions\n}`);
  host.run("Delete", removeItems, { ids: ["falcon"] });
  const guest = await join("guest");
  expect(textOf(guest)).toContain("# sessions");
  for (const session of [host, guest]) session.openProposal("plan");
  for (const [author, comment] of [
    [host, "# from Ada"],
    [guest, "# from Ben"],
  ] as const) {
    const typed = `${textOf(author)}\n\n${comment}`;
    author.run("Type", (design) => succeed(editText(design, typed, { isProposal: true }).design), null);
    await settle();
    expect([host, guest].map(textOf)).toEqual([typed, typed]);
  }
  expect(room.sent.join()).not.toMatch(/secret/i);
});
