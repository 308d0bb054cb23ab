import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import firewall from "./definition.ts";

test("inspects a request and routes it by its journey", () => {
  expect(recordVisit(firewall, {})).toBe("serve(route by-journey)");
});

test("inspects a blocked request before rejecting it", () => {
  expect(recordVisit(firewall, { blockedRatio: 0.2 })).toBe("serve(reject at 0.2 then route by-journey)");
});

test("has 0.4 ms of service time and 0.6 ms of pure delay with 8 cores at 20,000 req/s", () => {
  expect(firewall.serving({})).toMatchObject({ concurrency: 8, capacityPerSecond: 20_000, latencyMs: 1 });
});
