import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bench, describe } from "vitest";
import { root } from "../../scripts/lib/processes.mjs";
import { bundleIn, measureInterleaved } from "./support/baseline.ts";
import { layeredFile } from "./support/layered-file.ts";
import { linkedSystemsFile } from "./support/linked-systems.ts";
import { usageOf } from "./support/process-usage.ts";
import { assertRatios, measuredOnce, once, type RatioRow } from "./support/ratios.ts";

const COMPONENTS = 2000;
const ROUNDS = 2;
const MAX_TIME_RATIO = 4;
const MAX_MEGABYTES = 800;

const designs = {
  "linked systems": linkedSystemsFile(COMPONENTS),
  "one graph": layeredFile(COMPONENTS),
  "one graph, overloaded": layeredFile(COMPONENTS, 20_000),
};

function measure(folder: string): void {
  const program = bundleIn(root, "src/cli/main.ts");
  const [file, out] = [join(folder, "large.plimsoll.json"), join(folder, "report.pdf")];
  const rows = Object.entries(designs).flatMap(([name, text]): readonly RatioRow[] => {
    writeFileSync(file, text);
    const best = measureInterleaved(ROUNDS, [
      () => usageOf([program, "report", file, "--out", out, "--force"]),
      () => usageOf([program, "analyze", file]),
    ]);
    return [
      [`${name}, CPU seconds`, best(0, "seconds"), best(1, "seconds"), MAX_TIME_RATIO],
      [`${name}, peak memory (MB)`, best(0, "megabytes"), MAX_MEGABYTES, 1],
    ];
  });
  assertRatios("PDF report on 2,000 components", "analyze or limit", rows);
}

describe("report compared with analyze", () => {
  bench(
    "2,000 components",
    measuredOnce(() => {
      const folder = mkdtempSync(join(tmpdir(), "plimsoll-report-"));
      try {
        measure(folder);
      } finally {
        rmSync(folder, { recursive: true });
      }
    }),
    once,
  );
});
