import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { createServer } from "node:tls";
import { createClient } from "redis";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { hasRelay } from "#src/features/collaboration/transport/relay-room.ts";
import { createTicket } from "#src/features/collaboration/transport/room-ticket.ts";
import { credentialsFromLink, joinAsMember } from "../models/collaboration/members.ts";
import { createRawRoom, requestOutcome, startLocalRelay } from "../models/collaboration/raw-relay-client.ts";
import { defineRelayTests, eventually } from "../models/collaboration/relay-contract.ts";
import { findFreePort } from "../support/free-port.mjs";
import { startRedis, startRelay } from "../support/relays.ts";
import { bySize } from "../support/sample-size.ts";
import { createCertificate } from "../support/tls-proxy.ts";

/** If redis-server is missing, the test runner excludes this file and prints a warning. */
async function startTestRedis(port?: number, flags?: readonly string[]) {
  const redis = await startRedis(port, flags);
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
  // Base64 has no spaces, so random ciphertext can't spell the name, as it can a short word.
  for (const secret of ["Noor Haddad", ticket.key, ticket.innerKey, ticket.ownerSecret])
    expect(seen).not.toContain(secret);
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

describe("an unusable Redis", () => {
  const password = "sword/fish";
  const withPassword = (port: number) => `redis://:${encodeURIComponent(password)}@127.0.0.1:${port}`;
  const checkHealth = (port: number) => requestOutcome(port, "GET", "/rooms", {});

  async function connectAsAdmin(url: string) {
    const client = await createClient({ url, socket: { reconnectStrategy: false } })
      .on("error", () => {})
      .connect();
    onTestFinished(() => void (client.isOpen && client.destroy()));
    return (...args: string[]) => client.sendCommand(args);
  }

  /** Opens a room. Unless `beatMs` is set, the relay doesn't probe Redis, so only a request can detect an outage. */
  async function startRoom(beatMs = 3_600_000) {
    const redis = await startTestRedis(undefined, ["--requirepass", password]);
    const url = withPassword(redis.port);
    const lines: string[] = [];
    const limits = { beatMs, ...bySize({ small: { redisTimeoutMs: 750 }, full: {} }) };
    const port = await startLocalRelay({ redis: url, limits, log: (line) => lines.push(line) });
    const room = createRawRoom();
    expect([await checkHealth(port), await room.open(port)]).toEqual(["200", "204"]);
    const owner = await room.join(port, { isOwner: true });

    async function expectUnavailable(): Promise<void> {
      const joining = room.join(port).then(({ outcome }) => outcome);
      const outcomes = await Promise.all([joining, room.open(port), owner.post("lost"), checkHealth(port)]);
      expect(outcomes).toEqual(Array(4).fill("503 unavailable"));
      await eventually(() => expect(owner.isCut()).toBe(true));
      expect(await hasRelay({ baseUrl: `http://127.0.0.1:${port}/` })).toBe(true);
    }

    async function expectRecovery(cause: RegExp): Promise<void> {
      await eventually(async () => expect(await checkHealth(port)).toBe("200"));
      expect(await room.open(port)).toBe("204");
      const [sender, receiver] = [await room.join(port), await room.join(port)];
      await sender.post("back");
      await eventually(() => expect(receiver.heard()).toEqual(["back"]));
      expect(lines).toEqual([expect.stringMatching(cause), "Reconnected to Redis."]);
    }
    const command = await connectAsAdmin(url);

    /** The replica lacks the new primary's password, so it never syncs and never reports that it's loading. */
    async function demote(): Promise<void> {
      const primary = await startTestRedis(undefined, ["--requirepass", password]);
      await command("REPLICAOF", "127.0.0.1", String(primary.port));
    }
    return { redis, port, lines, command, demote, expectUnavailable, expectRecovery };
  }

  it("gets 503 responses while it's frozen, and rooms resume afterward", async () => {
    const { redis, expectUnavailable, expectRecovery } = await startRoom();
    process.kill(redis.pid, "SIGSTOP");
    await expectUnavailable();
    process.kill(redis.pid, "SIGCONT");
    await expectRecovery(/^Lost the connection.* isn't responding/);
  });

  it("gets new connections until it's the primary again, and the cause is logged once", async () => {
    const { command, demote, expectUnavailable, expectRecovery } = await startRoom();
    await demote();
    await command("CONFIG", "RESETSTAT");
    await expectUnavailable();
    const countConnections = async () => /total_connections_received:(\d+)/.exec(`${await command("INFO")}`)?.[1];
    await eventually(async () => expect(Number(await countConnections())).toBeGreaterThanOrEqual(4));
    await command("REPLICAOF", "NO", "ONE");
    await expectRecovery(/^Lost the connection.* read-only replica/);
  });

  it("fails the first health check after it runs out of memory", async () => {
    const { command, port, expectRecovery } = await startRoom();
    await command("CONFIG", "SET", "maxmemory", "1");
    expect(await checkHealth(port)).toBe("503 unavailable");
    await command("CONFIG", "SET", "maxmemory", "0");
    await expectRecovery(/Cause: OOM/);
  });

  it("is logged without any request, and again if it returns in cluster mode", async () => {
    const { redis, demote, port, lines } = await startRoom(50);
    await demote();
    await eventually(() => expect(lines.join()).toContain("read-only replica"));
    await redis.stop();
    await startTestRedis(redis.port, ["--requirepass", password, ...(await clusterFlags())]);
    await eventually(() => expect(lines.at(-1)).toMatch(/^Redis is still unavailable.* cluster mode/));
    expect(await checkHealth(port)).toBe("503 unavailable");
  });

  it("doesn't disconnect other rooms if it rejects the commands of one", async () => {
    const { command, port, lines } = await startRoom();
    const broken = createRawRoom();
    await command("SET", broken.path.replace("/rooms/", "plimsoll:room:"), "not a hash");
    expect([await broken.open(port), await broken.open(port)]).toEqual(Array(2).fill("503 unavailable"));
    expect(await checkHealth(port)).toBe("200");
    expect(lines).toEqual([expect.stringMatching(/^Redis rejected a command\. Cause: .*WRONGTYPE/)]);
  });

  const clusterFlags = async () => ["--cluster-enabled", "yes", "--cluster-port", String(await findFreePort())];

  it("stops the relay from starting in cluster mode, with or without assigned slots", async () => {
    const { url } = await startTestRedis(undefined, await clusterFlags());
    const message = /^Can't connect to Redis at .* cluster mode, which the relay doesn't support/;
    await expect(startLocalRelay({ redis: url })).rejects.toThrow(message);
    await (await connectAsAdmin(url))("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
    await expect(startLocalRelay({ redis: url })).rejects.toThrow(message);
    await expect(startLocalRelay({ redis: `${url}/1` })).rejects.toThrow(message);
  });

  it("doesn't put the password in an error by echoing it", async () => {
    const { port } = await startTestRedis(undefined, ["--requirepass", password, "--rename-command", "HELLO", ""]);
    await expect(startLocalRelay({ redis: withPassword(port) })).rejects.toThrow(/unknown command .HELLO.$/);
  });
});

it("sends the host name as the TLS server name, and verifies the certificate", async () => {
  const redis = await startTestRedis();
  const certificate = createCertificate("localhost");
  // Redis doesn't report the server name, so a proxy terminates TLS, as in managed services that route by name.
  const serverNames: unknown[] = [];
  const proxy = createServer(certificate, (socket) => {
    serverNames.push(socket.servername);
    pipeline(socket, connect(redis.port, "127.0.0.1"), socket, () => {});
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-ca-"));
  onTestFinished(() => {
    proxy.close();
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  const url = `rediss://localhost:${(proxy.address() as AddressInfo).port}`;
  await expect(startLocalRelay({ redis: url })).rejects.toThrow(/self.signed certificate/);

  writeFileSync(join(folder, "ca.pem"), certificate.cert);
  vi.stubEnv("NODE_EXTRA_CA_CERTS", join(folder, "ca.pem"));
  const relay = await startRelay({ redis: url });
  onTestFinished(relay.kill);
  expect(await createRawRoom().open(relay.port)).toBe("204");
  expect(serverNames).toEqual(["localhost", "localhost"]);
});
