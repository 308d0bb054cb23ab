import { setTimeout as sleep } from "node:timers/promises";
import { createClient } from "redis";
import { expect, test } from "vitest";
import { root } from "../../scripts/lib/processes.mjs";
import { startRedis, startRelay } from "../support/relays.ts";
import { baselineCommit, withBaselineCheckout } from "./support/baseline.ts";
import { type Costs, compareCosts } from "./support/ratios.ts";
import { fillRooms, type RoomLoad } from "./support/room-load.ts";

/**
 * Makes the relay print its CPU time and memory use on SIGUSR2, including the memory retained after garbage collection.
 */
const usageHook = `process.on("SIGUSR2", () => {
  const { user, system } = process.cpuUsage();
  const { rss } = process.memoryUsage();
  gc();
  const { heapUsed, external } = process.memoryUsage();
  const after = process.cpuUsage();
  console.log(JSON.stringify({ beforeUs: user + system, afterUs: after.user + after.system, rss, held: heapUsed + external }));
});`;
const nodeFlags = ["--expose-gc", "--import", `data:text/javascript,${encodeURIComponent(usageHook)}`];

type Usage = Readonly<Record<"beforeUs" | "afterUs" | "rss" | "held", number>>;

async function usageOf(relay: Awaited<ReturnType<typeof startRelay>>): Promise<Usage> {
  const { length } = relay.log();
  process.kill(relay.pid, "SIGUSR2");
  while (!relay.log().slice(length).endsWith("}\n")) await sleep(10);
  return JSON.parse(relay.log().slice(length));
}

async function redisUs(url: string | undefined): Promise<number> {
  if (url === undefined) return 0;
  const client = await createClient({ url }).connect();
  const times = (await client.info("cpu")).matchAll(/used_cpu_(?:sys|user):([\d.]+)/g);
  client.destroy();
  return [...times].reduce((sum, [, seconds]) => sum + Number(seconds) * 1e6, 0);
}

const load: RoomLoad = { rooms: 200, perSecond: 4, seconds: 4 };

async function measureRelay(checkout: string, redis: string | undefined): Promise<Costs> {
  const relay = await startRelay({ checkout, nodeFlags, redis: redis ?? "" });
  try {
    const empty = await usageOf(relay);
    const rooms = await fillRooms(relay.port, load);
    await rooms.send(2);
    const [before, redisBefore] = [await usageOf(relay), await redisUs(redis)];
    const { sent, delivered } = await rooms.send(load.seconds);
    const [after, redisAfter] = [await usageOf(relay), await redisUs(redis)];
    rooms.leave();
    expect(delivered).toBe(sent);
    return {
      "relay CPU time per message, µs": (after.beforeUs - before.afterUs) / sent,
      ...(redis !== undefined && { "Redis CPU time per message, µs": (redisAfter - redisBefore) / sent }),
      "heap per room, kB": (after.held - empty.held) / load.rooms / 1000,
      "total memory, MB": after.rss / 1e6,
    };
  } finally {
    await relay.kill();
  }
}

test("two-member rooms on one relay", () =>
  withBaselineCheckout(async (checkout) => {
    const compare = (title: string, redisUrl?: string) =>
      compareCosts({
        title,
        reference: baselineCommit,
        measure: () => measureRelay(root, redisUrl),
        measureReference: () => measureRelay(checkout, redisUrl),
      });
    await compare(`${load.rooms} rooms`);
    const redis = await startRedis();
    if (redis === null) return;
    try {
      await compare(`${load.rooms} rooms with Redis`, redis.url);
    } finally {
      await redis.stop();
    }
  }));
