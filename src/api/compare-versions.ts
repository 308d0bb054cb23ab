import { catalog } from "#library/catalog.ts";
import { compareDesigns } from "#src/analysis/comparison/compare-designs.ts";
import { isUnusedEdge } from "#src/analysis/metrics/edge-uses.ts";
import type { Design } from "#src/core/design/document.ts";
import { connectionName } from "#src/core/design/names.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { buildComparison, isRegression } from "#src/io/report/build-comparison.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { analysisOf } from "./results.ts";
import type { Circumstances, Comparison } from "./types.ts";

export function compareVersions(earlier: Design, later: Design, options: Circumstances): Comparison {
  const analyze = (design: Design) => ({ design, catalog, report: analysisOf(design, options) });
  const [before, after] = [analyze(earlier), analyze(later)];
  const { changes, metrics } = compareDesigns({ before, after, catalog });
  const document = buildComparison(before, after, "");
  // Omit the diagram and its heading.
  const blocks = document.blocks.at(-1)?.type === "pictures" ? document.blocks.slice(0, -2) : document.blocks;
  return {
    passed: after.report.verdict.passed,
    isRegression: isRegression(before, after),
    changes: changes.map(({ changeType, text }) => ({ type: changeType, text })),
    metrics: metrics.map(({ name, note, verdict, ...sides }) => ({
      name: note === null ? name : `${name} (${note})`,
      before: sides.before.unavailableReason ?? sides.before.text,
      after: sides.after.unavailableReason ?? sides.after.text,
      verdict,
    })),
    warnings: [...later.edges.values()]
      .filter((edge) => !earlier.edges.has(edge.id) && isUnusedEdge(later, edge, itemById(after.report.edges, edge.id)))
      .map((edge) => `No journey uses ${connectionName(later, edge)} yet. Add the call to a journey's block.`),
    markdown: writeMarkdown({ ...document, blocks }),
  };
}
