import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport, EdgeReport } from "#src/core/results/analysis-report.ts";

/** Lists the connections whose traffic depends on a cache's hit ratio. */
export function missCallsOf(design: Design, { edges }: AnalysisReport, cache: string): readonly EdgeReport[] {
  return edges.filter(
    ({ id, condition }) => condition === `miss of ${cache}` || design.edges.get(id)?.source === cache,
  );
}
