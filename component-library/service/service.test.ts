import { expect, test } from "vitest";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import service from "./definition.ts";

test("serves reads and writes, then makes its calls", () => {
  expect(recordVisit(service, {})).toBe("serve(calls in order)");
  expect(recordVisit(service, {}, { operation: "write" })).toBe("serve(calls in order)");
});

test("has 8 ms of service time and no pure delay with 16 slots at 2,000 req/s", () => {
  const serving = service.serving({});
  expect(serving?.latencyMs).toBe(8);
  expect(serving === null ? 0 : serviceTimeMs(serving)).toBe(8);
});

test("splits a 50 ms latency into 20 ms of service time and 30 ms of pure delay with 4 slots at 200 req/s", () => {
  const serving = service.serving({ concurrency: 4, capacityPerSecond: 200, latencyMs: 50 });
  expect(serving === null ? 0 : serving.latencyMs - serviceTimeMs(serving)).toBe(30);
});

test("frees its thread during downstream calls unless blocking I/O is enabled", () => {
  expect(service.serving({})?.holdsWorkerWhileWaiting).toBe(false);
  expect(service.serving({ holdsWorkerWhileWaiting: true })?.holdsWorkerWhileWaiting).toBe(true);
});
