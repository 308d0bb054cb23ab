import { expect, test } from "vitest";
import { SharedQueue } from "./shared-queue.ts";

// Halfin and Whitt (1981): with spare capacity of one standard deviation, P(wait) tends to 1 / (1 + Φ(1) / φ(1)).
const halfinWhitt = 1 / (1 + 0.8413447 / 0.2419707);

test.each([1e4, 1e10])("gives the many-server limit of the wait probability at %d servers", (servers) => {
  const queue = new SharedQueue(servers, servers - Math.sqrt(servers), [{ size: 8, localLoad: 1e-9, otherLoad: 1 }]);
  const [, waitProbability = 0] = queue.waitMetricsFor(-1);
  // The limit's error shrinks with the square root of the server count.
  expect(Math.abs(waitProbability - halfinWhitt)).toBeLessThan(1 / Math.sqrt(servers));
});
