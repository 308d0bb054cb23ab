import * as fc from "fast-check";
import { afterEach, describe, expect, test, vi } from "vitest";
import { setPrices, setRequirements } from "#src/core/design/commands/design-commands.ts";
import { addEdge } from "#src/core/design/commands/edge-commands.ts";
import { addJourney } from "#src/core/design/commands/journey-commands.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import { addNode, renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { setRouteCalls } from "#src/core/design/commands/route-commands.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { nextId } from "#src/core/design/ids.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { seededRandom } from "#src/core/util/random.ts";
import type { Session } from "#src/editor/session/session.ts";
import { maxRetainedChanges } from "#src/features/collaboration/model/messages.ts";
import { convergedState, createEditingHarness } from "#tests/support/collaboration/editing-harness.ts";
import { testRoom } from "#tests/support/collaboration/transport.ts";
import { testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import { designWith, followSession, node, openSession } from "#tests/support/editor/session.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { type PendingEdits, startGuest } from "./guest.ts";
import { type GuestRecord, startHost } from "./host.ts";
import { presenceIntervalMs, startPresence } from "./presence.ts";

afterEach(() => void vi.useRealTimers());

test("three concurrent editors converge despite disconnects, lose no edits, and undo only their own", async () => {
  const totals = { undos: 0, refusals: 0 };
  await fc.assert(
    fc.property(fc.nat(), async (seed) => {
      const random = seededRandom(seed);
      const room = testRoom();
      const ids = ["0", "1", "2"];
      const editors = createEditingHarness([
        room.createTransport("0", true),
        room.createTransport("1"),
        room.createTransport("2"),
      ]);
      for (const id of ids) room.connect(id);
      room.deliverAll();
      for (let step = 0; step < 300; step += 1) {
        const [editorIndex, roll] = [random.below(3), random.below(40)];
        if (roll < 12) editors.draw(editorIndex, random);
        else (roll < 13 ? room.disconnect : roll < 16 ? room.connect : room.deliver)(`${editorIndex}`);
      }
      for (const id of ids) room.connect(id);
      room.deliverAll();
      const [hostDesign, ...others] = editors.boards();
      expect(others).toEqual([hostDesign, hostDesign]);
      expect(editors.standing()).toEqual(convergedState);
      expect(editors.faults()).toEqual({ lost: [], foreign: [], unsound: [] });
      totals.undos += editors.counts.undos;
      totals.refusals += editors.counts.refusals;
      await editors.close();
    }),
    { numRuns: bySize({ small: 4, full: 10 }) },
  );
  expect(totals.undos).toBeGreaterThan(50);
  expect(totals.refusals).toBeGreaterThan(0);
});

function startHostAndGuest() {
  vi.useFakeTimers();
  const room = testRoom();
  const persisted: { guestRecords: readonly GuestRecord[]; unsettled: PendingEdits } = {
    guestRecords: [],
    unsettled: { settled: 0, proposals: [] },
  };
  function joinAsHost(id: string, session = openSession(designWith("a", "b")).session) {
    const transport = room.createTransport(id, true);
    const persist = (guestRecords: readonly GuestRecord[]) => Object.assign(persisted, { guestRecords });
    const peer = startHost({
      session,
      transport,
      kinds,
      name: "Ada",
      epoch: id,
      defaultAccess: "draw",
      guestRecords: persisted.guestRecords,
      persist,
    });
    room.connect(id);
    return { ...peer, session, transport };
  }
  function joinAsGuest(id: string) {
    const [transport, { session }] = [room.createTransport(id), followSession(emptyDesign(), "Joining")];
    const persist = (unsettled: PendingEdits) => Object.assign(persisted, { unsettled });
    const guestOptions = { name: "Ben", token: "ben", unsettled: persisted.unsettled, persist };
    const peer = startGuest({
      session,
      transport,
      kinds,
      ...guestOptions,
      canHost: ({ isOwner }) => isOwner,
      describeAccess: ({ access }) => access,
    });
    room.connect(id);
    return { ...peer, session, transport };
  }
  const [ada, ben] = [joinAsHost("ada"), joinAsGuest("ben")];
  room.deliverAll();
  return { room, ada, ben, joinAsHost, joinAsGuest };
}

type Peer = { readonly session: Session };
const designOf = ({ session }: Peer) => session.store.getState().design;
const noticeOf = ({ session }: Peer) => session.store.getState().notice?.text;
const rename = ({ session }: Peer, id: string, name: string) => session.runOrNotify("Rename", renameNode, { id, name });
const move = ({ session }: Peer, x: number) =>
  session.run("Move", moveNodes, { positions: new Map([["a", { x, y: 0 }]]) });
const add = (peer: Peer) => peer.session.run("Add", addNode, { node: node(nextId(designOf(peer), "service")), kinds });
const connect = ({ session }: Peer, target: string) =>
  session.run("Join", addEdge, { edge: { id: "e", source: "a", target } });

test.each([1, 2, 3, 4, 5])(
  "concurrent edits of a route lose only the calls over deleted connections, with seed %i",
  (seed) => {
    const random = seededRandom(seed);
    const { room, ada, ben } = startHostAndGuest();
    const ids = Array.from({ length: 40 }, (_, index) => `e${index}`);
    for (const id of ids) ada.session.run("Join", addEdge, { edge: { id, source: "a", target: "b" } });
    ada.session.run("Add", addJourney, { journey: { id: "j", source: "a", route: [{ caller: "a", calls: [] }] } });
    room.deliverAll();
    const callsOf = (peer: Peer) => listedCalls(designOf(peer).journeys.get("j") ?? {}, "a") ?? [];
    const pickPeer = (): Peer => (random.below(2) === 0 ? ada : ben);
    const deliverSome = () => random.below(3) === 0 && room.deliver(random.below(2) === 0 ? "ada" : "ben");
    const expectOneValidDesign = (): void => {
      room.deliverAll();
      expect(printDesignFile(designOf(ben))).toBe(printDesignFile(designOf(ada)));
      expect(readDesignFile(printDesignFile(designOf(ada)), kinds).ok).toBe(true);
    };
    for (const [index, edge] of ids.entries()) {
      if (random.below(4) === 0)
        pickPeer().session.run("Remove", removeItems, { ids: [`e${index - random.below(3)}`] });
      const peer = pickPeer();
      const before = random.below(5) === 0 ? callsOf(peer).toReversed() : callsOf(peer);
      const calls = before.toSpliced(random.below(before.length + 1), 0, { edge });
      peer.session.run("Call", setRouteCalls, { journeyId: "j", callerId: "a", calls });
      deliverSome();
    }
    expectOneValidDesign();
    expect(callsOf(ada).length).toBeGreaterThan(20);
    expect(
      callsOf(ada)
        .map(({ edge }) => edge)
        .sort(),
    ).toEqual([...designOf(ada).edges.keys()].sort());
    for (let step = 0; step < 40; step += 1) {
      pickPeer().session[random.below(3) === 0 ? "redo" : "undo"]();
      deliverSome();
    }
    expectOneValidDesign();
  },
);

describe("a host and a guest editing one design", () => {
  test("applies a guest's edit optimistically, and gives concurrently added nodes distinct IDs", () => {
    const { room, ada, ben } = startHostAndGuest();
    add(ada);
    add(ben);
    expect([...designOf(ben).nodes.keys()]).toEqual(["a", "b", "service.g1"]);
    room.deliverAll();
    for (const peer of [ada, ben])
      expect([...designOf(peer).nodes.keys()]).toEqual(["a", "b", "service", "service.g1"]);
    expect(nextId(designOf(ada), "a-to-service.g1")).toBe("a-to-service");
  });

  test("doesn't reuse the ID of a removed node, which a peer might still reference", () => {
    const { room, ada, ben } = startHostAndGuest();
    add(ada);
    room.deliverAll();
    for (const { session } of [ada, ben]) session.run("Remove", removeItems, { ids: ["service"] });
    add(ada);
    room.deliverAll();
    expect([...designOf(ben).nodes.keys()]).toEqual(["a", "b", "service-2"]);
  });

  test("keeps another user's rename when a move is undone", () => {
    const { room, ada, ben } = startHostAndGuest();
    move(ada, 50);
    rename(ben, "a", "Orders");
    room.deliverAll();
    ada.session.undo();
    room.deliverAll();
    expect(designOf(ben).nodes.get("a")).toEqual({ ...node("a"), name: "Orders" });
  });

  test("skips and reports a field on undo if another user changed it, even if that change hasn't arrived", () => {
    const { room, ada, ben } = startHostAndGuest();
    rename(ben, "a", "Ben's");
    room.deliverAll();
    rename(ada, "a", "Ada's");
    ben.session.undo();
    room.deliverAll();
    for (const peer of [ada, ben]) expect(designOf(peer).nodes.get("a")?.name).toBe("Ada's");
    expect(noticeOf(ben)).toBe("Skipped items that another user has changed: Ada's.");
  });

  test("doesn't undo adding a node that another user has connected to", () => {
    const { room, ada, ben } = startHostAndGuest();
    add(ada);
    room.deliverAll();
    connect(ben, "service");
    room.deliverAll();
    ada.session.undo();
    expect(designOf(ada).nodes.has("service")).toBe(true);
    expect(noticeOf(ada)).toMatch(/^Couldn't undo or redo the change/);
  });

  test("rejects an edge to a deleted node, and notifies the guest after a reconnect", () => {
    const { room, ada, ben } = startHostAndGuest();
    ada.session.run("Remove", removeItems, { ids: ["b"] });
    connect(ben, "b");
    room.deliver("ada");
    room.disconnect("ben");
    expect(designOf(ben).edges.size).toBe(1);
    room.connect("ben");
    room.deliverAll();
    expect([designOf(ada).edges.size, designOf(ben).edges.size]).toEqual([0, 0]);
    expect(noticeOf(ben)).toBe("Your change was reverted: it refers to an item that was deleted.");
  });

  test("applies revoked access to in-flight edits, and granted access immediately", () => {
    const { room, ada, ben } = startHostAndGuest();
    rename(ben, "a", "Late");
    ada.setAccess(1, "point");
    room.deliverAll();
    expect(noticeOf(ben)).toBe("Your change was reverted because you don't have edit access.");
    expect(designOf(ben).nodes).toEqual(designWith("a", "b").nodes);
    expect(rename(ben, "a", "Again")).toBe(false);
    ada.setAccess(1, "draw");
    room.deliverAll();
    rename(ben, "a", "Now");
    room.deliverAll();
    expect(designOf(ada).nodes.get("a")?.name).toBe("Now");
  });

  test.each([
    [maxRetainedChanges, false],
    [maxRetainedChanges + 1, true],
  ])("resyncs a guest who missed %i changes (full design: %s)", (count, getsFullDesign) => {
    const { room, ada, ben } = startHostAndGuest();
    room.disconnect("ben");
    for (let x = 1; x <= count; x += 1) move(ada, x);
    rename(ben, "a", "Meanwhile");
    room.sent.length = 0;
    room.connect("ben");
    room.deliverAll();
    expect(room.sent.some((text) => text.includes('"format":"plimsoll"'))).toBe(getsFullDesign);
    for (const peer of [ada, ben])
      expect(designOf(peer).nodes.get("a")).toMatchObject({ name: "Meanwhile", position: { x: count } });
  });

  test("delivers pending edits exactly once after both pages reload", () => {
    const { room, ada, ben, joinAsHost, joinAsGuest } = startHostAndGuest();
    rename(ben, "a", "Ben's");
    room.deliver("ada");
    room.disconnect("ben");
    room.disconnect("ada");
    rename(ada, "a", "Ada's");
    rename(ben, "b", "Waited");
    const again = [joinAsHost("ada 2", openSession(designOf(ada)).session), joinAsGuest("ben 2")];
    room.deliverAll();
    for (const peer of again)
      expect([...designOf(peer).nodes.values()].map(({ name }) => name)).toEqual(["Ada's", "Waited"]);
  });

  test("ignores malformed changes, invalid designs, and changes that aren't from the host", () => {
    const { room, ada, ben } = startHostAndGuest();
    const raw = ben.transport.channel<unknown>("draw", () => null);
    const propose = (after: unknown) =>
      raw.send({
        type: "propose",
        proposal: { number: 1, isUndo: false, change: { nodes: { records: [{ id: "c", after }] } } },
      });
    propose({ id: "c", kind: 5 });
    propose({ ...node("c"), settings: { instances: -1 } });
    const entry = { revision: 1, by: 0, number: 0, change: { name: { before: "Design", after: "Taken" } } };
    const other = room.createTransport("cy").channel<unknown>("draw", () => null);
    room.connect("cy");
    other.send({ type: "changed", epoch: "ada", entry });
    room.deliverAll();
    expect(noticeOf(ben)).toMatch(/conflicts with the current design/);
    for (const peer of [ada, ben]) expect(designOf(peer)).toMatchObject(designWith("a", "b"));
  });

  test("sends at most 15 pointer updates per second, always including the last, and none from view-only guests", () => {
    const { room, ada, ben } = startHostAndGuest();
    const [adaPresence, benPresence] = [
      startPresence(ada.session, ada.transport, ada.roster),
      startPresence(ben.session, ben.transport, ben.store),
    ];
    ben.session.select(["b"], []);
    room.sent.length = 0;
    for (let x = 1; x <= 1000; x += 1) {
      benPresence.report({ pointer: { x, y: 0 } });
      vi.advanceTimersByTime(1);
    }
    vi.advanceTimersByTime(presenceIntervalMs);
    room.deliverAll();
    expect(room.sent.length).toBeLessThanOrEqual(15);
    expect(adaPresence.store.getState().others).toMatchObject([{ name: "Ben", pointer: { x: 1000 }, selected: ["b"] }]);
    ada.setAccess(1, "look");
    expect(adaPresence.store.getState().others).toMatchObject([{ pointer: null, selected: [] }]);
    room.disconnect("ben");
    expect([adaPresence.store.getState().others, benPresence.store.getState().others]).toEqual([[], []]);
  });
});

test("the zone count and the discount merge with concurrent edits, and reach a guest who joins later", () => {
  const { room, ada, ben, joinAsGuest } = startHostAndGuest();
  ada.session.run("Set zones", setRequirements, { requirements: { zones: 3 } });
  ada.session.run("Set prices", setPrices, { prices: { list: "aws" } });
  ben.session.run("Set peak", setRequirements, { requirements: { peakFactor: 4 } });
  ben.session.run("Set discount", setPrices, { prices: { discount: 0.3 } });
  room.deliverAll();
  const late = joinAsGuest("late");
  room.deliverAll();
  const merged = { requirements: { zones: 3, peakFactor: 4 }, prices: { list: "aws", discount: 0.3 } };
  for (const peer of [ada, ben, late]) expect(designOf(peer)).toMatchObject(merged);
});
