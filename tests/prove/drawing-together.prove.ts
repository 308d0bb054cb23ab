import { test } from "vitest";
import { startRedis, startRelay } from "../support/relays.ts";
import { soak } from "./drawing-soak.ts";

/** `PLIMSOLL_SOAK_SECONDS=20 npm run prove -- drawing-together` tries it short. Both wait most of the time, and do so side by side. */
const seconds = Math.min(1800, Number(process.env["PLIMSOLL_SOAK_SECONDS"] ?? 300));

test.concurrent("two draw at once through a relay while their lines are cut", async () => {
  const relay = await startRelay();
  try {
    console.log(`One relay, ${await soak({ address: () => relay.address, seconds, seed: 1 })}`);
  } finally {
    await relay.kill();
  }
});

test.concurrent("the same through two relays and Redis, and the holder's relay is killed midway", async (context) => {
  const redis = await startRedis();
  if (redis === null) return context.skip("Drawing together over two relays did not run: there is no redis-server.");
  const [first, second] = await Promise.all([startRelay({ redis: redis.url }), startRelay({ redis: redis.url })]);
  let holders = first;
  async function midway(): Promise<void> {
    await first.kill();
    holders = second;
  }
  try {
    const address = (person: number) => (person === 0 ? holders : second).address;
    console.log(`Two relays, ${await soak({ address, seconds, seed: 2, midway })}`);
  } finally {
    await Promise.all([first.kill(), second.kill()]);
    await redis.stop();
  }
});
