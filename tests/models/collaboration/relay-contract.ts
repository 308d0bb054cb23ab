import { expect, it, vi } from "vitest";
import { limits } from "#src/server/rooms/limits.mjs";
import { bySize } from "#tests/support/sample-size.ts";
import { createRawRoom, type RelayTestOptions, requestOutcome } from "./raw-relay-client.ts";

export const eventually = <Value>(check: () => Value | Promise<Value>) =>
  vi.waitFor(check, { timeout: 60_000, interval: 10 });

/**
 * Defines tests that apply both to one relay and to two that share Redis. `start` returns two ports, which may be
 * equal.
 */
export function defineRelayTests(start: (options?: RelayTestOptions) => Promise<readonly [number, number]>): void {
  async function roomOfTwo(options?: RelayTestOptions) {
    const [portA, portB] = await start(options);
    const room = createRawRoom();
    expect(await room.open(portA)).toBe("204");
    const [owner, guest] = [await room.join(portA, { isOwner: true }), await room.join(portB)];
    const expectRoomWorks = async () => {
      expect(await owner.post("still here")).toBe("204");
      await eventually(() => expect(guest.heard()).toContain("still here"));
    };
    return { here: portA, there: portB, room, owner, guest, goesOn: expectRoomWorks };
  }

  it("delivers broadcast and direct messages in order, and doesn't replay them to later members", async () => {
    const { here: portA, there: portB, room, owner, guest } = await roomOfTwo();
    const third = await room.join(portA);
    await owner.post("one");
    await owner.post("two", { "Plimsoll-To": guest.id }, portB);
    await owner.post("three");
    const late = await room.join(portB);
    await guest.post("four");
    await eventually(() => expect(late.heard()).toEqual(["four"]));
    await eventually(() => expect(third.heard()).toEqual(["one", "three", "four"]));
    await eventually(() => expect(guest.heard()).toEqual(["one", "two", "three"]));
    await eventually(() => expect(owner.senders()).toEqual([guest.id]));
    expect(late.members()).toContainEqual({ id: owner.id, isOwner: true });
    expect(late.members()).toContainEqual({ id: guest.id, isOwner: false });
  });

  it("rejects a seventh member until another member leaves", async () => {
    const { here: portA, there: portB, room, owner, goesOn: expectRoomWorks } = await roomOfTwo();
    const more = await Promise.all([portA, portB, portA, portB, portA].map((port) => room.join(port)));
    expect(more.map(({ outcome }) => outcome).sort()).toEqual(["200", "200", "200", "200", "409 full"]);
    await expectRoomWorks();
    await eventually(() => expect(owner.members()).toHaveLength(6));
    more.find(({ outcome }) => outcome === "200")?.leave();
    await eventually(() => expect(owner.members()).toHaveLength(5));
    expect((await room.join(portB)).outcome).toBe("200");
  });

  it("reserves a slot for the owner", async () => {
    const [portA, portB] = await start();
    const room = createRawRoom();
    await room.open(portA);
    const guests = await Promise.all(Array.from({ length: 6 }, () => room.join(portB)));
    expect(guests.filter(({ outcome }) => outcome === "200")).toHaveLength(5);
    expect((await room.join(portA, { isOwner: true })).outcome).toBe("200");
  });

  it("reuses a reconnecting member's slot and closes their old connection", async () => {
    const { here: portA, room, owner, guest } = await roomOfTwo();
    const again = await room.join(portA, { secret: guest.secret });
    await eventually(() => expect(guest.isCut()).toBe(true));
    await owner.post("welcome back");
    await eventually(() => expect(again.heard()).toEqual(["welcome back"]));
    expect(again.members()).toHaveLength(2);
  });

  it("accepts a 1 MiB message and rejects one byte more", async () => {
    const { owner, guest, goesOn: expectRoomWorks } = await roomOfTwo();
    expect(await guest.post(Buffer.alloc(2 ** 20 + 1, "x"))).toBe("413 too-large");
    expect(await guest.post(Buffer.alloc(2 ** 20, "y"))).toBe("204");
    await eventually(() => expect(owner.heard().map(({ length }) => length)).toEqual([2 ** 20]));
    await expectRoomWorks();
  });

  // Extend the rate limit window so that a slow machine still sends everything within it.
  it.for([
    ["the 61st message", 60, 1, "429 too-many"],
    ["more than 2 MiB", 2, 2 ** 20, "429 too-much"],
  ] as const)("rejects %s in one second and disconnects the sender", async ([, count, bytes, rejection]) => {
    const { there: portB, room, goesOn: expectRoomWorks } = await roomOfTwo({ limits: { secondMs: 600_000 } });
    const flooder = await room.join(portB);
    for (let sent = 0; sent < count; sent++) expect(await flooder.post(Buffer.alloc(bytes, "x"))).toBe("204");
    expect(await flooder.post("x")).toBe(rejection);
    await eventually(() => expect(flooder.isCut()).toBe(true));
    expect(await flooder.post("x")).toBe("403 not-member");
    await expectRoomWorks();
  });

  it("resets the rate limit in each window", async () => {
    const { guest } = await roomOfTwo({ limits: { secondMs: 5, messagesPerSecond: 1 } });
    for (const word of ["one", "two", "three"]) {
      expect(await guest.post(word)).toBe("204");
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  });

  it("disconnects only the member that stops reading", async () => {
    const {
      there: portB,
      room,
      owner,
      goesOn: expectRoomWorks,
    } = await roomOfTwo({
      limits: { bytesPerSecond: 2 ** 30, messagesPerSecond: 999 },
    });
    const stalledReader = await room.join(portB, { reads: false });
    await eventually(() => expect(owner.members()).toHaveLength(3));
    const large = Buffer.alloc(limits.messageBytes);
    for (let sent = 0; sent < 64 && owner.members().length === 3; sent++)
      await owner.post(large, { "Plimsoll-To": stalledReader.id });
    await eventually(() => expect(owner.members()).toHaveLength(2));
    await expectRoomWorks();
  });

  it("rejects requests from other origins", async () => {
    const {
      here: portA,
      room,
      owner,
      goesOn: expectRoomWorks,
    } = await roomOfTwo({ origin: "https://plimsoll.example" });
    const crossOriginHeaders = [
      { Origin: "https://other.example" },
      { Origin: "http://plimsoll.example" },
      { Origin: "http://localhost:1" },
      { Origin: "null" },
      { Host: "other.example" },
      { "Sec-Fetch-Site": "cross-site" },
    ];
    for (const headers of crossOriginHeaders) {
      expect(await owner.post("x", headers), JSON.stringify(headers)).toBe("403 origin");
      expect(await requestOutcome(portA, "GET", "/rooms", headers)).toBe("403 origin");
    }
    expect(await room.open(portA, { Origin: "https://plimsoll.example", Host: "plimsoll.example" })).toBe("204");
    expect(await room.open(portA, { Origin: `http://127.0.0.1:${portA}` })).toBe("204");
    await expectRoomWorks();
  });

  it("rejects requests for an unknown room, and lets only the owner open or close a room", async () => {
    const { here: portA, there: portB, room, goesOn: expectRoomWorks } = await roomOfTwo();
    const other = createRawRoom();
    const outsider = await other.join(portB);
    expect([outsider.outcome, await outsider.post("x")]).toEqual(["404 unknown", "404 unknown"]);
    expect(await requestOutcome(portA, "PUT", other.path, room.owner)).toBe("403 not-owner");
    expect(await requestOutcome(portA, "DELETE", room.path, other.owner)).toBe("403 not-owner");
    expect(await requestOutcome(portA, "GET", "/rooms/short", {})).toBe("400 malformed");
    expect(await requestOutcome(portA, "GET", room.path, {})).toBe("400 malformed");
    await expectRoomWorks();
  });

  it("notifies members when a room closes, and rejects later requests", async () => {
    const { here: portA, there: portB, room, guest } = await roomOfTwo();
    expect(await room.close(portA)).toBe("204");
    await eventually(() => expect([guest.isToldClosed(), guest.isCut()]).toEqual([true, true]));
    const outcomes = [(await room.join(portB)).outcome, await guest.post("x"), await room.open(portB)];
    expect(outcomes).toEqual(["410 closed", "410 closed", "410 closed"]);
  });

  it("expires a room after its last member leaves, and only then frees its slot", async () => {
    const roomMs = bySize({ small: 2000, full: 4000 });
    const {
      here: portA,
      there: portB,
      room,
      owner,
      guest,
      goesOn: expectRoomWorks,
    } = await roomOfTwo({
      limits: { roomMs, beatMs: 20, rooms: 1 },
    });
    await new Promise((resolve) => setTimeout(resolve, roomMs + 200));
    await expectRoomWorks();
    const next = createRawRoom();
    expect(await next.open(portB)).toBe("503 busy");
    owner.leave();
    guest.leave();
    await eventually(async () => expect(await next.open(portB)).toBe("204"));
    await eventually(async () => expect(await guest.post("x")).toBe("404 unknown"));
    expect((await room.join(portA)).outcome).toBe("404 unknown");
  });
}
