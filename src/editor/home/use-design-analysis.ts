import { createContext, useContext, useEffect, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { onResolved } from "#src/editor/widgets/schedule.ts";

/** Analyzes an unopened design. Resolves to null if the design can't be analyzed. */
export type Analyze = (design: Design) => Promise<AnalysisReport | null>;

export const AnalyzeContext = createContext<Analyze>(() => Promise.resolve(null));

export interface AnalyzedDesign {
  readonly design: Design;
  readonly report: AnalysisReport | null;
}

const maxCacheEntries = 100;
const analysisCache = new Map<string, Promise<AnalyzedDesign | null>>();

/**
 * Returns the analysis of a design on the home page, or null until it's ready.
 *
 * @param version A cache key that changes whenever the design changes.
 * @param isVisible Designs are analyzed only after they scroll into view.
 */
export function useDesignAnalysis(
  version: string,
  load: () => Promise<Design | null>,
  isVisible: boolean,
): AnalyzedDesign | null {
  const analyze = useContext(AnalyzeContext);
  const [result, setResult] = useState<{ readonly version: string; readonly analysis: AnalyzedDesign | null } | null>(
    null,
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: The result of `load` changes only with `version`.
  useEffect(() => {
    if (!isVisible) return;
    const pending = analysisCache.getOrInsertComputed(version, () => loadAndAnalyze(load, analyze));
    const [oldest] = analysisCache.keys();
    if (analysisCache.size > maxCacheEntries && oldest !== undefined) analysisCache.delete(oldest);
    return onResolved(pending, (analysis) => setResult({ version, analysis }));
  }, [version, isVisible, analyze]);
  return result?.version === version ? result.analysis : null;
}

async function loadAndAnalyze(load: () => Promise<Design | null>, analyze: Analyze): Promise<AnalyzedDesign | null> {
  const design = await load().catch(() => null);
  return design === null ? null : { design, report: await analyze(design) };
}
