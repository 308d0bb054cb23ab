import { bench, describe } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { fullReportAt } from "#src/core/analysis/full-report.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { findAddedItems } from "#src/editor/canvas/insert/added-items.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import { planText } from "#src/io/text-syntax/plan-text.ts";
import { analysisOf } from "./support/designs.ts";
import { assertRatio, measuredOnce, medianCpuMs, once, printRows } from "./support/ratios.ts";

const NODE_COUNT = 200;
const RUNS = 41;
const typedLine = "booking api 7 ~> kafka: sold -> mail worker x2 -> ses";

/** Does all the work for one keystroke: parsing, layout, applying the change, and finding the preview items. */
function type(text: string, design: Design): Design {
  const { drawn } = planText(parseTextSyntax(text), { design });
  const outcome = upsertRecords(design, { records: drawn, kinds: kindDirectory });
  if (!outcome.ok) throw new Error(outcome.problem.message);
  findAddedItems(design, outcome.value);
  return outcome.value;
}

describe("a keystroke in quick add", () => {
  bench(
    `${NODE_COUNT} components`,
    measuredOnce(() => {
      let largeDesign = emptyDesign("Design");
      for (let system = 0; system < NODE_COUNT / 4; system++) {
        largeDesign = type(
          `crowd-${system} 100/s -> booking api ${system} -> redis ${system}, pg ${system}`,
          largeDesign,
        );
      }
      if (largeDesign.nodes.size !== NODE_COUNT) throw new Error(`The design has ${largeDesign.nodes.size} components`);
      const keystrokeMs = medianCpuMs(RUNS, (run) => void type(typedLine.slice(0, 12 + run), largeDesign));
      const analysis = medianCpuMs(9, (run) => void fullReportAt(analysisOf(largeDesign), catalog, 0.5 + run / 100));
      printRows(`${NODE_COUNT} components, CPU time`, [
        ["", "ms", "ratio to analysis"],
        ["keystroke", keystrokeMs, keystrokeMs / analysis],
        ["analysis", analysis, 1],
      ]);
      assertRatio("a keystroke relative to the analysis", keystrokeMs / analysis, 0.06);
    }),
    once,
  );
});
