import * as fc from "fast-check";
import { describe, expect, it, onTestFinished } from "vitest";
import { createCipher, randomToken } from "#src/features/collaboration/transport/cipher.ts";
import { createPacker, createUnpacker, encodeMessage } from "#src/features/collaboration/transport/message-framing.ts";
import { createTicket, formatTicket, parseTicket } from "#src/features/collaboration/transport/room-ticket.ts";
import { startRelay } from "../../support/relays.ts";
import { credentialsFromLink, joinAsMember } from "./members.ts";
import { startLocalRelay } from "./raw-relay-client.ts";
import { eventually } from "./relay-contract.ts";

async function roomOfThree(fetchImpl: typeof fetch = fetch) {
  const baseUrl = `http://127.0.0.1:${await startLocalRelay()}/`;
  const ticket = await createTicket();
  const owner = joinAsMember(baseUrl, ticket, fetchImpl);
  await eventually(() => expect(owner.id()).not.toBe(""));
  const [colleague, guest] = [
    joinAsMember(baseUrl, credentialsFromLink(ticket, true)),
    joinAsMember(baseUrl, credentialsFromLink(ticket)),
  ];
  await eventually(() => expect([owner, colleague, guest].map(({ met }) => met.length)).toEqual([2, 2, 2]));
  return { address: baseUrl, ticket, owner, colleague, guest };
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
    await eventually(() => expect(guest.heard).toEqual(["Only for the guest", "Short links"]));
    await eventually(() => expect(colleague.heard).toEqual(["Noor hesitates", "Short links"]));
    expect(wire).toContain(ticket.room);
    for (const secret of ["Noor", "guest", "Short", "words", ticket.key, ticket.innerKey])
      expect(wire).not.toContain(secret);
  });

  it("throttles to the relay's limits, so a burst of 3 MB and 1,000 messages arrives in order", async () => {
    const { owner, guest } = await roomOfThree();
    const sent = ["é".repeat(1_500_000), ...Array.from({ length: 1000 }, (_, index) => String(index))];
    for (const text of sent) owner.words.send(text, { to: guest.id() });
    await eventually(() => expect(guest.heard).toHaveLength(sent.length));
    expect(guest.heard.every((text, index) => text === sent[index])).toBe(true);
    expect(owner.met).toHaveLength(2);
  });

  it("drops messages that fail channel validation or use a different key", async () => {
    const { address: baseUrl, ticket, owner, guest } = await roomOfThree();
    const stranger = joinAsMember(baseUrl, { room: ticket.room, key: randomToken(256) });
    await eventually(() => expect(stranger.met).toHaveLength(3));
    stranger.words.send("Another key");
    owner.room.channel<unknown>("words", (data) => data).send({ not: "a text" });
    owner.room.channel<unknown>("other", (data) => data).send("Another channel");
    owner.words.send("Fine");
    await eventually(() => expect(guest.heard).toEqual(["Fine"]));
    expect(stranger.heard).toEqual([]);
  });

  it("reconnects both sides after a message is lost", async () => {
    let isOffline = false;
    const { owner, guest } = await roomOfThree((url, init) =>
      isOffline ? Promise.reject(new Error()) : fetch(url, init),
    );
    const id = owner.id();
    isOffline = true;
    owner.words.send("Lost");
    await eventually(() => expect(owner.room.state()).toMatchObject({ is: "away", why: { reason: "unreachable" } }));
    isOffline = false;
    await eventually(() => expect([owner.met.length, guest.met.length]).toEqual([4, 3]));
    owner.words.send("Back");
    await eventually(() => expect(guest.heard).toEqual(["Back"]));
    expect(owner.id()).toBe(id);
  });

  it("can be closed only by its owner, after the owner's pending messages are sent", async () => {
    const { address: baseUrl, ticket, owner, colleague, guest } = await roomOfThree();
    expect(await colleague.room.closeForAll()).toMatchObject({ reason: "not-owner" });
    owner.words.send("Goodbye");
    expect(await owner.room.closeForAll()).toBeNull();
    const late = joinAsMember(baseUrl, credentialsFromLink(ticket));
    await eventually(() =>
      expect([owner, guest, late].map(({ room }) => room.state().is)).toEqual(Array(3).fill("closed")),
    );
    expect(guest.heard).toEqual(["Goodbye"]);
  });

  it("survives a relay restart and leaves no data in the relay's log", async () => {
    const first = await startRelay();
    onTestFinished(first.kill);
    const ticket = await createTicket();
    const guest = joinAsMember(first.baseUrl, credentialsFromLink(ticket));
    await eventually(() => expect(guest.room.state()).toMatchObject({ why: { reason: "unknown" } }));
    const owner = joinAsMember(first.baseUrl, ticket);
    await eventually(() => expect(guest.met).toHaveLength(1));
    await first.kill();
    const second = await startRelay({ port: first.port });
    onTestFinished(second.kill);
    await eventually(() => expect([owner.met.length, guest.met.length]).toEqual([2, 2]));
    guest.words.send("Noor");
    await eventually(() => expect(owner.heard).toEqual(["Noor"]));
    expect(second.log()).toBe(
      `Plimsoll is open at http://localhost:${first.port}/\nRooms are open for collaboration on localhost.\n`,
    );
  });
});

