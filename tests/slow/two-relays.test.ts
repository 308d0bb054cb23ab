import { createClient } from "redis";
import { describe, expect, it, onTestFinished } from "vitest";
import { createTicket } from "#src/features/collaboration/transport/room-ticket.ts";
import { credentialsFromLink, joinAsMember } from "../models/collaboration/members.ts";
import { createRawRoom, startLocalRelay } from "../models/collaboration/raw-relay-client.ts";
import { defineRelayTests, eventually } from "../models/collaboration/relay-contract.ts";
import { startRedis, startRelay } from "../support/relays.ts";
import { bySize } from "../support/sample-size.ts";

/** If redis-server is missing, the test runner excludes this file and prints a warning. */
async function startTestRedis(port?: number) {
  const redis = await startRedis(port);
  if (redis === null) throw new Error("This test needs redis-server.");
  onTestFinished(redis.stop);
  return redis;
}

async function twoRelays() {
  const redis = await startTestRedis();
  const [first, second] = await Promise.all([startRelay({ redis: redis.url }), startRelay({ redis: redis.url })]);
  for (const { kill } of [first, second]) onTestFinished(kill);
  return { redis, first, second };
}

describe("two relays with one Redis", () => {
  defineRelayTests(async (setting) => {
    const { url: redis } = await startTestRedis();
    return [await startLocalRelay({ ...setting, redis }), await startLocalRelay({ ...setting, redis })];
  });
});

it("loses no messages and leaks no plaintext to Redis or logs if a relay is killed mid-session", async () => {
  const { redis, first, second } = await twoRelays();
  const [monitorClient, queryClient] = [createClient({ url: redis.url }), createClient({ url: redis.url })];
  let commands = "";
  for (const client of [monitorClient, queryClient]) {
    await client.connect();
    onTestFinished(() => client.destroy());
  }
  await monitorClient.monitor((line) => {
    commands += `${line}\n`;
  });

  const ticket = await createTicket();
  let [turn, attemptsLeft, isDead] = [0, 3, false];
  /** A round-robin load balancer that removes a dead relay only after three failed attempts. */
  const roundRobinUrl = () => (turn++ % 2 === 0 && (!isDead || attemptsLeft-- > 0) ? first : second).baseUrl;
  const members = [
    joinAsMember(() => (isDead ? second : first).baseUrl, ticket),
    joinAsMember(roundRobinUrl, credentialsFromLink(ticket)),
  ].map((member) => {
    // Like every room client, this resends possibly lost messages each time a member connects.
    const sent: string[] = [];
    member.room.onMemberConnected(() => {
      for (const text of sent) member.words.send(text);
    });
    return { ...member, sent };
  });
  await eventually(() => expect(members.map(({ met }) => met.length > 0)).toEqual([true, true]));
  for (let number = 0; number < 200; number++) {
    if (number === 100) {
      await first.kill();
      isDead = true;
    }
    for (const [at, { words, sent }] of members.entries()) {
      sent.push(`Noor Haddad draws ${at} ${number}`);
      words.send(sent.at(-1) ?? "");
    }
    await new Promise((resolve) => setTimeout(resolve, 15));
  }
  await eventually(() =>
    expect(members.map(({ heard }) => new Set(heard))).toEqual(members.map(({ sent }) => new Set(sent)).reverse()),
  );
  expect(members[0]?.met.length).toBeGreaterThan(1);

  const relayed = [...commands.matchAll(/"message \S+ \S* ([\w+/=]+)"/g)].map(([, ciphertext = ""]) => ciphertext);
  expect(relayed.length).toBeGreaterThan(4);
  const keys = await queryClient.keys("*");
  const records = await Promise.all(
    keys.map(
      async (key) =>
        `${key} ${JSON.stringify(key.endsWith(":rooms") ? await queryClient.zRange(key, 0, -1) : await queryClient.hGetAll(key))}`,
    ),
  );
  expect(records.join()).toContain(ticket.room);
  expect(relayed.filter((ciphertext) => records.join().includes(ciphertext.slice(0, 20)))).toEqual([]);
  const seen = [commands, ...relayed.map(atob), ...records, redis.log(), first.log(), second.log()].join("\n");
  for (const secret of ["Noor", ticket.key, ticket.innerKey, ticket.ownerSecret]) expect(seen).not.toContain(secret);
});

it("releases a member's slot if the member's relay dies", async () => {
  const redis = await startTestRedis();
  // The default membership lease is 30 s. The quick test shortens it and its renewal interval before the relay starts.
  const limitsUrl = new URL("../../src/server/rooms/limits.mjs", import.meta.url);
  const shortLease = `import { limits } from "${limitsUrl}"; Object.assign(limits, { placeMs: 3000, beatMs: 200 });`;
  const nodeFlags = bySize({ small: ["--import", `data:text/javascript,${encodeURIComponent(shortLease)}`], full: [] });
  const first = await startRelay({ redis: redis.url, nodeFlags });
  onTestFinished(first.kill);
  const survivingPort = await startLocalRelay({ redis: redis.url, limits: { beatMs: 50 } });
  const room = createRawRoom();
  await room.open(survivingPort);
  const owner = await room.join(survivingPort, { isOwner: true });
  await room.join(first.port);
  await eventually(() => expect(owner.members()).toHaveLength(2));
  await first.kill();
  await eventually(() => expect(owner.members()).toHaveLength(1));
  expect(owner.isCut()).toBe(false);
});

it("pauses rooms while Redis is down, and resumes them after it restarts empty", async () => {
  const { redis, first, second } = await twoRelays();
  const ticket = await createTicket();
  const [owner, guest] = [
    joinAsMember(first.baseUrl, ticket),
    joinAsMember(second.baseUrl, credentialsFromLink(ticket)),
  ];
  await eventually(() => expect([owner.met.length, guest.met.length]).toEqual([1, 1]));
  await redis.stop();
  await eventually(() => expect(guest.room.state()).toMatchObject({ why: { reason: "unavailable" } }));
  await startTestRedis(redis.port);
  await eventually(() => expect([owner.met.length, guest.met.length]).toEqual([2, 2]));
  guest.words.send("Back");
  await eventually(() => expect(owner.heard).toEqual(["Back"]));
  expect(first.log()).toMatch(/shared through Redis\.\nLost the connection to Redis\. .*\nReconnected to Redis\.\n$/);
});
