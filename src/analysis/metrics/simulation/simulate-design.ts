import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { withAutoSizes } from "#src/analysis/compile/auto-size.ts";
import { withoutPeaks } from "#src/analysis/compile/peak-rates.ts";
import { type Catalog, resolveNodes } from "#src/analysis/compile/resolve/resolved-design.ts";
import { formatOmissions } from "#src/analysis/compile/results/omissions.ts";
import { applyScenario, type ScenarioState } from "#src/analysis/compile/scenario.ts";
import { planSimulation, type SimulationOptions } from "#src/analysis/compile/simulation/simulation-plan.ts";
import { type RunDescription, simulationReport } from "#src/analysis/compile/simulation/simulation-report.ts";
import { withWhatIf } from "#src/analysis/compile/simulation/simulation-timeline.ts";
import type { Design, Problem, ScenarioEffect } from "#src/core/design/document.ts";
import { isTransient } from "#src/core/engine/simulation/results/run-phases.ts";
import type { RunResult } from "#src/core/engine/simulation/results/run-result.ts";
import type { SimulationReport } from "#src/core/results/simulation-report.ts";
import { type SolverReport, withSolverFields } from "#src/core/results/solver-report.ts";
import { definedFields, totalsBy } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { compareWithAnalyticModel } from "./compare-with-analytic-model.ts";
import type { SimulationComparison } from "./simulation-comparison.ts";

/** Simulation options, in user-facing units. */
export interface DesignRunOptions extends Omit<SimulationOptions, "durationMs" | "warmUpMs"> {
  /** An integer from −2⁵³ to 2⁵³. */
  readonly seed: number;
  /** The measurement period, in simulated time. */
  readonly seconds: number;
  readonly warmUpSeconds: number | "found";
  /** The time series resolution. Defaults to one second for most runs. */
  readonly intervalMs?: number;
}

export interface DesignRun extends RunDescription {
  readonly design: Design;
  readonly catalog: Catalog;
  readonly whatIf: readonly ScenarioEffect[];
}

export interface DesignRunReport {
  readonly report: SimulationReport;
  readonly comparison: SimulationComparison;
}

/**
 * Limits on the time series length. Long runs use intervals above one second, and very short runs divide the interval
 * by 10.
 */
const MAX_POINTS = 3600;
const MIN_POINTS = 5;

/** Builds the simulator's input for a design, including a per-second time series. */
export function planDesignRun(
  design: Design,
  catalog: Catalog,
  options: DesignRunOptions,
): Result<DesignRun, readonly Problem[]> {
  const { load, seed, seconds, warmUpSeconds, scenario, whatIf = [], tracedRequests, mayEmptyCaches } = options;
  const maxSeconds = seconds + (warmUpSeconds === "found" ? seconds : warmUpSeconds);
  const planned = planSimulation(design, catalog, {
    load,
    seed,
    durationMs: seconds * 1000,
    warmUpMs: warmUpSeconds === "found" ? "found" : warmUpSeconds * 1000,
    scenario,
    whatIf,
    intervalMs: Math.max(options.intervalMs ?? intervalMsFor(maxSeconds), (maxSeconds * 1000) / MAX_POINTS),
    ...definedFields({ tracedRequests, mayEmptyCaches }),
  });
  if (!planned.ok) return planned;
  return succeed({ ...planned.value, design, catalog, scenario, whatIf });
}

function intervalMsFor(seconds: number): number {
  let intervalMs = 1000 * Math.max(1, Math.ceil(seconds / MAX_POINTS));
  while (seconds * 1000 < MIN_POINTS * intervalMs) intervalMs /= 10;
  return intervalMs;
}

/** Builds the report and the analytic comparison. */
export function reportDesignRun(run: DesignRun, result: RunResult): DesignRunReport {
  const report = simulationReport(run, result);
  return { report, comparison: comparisonOf(run, report) };
}

function comparisonOf(run: DesignRun, report: SimulationReport): SimulationComparison {
  const { design, catalog, plan } = run;
  if (isTransient(plan)) {
    return {
      rows: [],
      withoutTheory: "The scenario changes over time, and the analytic model covers only steady states.",
    };
  }
  const state = scenarioStateOf(run);
  if (!state.ok) return { rows: [], withoutTheory: state.problem[0]?.message ?? "" };
  // A run averages over peak and off-peak periods, so compare it with the mean load.
  const meanLoadDesign = withoutPeaks(withAutoSizes(design, catalog));
  const prepared = prepareAnalysis(
    meanLoadDesign,
    catalog,
    state.value === null ? undefined : { ...state.value, design: withoutPeaks(state.value.design) },
  );
  if (!prepared.ok) return { rows: [], withoutTheory: prepared.problem[0]?.message ?? "" };
  const analytic = reportAt(prepared.value, plan.load, { mayBePending: true, pathsOf: [] });
  if (analytic.omitted !== undefined) return { rows: [], withoutTheory: formatOmissions(design, analytic.omitted) };
  return {
    rows: compareWithAnalyticModel(withoutFanOutResidence(design, withSolverFields(analytic)), report),
    withoutTheory: null,
  };
}

function scenarioStateOf({
  design,
  catalog,
  scenario: id,
  whatIf,
}: DesignRun): Result<ScenarioState | null, readonly Problem[]> {
  const scenario = withWhatIf(design.scenarios.get(id ?? "") ?? null, whatIf);
  if (scenario.effects?.length === 0) return succeed(null);
  const nodes = resolveNodes(design, catalog);
  if (!nodes.ok) return nodes;
  const applied = applyScenario(design, scenario, catalog);
  return applied.ok ? applied : fail([applied.problem]);
}

/**
 * Clears the latency of nodes where one call fans out to several instances. The analysis times each instance and the
 * simulator times the whole call, so the two aren't comparable.
 */
function withoutFanOutResidence(design: Design, report: SolverReport): SolverReport {
  const calls = totalsBy(
    report.edges,
    ({ id }) => design.edges.get(id)?.target,
    ({ callsPerSecond }) => callsPerSecond,
  );
  const nodes = report.nodes.map((node) =>
    node.arrivalsPerSecond > 1.001 * (calls.get(node.id) ?? Number.POSITIVE_INFINITY)
      ? { ...node, residenceMs: { mean: null, p99: null } }
      : node,
  );
  return { ...report, nodes };
}
