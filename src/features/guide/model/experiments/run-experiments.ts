import type { Progress } from "#src/core/assumptions/sensitivity/sensitivity-result.ts";
import { loadsAt, type PreparedAnalysis, prepareAnalysis, reportAt } from "#src/core/compile/analyze.ts";
import type { Catalog } from "#src/core/compile/resolved-design.ts";
import { createKindDirectory } from "#src/core/component-api/kind-directory.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { type AnalysisReport, utilizationTarget } from "#src/core/results/analysis-report.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import {
  type ExperimentMetrics,
  type ExperimentOptions,
  type OptimizationExperiment,
  type OptimizationId,
  optimizationIds,
} from "#src/core/what-if/optimization-experiment.ts";
import type { ExperimentTarget } from "./experiment-target.ts";
import { optimizations } from "./optimizations.ts";

/** An optimization is effective if it reduces a metric to at most this fraction of its previous value. */
const improvementThreshold = 0.8;
const maxTargets = 3;
const fastReportOptions = { mayBePending: true, pathsOf: [] };

/** Tests optimizations on the nodes with the highest utilization. Returns recommended optimizations first. */
export function* runExperiments(
  design: Design,
  catalog: Catalog,
  options: ExperimentOptions,
): Generator<Progress, Result<readonly OptimizationExperiment[], readonly Problem[]>, undefined> {
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) return analysis;
  const targets = findTargets(design, analysis.value, options.load);
  const [ids, targetLimit] = options.remedy === "all" ? [optimizationIds, 1] : [[options.remedy], maxTargets];
  const planned = ids.flatMap((id) =>
    targets
      .filter(optimizations[id].appliesTo)
      .slice(0, targetLimit)
      .map((target) => ({ id, site: target })),
  );
  const experiments: OptimizationExperiment[] = [];
  for (const [done, { id, site: target }] of planned.entries()) {
    yield { done, total: planned.length };
    const experiment = runExperiment(target, id, catalog, options);
    if (experiment !== null) experiments.push(experiment);
  }
  return succeed(experiments.sort((a, b) => Number(b.verdict === "pays") - Number(a.verdict === "pays")));
}

/** Returns the nodes that receive traffic, highest utilization first. */
function findTargets(design: Design, analysis: PreparedAnalysis, load: number): readonly ExperimentTarget[] {
  const report = reportAt(analysis, load, fastReportOptions);
  const { nodes, edges } = analysis.compiled.resolved;
  const loads = new Map(report.nodes.map((node) => [node.id, node]));
  const targets = nodes.flatMap((resolvedNode) => {
    const { id } = resolvedNode.node;
    const visitors = report.journeys
      .map((journey) => ({
        id: journey.id,
        rate: journey.offeredPerSecond * (journey.breakdown.find(({ node }) => node === id)?.visits ?? 0),
      }))
      .filter(({ rate }) => rate > 0)
      .sort((a, b) => b.rate - a.rate)
      .flatMap((visitor) => design.journeys.get(visitor.id) ?? []);
    const [journey, nodeReport] = [visitors[0]?.id ?? null, loads.get(id)];
    if (nodeReport === undefined || nodeReport.arrivalsPerSecond === 0) return [];
    return {
      design,
      resolvedNode,
      edges,
      instances: resolvedNode.serving?.instances ?? 1,
      incomingCalls: edges.filter(({ target, mode }) => target === resolvedNode && mode === "synchronous"),
      readJourneys: visitors.filter(({ operation }) => operation !== "write"),
      journey,
      metrics: extractMetrics(report, journey, nodeReport.offeredUtilization),
    };
  });
  return targets.sort((a, b) => b.metrics.utilization - a.metrics.utilization);
}

function extractMetrics(
  { maxLoad, journeys, cost }: AnalysisReport,
  journey: string | null,
  utilization: number,
): ExperimentMetrics {
  const p99Ms = journeys.find(({ id }) => id === journey)?.latencyMs.p99 ?? null;
  return { utilization, maxLoad, p99Ms, monthlyCost: cost.monthlyTotal };
}

/** Returns null if the optimization conflicts with the node's other settings. */
function runExperiment(
  target: ExperimentTarget,
  id: OptimizationId,
  catalog: Catalog,
  { load }: ExperimentOptions,
): OptimizationExperiment | null {
  const { amounts, assumedAmount, buildChanges } = optimizations[id];
  const [currentAmount, ...largerAmounts] = amounts(target);
  const nodeId = target.resolvedNode.node.id;
  const candidates = largerAmounts.flatMap((amount) => {
    const changes = { ...buildChanges(target, amount), journeys: [], annotations: [] };
    const changed = upsertRecords(target.design, { records: changes, kinds: createKindDirectory(catalog) });
    const analysis = changed.ok ? prepareAnalysis(changed.value, catalog) : changed;
    if (!analysis.ok) return [];
    const loadSharingIds = [
      nodeId,
      ...changes.nodes.filter(({ kind }) => kind === "read-replica").map((node) => node.id),
    ];
    const loads = loadsAt(analysis.value, load).parts.filter((node) => loadSharingIds.includes(node.id));
    return {
      amount,
      drawn: changes,
      analysis: analysis.value,
      utilization: Math.max(...loads.map((node) => node.offeredUtilization)),
    };
  });
  const chosen =
    candidates.find(({ amount, utilization }) =>
      assumedAmount === undefined ? utilization <= utilizationTarget : amount === assumedAmount,
    ) ?? candidates.at(-1);
  if (chosen === undefined) return null;
  const after = extractMetrics(reportAt(chosen.analysis, load, fastReportOptions), target.journey, chosen.utilization);
  return {
    optimization: id,
    node: nodeId,
    journey: target.journey,
    verdict: verdictOf(target, id, after),
    isWriteOnly: target.journey !== null && target.readJourneys.length === 0,
    amount: chosen.amount,
    additions: chosen.drawn,
    before: target.metrics,
    after,
    curve: [
      { amount: currentAmount, utilization: target.metrics.utilization },
      ...candidates.map(({ amount, utilization }) => ({ amount, utilization })),
    ],
  };
}

function verdictOf(
  { metrics: before, readJourneys }: ExperimentTarget,
  id: OptimizationId,
  after: ExperimentMetrics,
): OptimizationExperiment["verdict"] {
  const { mayBeStale, reducesLatency } = optimizations[id];
  if (mayBeStale && readJourneys.some(({ consistency = "eventual" }) => consistency !== "eventual")) return "stale";
  if (after.utilization > improvementThreshold * before.utilization) return "useless";
  const isFaster = before.p99Ms !== null && after.p99Ms !== null && after.p99Ms <= improvementThreshold * before.p99Ms;
  return before.utilization > utilizationTarget || (reducesLatency && isFaster) ? "pays" : "early";
}
