import { expect, test } from "vitest";
import type { Settings } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { edgeTextOf } from "./edge-text.ts";

test.each<[boolean, Settings, string]>([
  [false, {}, "on cache miss"],
  [true, {}, "on write or miss"],
  [true, { operation: "read" }, "on cache miss"],
])("with hasWrites %s and the settings %j, a connection behind a cache reads %j", (hasWrites, settings, label) => {
  const edge = { id: "api-db", source: "api", target: "db", settings };
  const report = { mode: "synchronous", condition: "miss of cache" } as EdgeReport;
  const options = { hasMetrics: true, isQuiet: true, hitRatio: null, isCut: false, hasWrites };
  expect(edgeTextOf(emptyDesign(), edge, report, options).label).toBe(label);
});

const billing = (connection: string, call: string) =>
  sketchFrom(`users -> billing -> usage (timescaledb)${connection}
journey Bill run: writes 50/s {
  users -> billing
  billing -> usage${call}
}`);

test.each([
  ["", true],
  [": as read", false],
])("a connection is batched only if its route %j writes", (call, isBatched) => {
  const design = billing(": batch 1000", call);
  const options = { hasMetrics: true, isQuiet: true, hitRatio: null, isCut: false, hasWrites: true };
  const labels = [...design.edges.values()].map((edge) => edgeTextOf(design, edge, undefined, options).label);
  expect(labels.join().includes("batched")).toBe(isBatched);
  expect([...billing("", call).edges.values()].some(({ settings }) => settings?.["batch"])).toBe(isBatched);
});
