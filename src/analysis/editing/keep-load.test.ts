import { expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { journeyRatePerSecond } from "#src/analysis/compile/journey-rates.ts";
import type { Journey } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { keepLoad } from "./keep-load.ts";

test("scales a journey's arrival trace, and leaves a design that opens", () => {
  const arrivals = { pattern: "trace", timesMs: [0, 500], periodMs: 1000 } as const;
  const replay: Journey = { id: "replay", source: "web", arrivals };
  const design = { ...sketchFrom("web -> api"), journeys: new Map([[replay.id, replay]]) };
  const scaled = applyCommand(design, keepLoad, { load: 4 });
  expect([...scaled.journeys.values()].map((journey) => journeyRatePerSecond(scaled, journey))).toEqual([8]);
  expect(readDesignFile(printDesignFile(scaled), kinds).ok).toBe(true);
});
