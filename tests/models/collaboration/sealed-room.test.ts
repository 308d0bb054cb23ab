import fc from "fast-check";
import { describe, expect, it, onTestFinished } from "vitest";
import { createCipher, randomToken } from "#src/features/collaboration/transport/cipher.ts";
import { createPacker, createUnpacker, encodeMessage } from "#src/features/collaboration/transport/message-framing.ts";
import { createTicket, formatTicket, parseTicket } from "#src/features/collaboration/transport/room-ticket.ts";
import { startRelay } from "../../support/relays.ts";
import { relayHere } from "./by-hand.ts";
import { byLink, memberAt } from "./members.ts";
import { soon } from "./relay-rules.ts";

async function roomOfThree(through: typeof fetch = fetch) {
  const address = `http://127.0.0.1:${await relayHere()}/`;
  const ticket = await createTicket();
  const owner = memberAt(address, ticket, through);
  await soon(() => expect(owner.id()).not.toBe(""));
  const [colleague, guest] = [memberAt(address, byLink(ticket, true)), memberAt(address, byLink(ticket))];
  await soon(() => expect([owner, colleague, guest].map(({ met }) => met.length)).toEqual([2, 2, 2]));
  return { address, ticket, owner, colleague, guest };
}

describe("an encrypted room", () => {
  it("sends no plaintext or keys, and only the inner key decrypts inner messages", async () => {
    let wire = "";
    const { ticket, owner, colleague, guest } = await roomOfThree((url, init) => {
      wire += `${url} ${JSON.stringify(init?.headers)} ${Buffer.from((init?.body as Uint8Array) ?? []).toString()}`;
      return fetch(url, init);
    });
    owner.words.send("Noor hesitates", { isInner: true });
    owner.words.send("Only for the guest", { to: guest.id() });
    guest.words.send("Without the key", { isInner: true });
    owner.words.send("Short links");
    await soon(() => expect(guest.heard).toEqual(["Only for the guest", "Short links"]));
    await soon(() => expect(colleague.heard).toEqual(["Noor hesitates", "Short links"]));
    expect(wire).toContain(ticket.room);
    for (const secret of ["Noor", "guest", "Short", "words", ticket.key, ticket.innerKey])
      expect(wire).not.toContain(secret);
  });

  it("throttles to the relay's limits, so a burst of 3 MB and 1,000 messages arrives in order", async () => {
    const { owner, guest } = await roomOfThree();
    const sent = ["é".repeat(1_500_000), ...Array.from({ length: 1000 }, (_, at) => String(at))];
    for (const text of sent) owner.words.send(text, { to: guest.id() });
    await soon(() => expect(guest.heard).toHaveLength(sent.length));
    expect(guest.heard.every((text, at) => text === sent[at])).toBe(true);
    expect(owner.met).toHaveLength(2);
  });

  it("drops messages that fail channel validation or use a different key", async () => {
    const { address, ticket, owner, guest } = await roomOfThree();
    const stranger = memberAt(address, { room: ticket.room, key: randomToken(256) });
    await soon(() => expect(stranger.met).toHaveLength(3));
    stranger.words.send("Another key");
    owner.room.channel<unknown>("words", (data) => data).send({ not: "a text" });
    owner.room.channel<unknown>("other", (data) => data).send("Another channel");
    owner.words.send("Fine");
    await soon(() => expect(guest.heard).toEqual(["Fine"]));
    expect(stranger.heard).toEqual([]);
  });

  it("reconnects both sides after a message is lost", async () => {
    let isCut = false;
    const { owner, guest } = await roomOfThree((url, init) => (isCut ? Promise.reject(new Error()) : fetch(url, init)));
    const id = owner.id();
    isCut = true;
    owner.words.send("Lost");
    await soon(() => expect(owner.room.state()).toMatchObject({ is: "away", why: { reason: "unreachable" } }));
    isCut = false;
    await soon(() => expect([owner.met.length, guest.met.length]).toEqual([4, 3]));
    owner.words.send("Back");
    await soon(() => expect(guest.heard).toEqual(["Back"]));
    expect(owner.id()).toBe(id);
  });

  it("can be closed only by its owner, after the owner's pending messages are sent", async () => {
    const { address, ticket, owner, colleague, guest } = await roomOfThree();
    expect(await colleague.room.closeForAll()).toMatchObject({ reason: "not-owner" });
    owner.words.send("Goodbye");
    expect(await owner.room.closeForAll()).toBeNull();
    const late = memberAt(address, byLink(ticket));
    await soon(() => expect([owner, guest, late].map(({ room }) => room.state().is)).toEqual(Array(3).fill("closed")));
    expect(guest.heard).toEqual(["Goodbye"]);
  });

  it("survives a relay restart and leaves no data in the relay's log", async () => {
    const first = await startRelay();
    onTestFinished(first.kill);
    const ticket = await createTicket();
    const guest = memberAt(first.baseUrl, byLink(ticket));
    await soon(() => expect(guest.room.state()).toMatchObject({ why: { reason: "unknown" } }));
    const owner = memberAt(first.baseUrl, ticket);
    await soon(() => expect(guest.met).toHaveLength(1));
    await first.kill();
    const second = await startRelay({ port: first.port });
    onTestFinished(second.kill);
    await soon(() => expect([owner.met.length, guest.met.length]).toEqual([2, 2]));
    guest.words.send("Noor");
    await soon(() => expect(owner.heard).toEqual(["Noor"]));
    expect(second.log()).toBe(
      `Plimsoll is open at http://localhost:${first.port}/\nRooms are open for collaboration on localhost.\n`,
    );
  });
});

