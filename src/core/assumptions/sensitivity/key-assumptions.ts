import { withAutoSizes } from "#src/core/compile/auto-size.ts";
import type { Design } from "#src/core/design/document.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import { successQuantileLevel } from "#src/core/engine/latency/success-quantile-level.ts";
import { stageBudget } from "#src/core/engine/solve/solver-budget.ts";
import { once } from "#src/core/util/once.ts";
import { affectedSubgraph, type SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { evaluateVariant, type Variant } from "#src/core/what-if/variant.ts";
import { applyVariations } from "./apply-variations.ts";
import { type AssumedValue, type AssumptionCandidate, findAssumptionCandidates } from "./assumption-candidates.ts";
import { allowanceUsedBy, selectVerdictMetrics, type VerdictMetric, verdictWeightOf } from "./verdict-metrics.ts";

/** An assumed value, and how the verdict changes with an alternative value. */
export interface KeyAssumption extends AssumedValue {
  readonly tried: number | string;
  /**
   * The most affected metric at the assumed value and at the alternative. `after` is null if the alternative wasn't
   * solved.
   */
  readonly before: VerdictMetric;
  readonly after: VerdictMetric | null;
}

interface WeightedAssumption {
  readonly value: KeyAssumption;
  readonly weight: number;
}

const maxReported = 3;
/** Max number of alternative values to analyze. A large design uses `maxReported` instead. */
const maxTrials = 8;
const largeDesignNodes = 50;
/** Changes below 5% are insignificant. */
const minLog2Change = Math.log2(1.05);

/**
 * Finds the assumptions that affect the verdict most if they're off by 2×. Assumptions that flip the verdict rank
 * first.
 * @param isFast uses heuristics instead of solving if an assumption affects a large subgraph
 */
export function findKeyAssumptions(state: SolvedState, isFast = false): readonly KeyAssumption[] {
  const metrics = selectVerdictMetrics(state.design, state.report);
  const weighted: WeightedAssumption[] = [];
  const trials = state.design.nodes.size > largeDesignNodes ? maxReported : maxTrials;
  // Pin auto-sized instance counts, because resizing would absorb each variation and hide its effect.
  const sized = { ...state, design: withAutoSizes(state.design, state.catalog) };
  const budget = stageBudget(state.analysis.prepared, trials);
  for (const candidate of findAssumptionCandidates(state, metrics).slice(0, trials)) {
    const subgraph = affectedSubgraph(sized, candidate.of === "requirements" ? [] : [candidate.id]);
    const isSkipped = (isFast && subgraph.nodes.size > largeDesignNodes) || state.report.omitted !== undefined;
    const minWeight = weighted.map(({ weight }) => weight).sort((a, b) => b - a)[maxReported - 1] ?? 0;
    const tried = isSkipped
      ? undefined
      : budget.run(() => tryAlternative(state, subgraph, candidate, metrics, minWeight));
    if (tried === undefined) {
      const { affectedMetric, estimatedEffect, ...value } = candidate;
      weighted.push({ value: { ...value, before: affectedMetric, after: null }, weight: estimatedEffect });
      continue;
    }
    // Report only one of a component's settings if several have the same effect.
    const isNew = ({ value }: WeightedAssumption) =>
      !weighted.some(
        (other) =>
          other.value.id === value.id &&
          Math.abs(Number(other.value.after?.value) / Number(value.after?.value) - 1) < 1e-6,
      );
    weighted.push(...tried.filter(isNew));
  }
  return weighted
    .filter(({ weight }) => weight > minLog2Change / 2)
    .sort((a, other) => other.weight - a.weight)
    .slice(0, maxReported)
    .map(({ value }) => value);
}

/** The score for flipping the verdict, in addition to the size of the change. */
const flipScore = 2;

/** Returns the most affected metric, if any. Doesn't compute a metric whose weight can't exceed `minWeight`. */
function tryAlternative(
  state: SolvedState,
  subgraph: Design,
  { affectedMetric, estimatedEffect: _, ...candidate }: AssumptionCandidate,
  metrics: readonly VerdictMetric[],
  minWeight: number,
): readonly WeightedAssumption[] {
  const changed = withAlternative(state, subgraph, candidate);
  const evaluate = once(() => changed && evaluateVariant(state, { design: changed }, state.report.load));
  let best: WeightedAssumption | undefined;
  for (const before of metrics) {
    if ((before.type === "unanswered") !== (affectedMetric.type === "unanswered")) continue;
    // Score the change on a log2 scale, capped at 2× for latency and 4× for other metrics.
    const maxChange = before.type === "wait" ? 1 : 2;
    const metricWeight = verdictWeightOf(before, metrics);
    const variant = (maxChange + flipScore) * metricWeight > Math.max(minWeight, best?.weight ?? 0) ? evaluate() : null;
    if (variant === null) continue;
    const after = { ...before, value: readMetric(state, variant, before) };
    // Unbounded latency means an overload, which the load limit describes better.
    if (after.type === "wait" && !Number.isFinite(after.value)) continue;
    const change = Math.min(maxChange, Math.abs(Math.log2(after.value / before.value)));
    const flipsVerdict = allowanceUsedBy(before) > 1 !== allowanceUsedBy(after) > 1;
    if (!(change > minLog2Change) && !flipsVerdict) continue;
    // Ignore a metric that moves the opposite way from what's expected. For example, lower concurrency at the same
    // capacity implies faster requests.
    const isWorse = after.value > before.value !== (before.type === "limit");
    if (isWorse === allowanceUsedBy(affectedMetric) > 1) continue;
    // Halve the weight of an inferred call condition, such as "on cache miss", because it's usually correct.
    const weight =
      ((change + (flipsVerdict ? flipScore : 0)) * metricWeight) / (candidate.setting === "condition" ? 2 : 1);
    if (best === undefined || weight > best.weight) best = { value: { ...candidate, before, after }, weight };
  }
  return best === undefined ? [] : [best];
}

/** Returns the design with the alternative value, or null if that value conflicts with other settings. */
export function withAlternative(
  { catalog }: SolvedState,
  design: Design,
  candidate: Pick<AssumptionCandidate, "of" | "id" | "setting" | "tried">,
): Design | null {
  const { of, id, setting, tried } = candidate;
  if (of === "requirements") return { ...design, requirements: { ...design.requirements, [setting]: tried } };
  if (of === "node") {
    const changed = applyVariations(
      design,
      [{ factor: { of, id, setting, integer: false }, value: Number(tried) }],
      catalog,
    );
    return changed.nodes.get(id)?.settings?.[setting] === tried ? changed : null;
  }
  const edge = design.edges.get(id);
  if (edge === undefined) return null;
  return {
    ...design,
    edges: new Map(design.edges).set(id, { ...edge, settings: { ...edge.settings, [setting]: tried } }),
  };
}

/** Computes a whole-design metric from a modified subgraph. Values outside the subgraph are unchanged. */
function readMetric({ report }: SolvedState, { analysis, solution }: Variant, metric: VerdictMetric): number {
  const { model, resolved } = analysis.compiled;
  if (metric.type === "limit") {
    const outside = report.breakingLoads.find(({ node }) => !resolved.nodeById.has(node));
    return Math.min(outside?.load ?? Number.POSITIVE_INFINITY, analysis.maxLoad() ?? Number.POSITIVE_INFINITY);
  }
  const index = model.journeyIds.indexOf(metric.journey);
  if (index < 0) return metric.value;
  const { distribution = null, successFraction = 0 } = solution().journeys[index] ?? {};
  if (metric.type === "unanswered")
    return 1 - successFraction * (analysis.loadIndependent.journeyAvailability[index] ?? 1);
  // With an SLO, the percentile counts all requests, including failed ones. Without one, it counts only successful
  // requests.
  const level = successQuantileLevel(metric.percentile, metric.bound === null ? 1 : successFraction);
  return distribution === null || level === null ? Number.POSITIVE_INFINITY : quantile(distribution, level);
}
