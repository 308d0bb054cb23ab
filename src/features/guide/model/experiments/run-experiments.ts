import { loadsAt } from "#src/analysis/compile/analyze.ts";
import { replicasOf } from "#src/analysis/compile/resolve/replica-reads.ts";
import type { Catalog, ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { RemedyContext } from "#src/analysis/remedies/remedy-context.ts";
import {
  type ExperimentMetrics,
  type ExperimentOptions,
  type OptimizationExperiment,
  type OptimizationId,
  optimizationIds,
} from "#src/analysis/what-if/optimization-experiment.ts";
import { evaluateVariant, type Variant, variantOrProblems } from "#src/analysis/what-if/variant.ts";
import type { Design, Problem, Table } from "#src/core/design/document.ts";
import { isDerivedId } from "#src/core/design/replica-set-id.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { descending, findById, indexById, maxBy, maxOf } from "#src/core/util/collections.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import { type Variants, variantsOf } from "./experiment-variants.ts";
import { optimizations } from "./optimizations.ts";

/** An optimization is effective if it reduces a metric to at most this fraction of its previous value. */
const improvementThreshold = 0.8;
const maxTargets = 3;

/** A node that receives traffic. */
interface Target {
  readonly node: ResolvedNode;
  readonly journey: OptimizationExperiment["journey"];
  readonly metrics: ExperimentMetrics;
}

interface PlannedExperiment {
  readonly id: OptimizationId;
  readonly target: Target;
  /** A string is the reason that the design rules the optimization out. */
  readonly variants: Variants | string;
}

/** Tests optimizations on the nodes with the highest utilization. Returns recommended optimizations first. */
export function* runExperiments(
  design: Design,
  catalog: Catalog,
  { remedy, load }: ExperimentOptions,
): Generator<Progress, Result<readonly OptimizationExperiment[], readonly Problem[]>, undefined> {
  const current = variantOrProblems({ design, catalog }, {}, load);
  if (!current.ok) return current;
  const targets = findTargets(current.value);
  const context = new RemedyContext(current.value);
  const [ids, targetLimit] = remedy === "all" ? [optimizationIds, 1] : [[remedy], maxTargets];
  const planned = ids.flatMap((id) => {
    const found: PlannedExperiment[] = [];
    for (const target of targets) {
      const { node, metrics } = target;
      if (found.some(({ variants }) => membersIn(variants)?.includes(node.node.id))) continue;
      const variants = variantsOf(id, { design, context, node, utilization: metrics.utilization });
      if (variants !== null && found.push({ id, target, variants }) === targetLimit) break;
    }
    return found;
  });
  const experiments: OptimizationExperiment[] = [];
  for (const [done, each] of planned.entries()) {
    yield { done, total: planned.length };
    const experiment = runExperiment(design, catalog, each, load);
    if (experiment !== null) experiments.push(experiment);
  }
  return succeed(experiments.sort(descending((item) => Number(item.verdict === "pays"))));
}

function membersIn(variants: Variants | string): readonly string[] | undefined {
  return typeof variants === "string" ? undefined : variants.members;
}

/** Returns the nodes that receive traffic, highest utilization first. */
function findTargets(current: Variant): readonly Target[] {
  const report = current.report();
  const loads = indexById(report.nodes);
  const targets = current.compiled.resolved.nodes.flatMap((node) => {
    const { id } = node.node;
    const nodeReport = loads.get(id);
    if (isDerivedId(id) || nodeReport === undefined || nodeReport.demandPerSecond === 0) return [];
    const busiest = maxBy(
      report.journeys
        .map((journey) => ({
          id: journey.id,
          rate: journey.offeredPerSecond * (journey.breakdown.find((entry) => entry.node === id)?.visits ?? 0),
        }))
        .filter(({ rate }) => rate > 0),
      (item) => item.rate,
    );
    const journey = busiest?.id ?? null;
    return { node, journey, metrics: extractMetrics(report, journey, nodeReport.demandUtilization) };
  });
  return targets.sort(descending((item) => item.metrics.utilization));
}

function extractMetrics(
  { maxLoad, journeys, cost }: AnalysisReport,
  journey: string | null,
  utilization: number,
): ExperimentMetrics {
  const p99Ms = findById(journeys, journey)?.latencyMs.p99 ?? null;
  return { utilization, maxLoad, p99Ms, monthlyCost: cost.monthlyTotal };
}

/** Returns null if the optimization conflicts with the node's other settings. */
function runExperiment(
  design: Design,
  catalog: Catalog,
  { id, target, variants }: PlannedExperiment,
  load: number,
): OptimizationExperiment | null {
  const { node, journey, metrics: before } = target;
  const members = membersIn(variants);
  const common = { optimization: id, node: node.node.id, ...(members && { members }), journey, before };
  if (typeof variants === "string") return { ...common, verdict: "ruled-out", reason: variants };
  const [currentAmount = 0, ...largerAmounts] = variants.amounts;
  const candidates = largerAmounts.flatMap((amount) => {
    const changed = variants.build(amount);
    const variant = changed && evaluateVariant({ design, catalog }, { design: changed }, load);
    return variant === null ? [] : { amount, variant, utilization: utilizationOf(variant, id, node) };
  });
  const { assumedAmount } = variants;
  const chosen =
    candidates.find(({ amount, utilization }) =>
      assumedAmount === undefined ? utilization <= utilizationTarget : amount === assumedAmount,
    ) ?? candidates.at(-1);
  if (chosen === undefined) return null;
  const { nodes, edges, journeys } = chosen.variant.design;
  const after = extractMetrics(chosen.variant.report(), journey, chosen.utilization);
  return {
    ...common,
    verdict: verdictOf(id, before, after),
    amount: chosen.amount,
    changes: {
      nodes: changedRecords(design.nodes, nodes),
      edges: changedRecords(design.edges, edges),
      journeys: changedRecords(design.journeys, journeys),
      edgeOrder: [...edges.keys()],
    },
    after,
    curve: [
      { amount: currentAmount, utilization: before.utilization },
      ...candidates.map(({ amount, utilization }) => ({ amount, utilization })),
    ],
  };
}

/** Returns a node's utilization. If the experiment moves reads to its replicas, the busiest of them counts too. */
function utilizationOf({ analysis, load }: Variant, id: OptimizationId, { node }: ResolvedNode): number {
  const { resolved } = analysis.compiled;
  const primary = id === "replicas" ? resolved.nodeById.get(node.id) : undefined;
  const ids = [node.id, ...(primary ? replicasOf(resolved, primary) : []).map((replica) => replica.node.id)];
  const loads = loadsAt(analysis, load).parts.filter((each) => ids.includes(each.id));
  return maxOf(loads, ({ demandUtilization }) => demandUtilization);
}

function changedRecords<Item extends { readonly id: string }>(before: Table<Item>, after: Table<Item>): Item[] {
  return [...after.values()].filter((record) => before.get(record.id) !== record);
}

function verdictOf(id: OptimizationId, before: ExperimentMetrics, after: ExperimentMetrics) {
  if (after.utilization > improvementThreshold * before.utilization) return "useless";
  const isFaster = before.p99Ms !== null && after.p99Ms !== null && after.p99Ms <= improvementThreshold * before.p99Ms;
  return before.utilization > utilizationTarget || (optimizations[id].reducesLatency && isFaster) ? "pays" : "early";
}
