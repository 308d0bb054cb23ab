import { analyze, calibrate, readDesign } from "#src/api/api.ts";
import { formatMaxRateOf } from "#src/core/util/format-limit.ts";
import { required } from "#src/core/util/required.ts";
import type { WorkedExamples } from "../example-tables.ts";
import { formatTable, readCodeBlocks, readExampleFiles } from "../pages.ts";

function formatCalibratedRange(page: string): string {
  const sketch = readDesign(readCodeBlocks(page, "text").join("\n"));
  const calibrated = calibrate(sketch, { component: "api", results: readExampleFiles(page) }).design;
  const rows = Object.entries({ "Default capacity": sketch, Calibrated: calibrated }).map(([label, design]) => {
    const { maxThroughputPerSecond, likely } = analyze(design);
    const range = required(likely?.maxThroughputPerSecond, "a likely range");
    return [label, formatMaxRateOf(maxThroughputPerSecond), range.map((rate) => formatMaxRateOf(rate)).join(" to ")];
  });
  return formatTable(["API", "Max throughput", "Likely range"], rows);
}

export const accuracyExamples: WorkedExamples = {
  "calibrated-range": (_, page) => formatCalibratedRange(page),
};
