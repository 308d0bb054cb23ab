import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import warehouse from "./definition.ts";

const scan = { instances: 4, scannedBytes: 10_000_000_000 };

test("scans on all nodes in parallel if the scanned bytes are set", () => {
  expect(recordVisit(warehouse, {})).toBe("serve(calls in order)");
  expect(recordVisit(warehouse, scan)).toBe("serve(calls in order) in 4 subrequests");
});

test("scans 10 GB in 13 s (0.385 queries/s) on 4 nodes of 1 GB/s with 5 concurrent queries", () => {
  expect(warehouse.serving(scan)?.latencyMs).toBeCloseTo(13_000, 6);
  expect(warehouse.serving(scan)?.capacityPerSecond).toBeCloseTo(5 / 13, 12);
  expect(warehouse.serving({ ...scan, instances: 8 })?.latencyMs).toBeCloseTo(500 + 6250, 6);
});

test("a write takes four times the 0.5 s base query time and no scan time", () => {
  expect(recordVisit(warehouse, {}, { operation: "write" })).toBe(
    "serve(calls in order then replicate) at 4 times the work",
  );
  expect(recordVisit(warehouse, scan, { operation: "write" })).toBe(
    "serve(calls in order then replicate) at 0.1538 times the work",
  );
});
