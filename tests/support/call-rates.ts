import { catalog } from "#library/catalog.ts";
import { type PreparedAnalysis, prepareAnalysis, reportAt, solutionAt } from "#src/analysis/compile/analyze.ts";
import { edgeCallRate } from "#src/analysis/compile/results/edge-reports.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { SolverReport } from "#src/core/results/solver-report.ts";
import { addTo } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";

/** Low enough that no overload limits the traffic. */
const idleLoad = 1e-4;

function analysisOf(design: Design): PreparedAnalysis {
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  return analysis.value;
}

/** Analyzes a design at a load at which no overload limits the traffic. */
export function idleReport(design: Design): SolverReport {
  return reportAt(analysisOf(design), idleLoad, { mayBePending: true, pathsOf: [] });
}

/** Returns each connection's `callsPerSecond` by ID, without the cost of the rest of the report. */
export function callRatesAt(design: Design, load: number): ReadonlyMap<string, number> {
  const analysis = analysisOf(design);
  const { compiled } = analysis;
  const { solution } = solutionAt(analysis, load);
  return new Map(compiled.resolved.edges.map(({ edge, index }) => [edge.id, edgeCallRate(compiled, solution, index)]));
}

/** Returns the calls per second that peak load requires of each connection, by ID. */
export function unroundedCallRates(design: Design): readonly (readonly [id: string, rate: number])[] {
  return [...callRatesAt(design, idleLoad)].map(([id, rate]) => [id, rate / idleLoad]);
}

/** Returns the same rates to four digits. */
export function callRates(design: Design): Readonly<Record<string, number>> {
  return Object.fromEntries(unroundedCallRates(design).map(([id, rate]) => [id, roundToDigits(rate, 4)]));
}

/** Returns the calls per second into each component that has a caller, by name, to four digits. */
export function callRatesByTarget(design: Design): Readonly<Record<string, number>> {
  const totals = new Map<string, number>();
  for (const [id, rate] of unroundedCallRates(design))
    addTo(totals, nodeName(design, design.edges.get(id)?.target ?? ""), rate);
  return Object.fromEntries([...totals].map(([name, rate]) => [name, roundToDigits(rate, 4)]));
}
