import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { sketchFrom } from "../support/sketches.ts";
import { solve } from "../support/solved-state.ts";

function fixedSettingsOf(cache: string): unknown {
  const { analysis } = solve(sketchFrom(`users 110k/s 9% writes -> api -> ${cache}`));
  const risk = fullReportAt(analysis, catalog, 1).risks.find(({ rule }) => rule === "structure.saturated");
  return risk?.fix?.edit.nodeSettings?.["cache"];
}

test("each added read replica of a cache gets as much memory as the primary", () => {
  expect(fixedSettingsOf("cache")).toEqual({ instances: 3, copies: 3, memoryBytes: 12e9 });
});

test("the total memory of a cache stays unset if it follows from each instance's RAM", () => {
  expect(fixedSettingsOf("cache (16 GB RAM)")).toEqual({ instances: 3, copies: 3 });
});
