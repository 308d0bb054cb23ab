import { test } from "vitest";
import { hasRedis } from "../../scripts/lib/has-redis.mjs";
import { startRedis, startRelay } from "../support/relays.ts";
import { bySize } from "../support/sample-size.ts";
import { soak } from "./collaboration-soak.ts";

/** PLIMSOLL_SOAK_SECONDS overrides the duration. The tests are mostly idle, so they run concurrently. */
const seconds = Math.min(1800, Number(process.env["PLIMSOLL_SOAK_SECONDS"] ?? bySize({ small: 10, full: 300 })));

test.concurrent("two users edit through a relay and converge despite dropped connections", async () => {
  const relay = await startRelay();
  try {
    console.log(`One relay, ${await soak({ relayUrl: () => relay.baseUrl, seconds, seed: 1 })}`);
  } finally {
    await relay.kill();
  }
});

// If Redis is missing, the test runner prints a warning at the end.
if (hasRedis())
  test.concurrent("two users edit through two relays and converge if the host's relay is killed", async () => {
    const redis = await startRedis();
    if (redis === null) throw new Error("This test needs redis-server.");
    const [first, second] = await Promise.all([startRelay({ redis: redis.url }), startRelay({ redis: redis.url })]);
    let hostRelay = first;
    async function midway(): Promise<void> {
      await first.kill();
      hostRelay = second;
    }
    try {
      const address = (user: number) => (user === 0 ? hostRelay : second).baseUrl;
      console.log(`Two relays, ${await soak({ relayUrl: address, seconds, seed: 2, midway })}`);
    } finally {
      await Promise.all([first.kill(), second.kill()]);
      await redis.stop();
    }
  });
