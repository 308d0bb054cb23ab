import { expect, test } from "vitest";
import type { Settings } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import { edgeTextOf } from "./edge-text.ts";

test.each<[boolean, Settings, string]>([
  [false, {}, "on cache miss"],
  [true, {}, "on write or miss"],
  [true, { operation: "read" }, "on cache miss"],
])("with hasWrites %s and the settings %j, a connection behind a cache reads %j", (hasWrites, settings, label) => {
  const edge = { id: "api-db", source: "api", target: "db", settings };
  const report = { mode: "synchronous", condition: "miss of cache" } as EdgeReport;
  const options = { hasMetrics: true, hasChips: true, hitRatio: null, isCut: false, hasWrites };
  expect(edgeTextOf(emptyDesign(), edge, report, options).label).toBe(label);
});
