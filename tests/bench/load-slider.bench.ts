import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { bench, describe } from "vitest";
import { root } from "../../scripts/lib/processes.mjs";
import { baselineCommit, bundleIn, measureInterleaved, withBaselineCheckout } from "./support/baseline.ts";
import { linkedSystemsFile } from "./support/linked-systems.ts";
import type { StepTimes } from "./support/load-slider-driver.ts";
import { assertRatios, measuredOnce, once, type RatioRow } from "./support/ratios.ts";

// Measures the analysis worker's time for a load slider step. `load-slider.browser.ts` adds the page's time.

/** Smaller designs run proportionally more slider steps. Otherwise, JIT compilation would take half of the time. */
const sizes = [
  { nodeCount: 100, steps: 20, maxUtilizationRatio: 1 / 3 },
  { nodeCount: 1000, steps: 2, maxUtilizationRatio: 1 / 4 },
];
const MAX_REPORT_RATIO = 1 / 2;
/** Max ratio of the time to compute utilization for 1,000 components to the time for 100. */
const MAX_GROWTH = 10;

function measure(checkout: string, folder: string): void {
  const file = join(folder, "large.plimsoll.json");
  const programs = [root, checkout].map((directory) =>
    bundleIn(directory, "tests/bench/support/load-slider-driver.ts"),
  );
  const rows: RatioRow[] = [];
  const growth: RatioRow[] = [];
  for (const traffic of ["calm", "overloaded"] as const) {
    const [smallMs = 0, largeMs = 0] = sizes.map(({ nodeCount, steps, maxUtilizationRatio }) => {
      writeFileSync(file, linkedSystemsFile(nodeCount, traffic));
      const timesOf = (program: string) => (): StepTimes =>
        JSON.parse(execFileSync(process.execPath, [program, file, String(steps)], { encoding: "utf8" }));
      const best = measureInterleaved(2, programs.map(timesOf));
      rows.push(
        [
          `${nodeCount} components, ${traffic}, until utilization`,
          best(0, "loads"),
          best(1, "loads"),
          maxUtilizationRatio,
        ],
        [
          `${nodeCount} components, ${traffic}, until the report`,
          best(0, "report"),
          best(1, "report"),
          MAX_REPORT_RATIO,
        ],
      );
      return best(0, "loads");
    });
    growth.push([`1,000 components, ${traffic}`, largeMs, smallMs, MAX_GROWTH]);
  }
  assertRatios("Worker CPU ms per load slider step", baselineCommit, rows);
  assertRatios("CPU ms until utilization, by design size", "100 components", growth);
}

describe("a load slider step compared with the baseline commit", () => {
  bench(
    "100 and 1,000 components",
    measuredOnce(() => withBaselineCheckout(measure)),
    once,
  );
});
