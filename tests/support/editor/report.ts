import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";

/** Parses a design file object and analyzes it at the given load, as the app does. */
export function analyzeFile(
  file: Readonly<Record<string, unknown>>,
  load = 1,
): { readonly design: Design; readonly report: AnalysisReport } {
  const design = readDesignValue({ format: "plimsoll", version: 1, ...file }, kindDirectory);
  if (!design.ok) throw new Error(design.problem.map((problem) => `${problem.path}: ${problem.message}`).join("\n"));
  const prepared = prepareAnalysis(design.value, catalog);
  if (!prepared.ok) throw new Error(prepared.problem.map((problem) => problem.message).join("\n"));
  return { design: design.value, report: fullReportAt(prepared.value, catalog, load) };
}

export function clientApiStore(
  capacityPerSecond: number,
  ratePerSecond: number | undefined,
  targetMs: number | null = 200,
): Readonly<Record<string, unknown>> {
  return {
    nodes: [
      { id: "users", kind: "client" },
      {
        id: "api",
        kind: "service",
        name: "Orders API",
        settings: { instances: 1, concurrency: 4, capacityPerSecond, latencyMs: 4000 / capacityPerSecond },
      },
      { id: "db", kind: "relational-database" },
    ],
    edges: [
      { id: "users-api", source: "users", target: "api" },
      { id: "api-db", source: "api", target: "db" },
    ],
    journeys: [
      {
        id: "order",
        source: "users",
        ...(ratePerSecond === undefined ? {} : { ratePerSecond }),
        ...(targetMs === null ? {} : { latencyTargets: [{ percentile: 99, ms: targetMs }] }),
      },
    ],
  };
}