describe("an incoming message", () => {
  const ciphers = { outer: createCipher(randomToken(256)), inner: null };
  const encryptAll = (chunks: readonly Uint8Array<ArrayBuffer>[]) =>
    Promise.all(chunks.map((chunk) => ciphers.outer.encrypt(chunk, "room Ada")));

  it("decrypts only once, only if unmodified, and only for the right sender", async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), fc.nat(), async (value, bit) => {
        const [chunk = new Uint8Array()] = await encryptAll(createPacker()([encodeMessage("a", value)]));
        const changed = chunk.map((byte, index) =>
          index === (bit >> 3) % chunk.length ? byte ^ (1 << (bit & 7)) : byte,
        );
        const { take } = createUnpacker(ciphers, "room Ada");
        expect(await createUnpacker(ciphers, "room Bob").take(chunk)).toEqual([]);
        expect(await take(changed)).toEqual([]);
        expect(await take(chunk)).toEqual([{ channel: "a", data: JSON.parse(JSON.stringify(value)), isInner: false }]);
        expect(await take(chunk)).toEqual([]);
      }),
      { numRuns: 30 },
    );
  });

  it("is ignored if it's random bytes, whether or not they're encrypted", async () => {
    await fc.assert(
      fc.property(fc.uint8Array(), async (bytes) => {
        for (const chunk of [bytes, ...(await encryptAll([new Uint8Array(bytes)]))])
          expect(await createUnpacker(ciphers, "room Ada").take(chunk)).toEqual([]);
      }),
      { numRuns: 30 },
    );
  });

  it.for([0, 1, 2])("is dropped entirely if chunk %i of three is missing", async (missing) => {
    const pack = createPacker();
    const chunks = await encryptAll([
      ...pack([encodeMessage("a", "x".repeat(1_200_000))]),
      ...pack([encodeMessage("a", "next")]),
    ]);
    const { take } = createUnpacker(ciphers, "room Ada");
    const received = [];
    for (const chunk of chunks.toSpliced(missing, 1)) received.push(...(await take(chunk)));
    expect(received.map(({ data }) => data)).toEqual(["next"]);
  });
});

it("a share link omits the owner's secret and is invalid if truncated", async () => {
  const ticket = await createTicket();
  const { room, key, innerKey } = ticket;
  expect([credentialsFromLink(ticket), credentialsFromLink(ticket, true)]).toEqual([
    { room, key },
    { room, key, innerKey },
  ]);
  expect(parseTicket(`${formatTicket(ticket)}).`)).toEqual({ room, key });
  for (const withInnerKey of [false, true])
    expect(parseTicket(formatTicket(ticket, withInnerKey).slice(0, -1))).toBeNull();
});
