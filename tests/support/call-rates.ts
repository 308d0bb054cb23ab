import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/core/compile/analyze.ts";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";

const load = 1e-4;

/** Analyzes a design at a load at which no overload limits the traffic. */
export function idleReport(design: Design): AnalysisReport {
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  return reportAt(analysis.value, load, { mayBePending: true, pathsOf: [] });
}

/** Returns the calls per second that peak load asks of each connection, by ID. */
export function callRates(design: Design): Readonly<Record<string, number>> {
  return Object.fromEntries(
    idleReport(design).edges.map(({ id, callsPerSecond }) => [id, roundToDigits(callsPerSecond / load, 4)]),
  );
}
