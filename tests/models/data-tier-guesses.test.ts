import { expect, test } from "vitest";
import { callRates } from "#tests/support/call-rates.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("feeds a replica's change stream with the replicated writes", () => {
  const design = sketchFrom("users reads 900/s writes 100/s -> api -> postgres -> read replica -> debezium -> kafka");
  expect(callRates(design)["debezium-to-kafka"]).toBe(100);
});

test("reads the database on a miss if a proxy leads only to a cache", () => {
  const design = sketchFrom("users reads 100/s -> api -> cache proxy -> memcached 80% hit; api -> mysql");
  expect(callRates(design)["api-to-mysql"]).toBe(20);
});