describe("an incoming message", () => {
  const seals = { outer: createCipher(randomToken(256)), inner: null };
  const sealed = (pieces: readonly Uint8Array<ArrayBuffer>[]) =>
    Promise.all(pieces.map((piece) => seals.outer.encrypt(piece, "room Ada")));

  it("decrypts only once, only if unmodified, and only for the right sender", async () => {
    await fc.assert(
      fc.asyncProperty(fc.jsonValue(), fc.nat(), async (value, bit) => {
        const [piece = new Uint8Array()] = await sealed(createPacker()([encodeMessage("a", value)]));
        const changed = piece.map((byte, at) => (at === (bit >> 3) % piece.length ? byte ^ (1 << (bit & 7)) : byte));
        const { take } = createUnpacker(seals, "room Ada");
        expect(await createUnpacker(seals, "room Bob").take(piece)).toEqual([]);
        expect(await take(changed)).toEqual([]);
        expect(await take(piece)).toEqual([{ channel: "a", data: JSON.parse(JSON.stringify(value)), isInner: false }]);
        expect(await take(piece)).toEqual([]);
      }),
      { numRuns: 30 },
    );
  });

  it("is ignored if it's random bytes, whether or not they're encrypted", async () => {
    await fc.assert(
      fc.asyncProperty(fc.uint8Array(), async (bytes) => {
        for (const piece of [bytes, ...(await sealed([new Uint8Array(bytes)]))])
          expect(await createUnpacker(seals, "room Ada").take(piece)).toEqual([]);
      }),
      { numRuns: 30 },
    );
  });

  it.for([0, 1, 2])("is dropped entirely if chunk %i of three is missing", async (missing) => {
    const pack = createPacker();
    const pieces = await sealed([
      ...pack([encodeMessage("a", "x".repeat(1_200_000))]),
      ...pack([encodeMessage("a", "next")]),
    ]);
    const { take } = createUnpacker(seals, "room Ada");
    const taken = [];
    for (const piece of pieces.toSpliced(missing, 1)) taken.push(...(await take(piece)));
    expect(taken.map(({ data }) => data)).toEqual(["next"]);
  });
});

it("a share link omits the owner's secret and is invalid if truncated", async () => {
  const ticket = await createTicket();
  const { room, key, innerKey } = ticket;
  expect([byLink(ticket), byLink(ticket, true)]).toEqual([
    { room, key },
    { room, key, innerKey },
  ]);
  expect(parseTicket(`${formatTicket(ticket)}).`)).toEqual({ room, key });
  for (const withInnerKey of [false, true])
    expect(parseTicket(formatTicket(ticket, withInnerKey).slice(0, -1))).toBeNull();
});
