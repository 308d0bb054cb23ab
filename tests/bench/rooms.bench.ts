import { setTimeout as sleep } from "node:timers/promises";
import { createClient } from "redis";
import { bench, describe } from "vitest";
import { startRedis, startRelay } from "../support/relays.ts";
import { measuredOnce, once, printRows } from "./support/ratios.ts";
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

async function measure(load: RoomLoad, redis?: string) {
  const relay = await startRelay({ nodeFlags, redis: redis ?? "" });
  try {
    const empty = await usageOf(relay);
    const rooms = await fillRooms(relay.port, load);
    await rooms.send(2);
    const [before, redisBefore] = [await usageOf(relay), await redisUs(redis)];
    const { sent, tookMs, waysMs } = await rooms.send(load.seconds);
    const [after, redisAfter] = [await usageOf(relay), await redisUs(redis)];
    rooms.leave();
    const usedUs = after.beforeUs - before.afterUs;
    const name = `${load.rooms} rooms, ${load.perSecond}/s each${redis === undefined ? "" : ", Redis"}`;
    if (waysMs.length !== sent) throw new Error(`${name}: ${waysMs.length} of ${sent} messages arrived`);
    const latencyQuantileMs = (fraction: number) => waysMs[Math.floor(fraction * sent)] ?? 0;
    return [
      name,
      String(sent - waysMs.length),
      (sent * 1000) / tookMs,
      latencyQuantileMs(0.5),
      latencyQuantileMs(0.99),
      usedUs / sent,
      usedUs / load.seconds / 1e4,
      (redisAfter - redisBefore) / load.seconds / 1e4,
      (after.held - empty.held) / load.rooms / 1000,
      after.rss / 1e6,
    ];
  } finally {
    await relay.kill();
  }
}

const header = [
  "",
  "lost",
  "sent/s",
  "p50 ms",
  "p99 ms",
  "µs/message",
  "% of a core",
  "Redis %",
  "kB/room",
  "total MB",
];
const typicalLoad: RoomLoad = { rooms: 200, perSecond: 4, seconds: 8 };

describe("two-member rooms on one relay", () => {
  bench(
    "no message is lost",
    measuredOnce(async () => {
      const rows = [header, await measure({ ...typicalLoad, rooms: 100 }), await measure(typicalLoad)];
      rows.push(await measure({ ...typicalLoad, rooms: 1000, perSecond: 0.5 }));
      const redis = await startRedis();
      if (redis !== null) rows.push(await measure(typicalLoad, redis.url).finally(redis.stop));
      // CPU percentages are relative to the planned duration. Latency depends on the other load on the machine.
      printRows("Two-member rooms on one relay", rows);
    }),
    once,
  );
});
