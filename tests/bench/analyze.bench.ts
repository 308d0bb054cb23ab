import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { bench, describe } from "vitest";
import { root } from "../../scripts/lib/processes.mjs";
import { bundleIn, firstReleaseCommit, measureInterleaved, withCheckout } from "./support/baseline.ts";
import { linkedSystemsFile } from "./support/linked-systems.ts";
import { usageOf } from "./support/process-usage.ts";
import { assertRatios, measuredOnce, once, type RatioRow } from "./support/ratios.ts";

const ROUNDS = 3;

function measure(checkout: string, folder: string): void {
  const file = join(folder, "large.plimsoll.json");
  writeFileSync(file, linkedSystemsFile(1000));
  const programs = [root, checkout].map((directory) => bundleIn(directory, "src/cli/main.ts"));
  const rowsOf = (command: readonly string[], maxTimeRatio: number): readonly RatioRow[] => {
    const best = measureInterleaved(
      ROUNDS,
      programs.map((program) => () => usageOf([program, ...command, file])),
    );
    return [
      [`${command.join(" ")}, CPU seconds`, best(0, "seconds"), best(1, "seconds"), maxTimeRatio],
      [`${command.join(" ")}, peak memory (MB)`, best(0, "megabytes"), best(1, "megabytes"), 1 / 2],
    ];
  };
  assertRatios("CLI with 1,000 components", firstReleaseCommit, [
    ...rowsOf(["analyze"], 1 / 4),
    ...rowsOf(["analyze", "--json"], 1 / 2),
  ]);
}

describe("analyze compared with the first release", () => {
  bench(
    "1,000 components",
    measuredOnce(() => withCheckout(firstReleaseCommit, measure)),
    once,
  );
});
