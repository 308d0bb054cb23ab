import { reportForRules } from "#src/core/analysis/full-report.ts";
import { prepareAnalysis } from "#src/core/compile/analyze.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { risksMissingFrom } from "#src/core/risks/diff-risks.ts";
import { findExceededLimit } from "#src/core/risks/exceeded-limit.ts";
import { openRisks } from "#src/core/risks/open-risks.ts";
import { type Search, searchProgress, trimInstances } from "./search-counts.ts";
import { type InstanceCounts, type PlanConstraints, type TrialSolver, withCounts } from "./trial-solver.ts";

/** Risks that fewer instances can trigger, and that the report's metrics alone don't reveal. */
const limitRules: ReadonlySet<string> = new Set([
  "cache.down",
  "cache.hot-key",
  "cache.miss-storm",
  "load-balancer.tls-overload",
  "queue.broker-down",
  "queue.consumer-lag",
  "queue.message-loss",
  "retries.unstable",
  "search.split-brain",
  "structure.even-quorum",
  "structure.retry-storm",
  "structure.single-point-of-failure",
  "structure.survivors-overloaded",
]);

interface Reduction {
  readonly design: Design;
  readonly catalog: Catalog;
  readonly constraints: PlanConstraints;
  readonly minCounts: InstanceCounts;
  readonly load: number;
  readonly maxUtilization: number;
}

interface LimitedCounts {
  readonly counts: InstanceCounts;
  /** For each node index, the limit that would be exceeded if the node had one fewer instance. */
  readonly limits: ReadonlyMap<number, string>;
}

/**
 * Adds back instances that the capacity plan removed, if removing them would exceed a memory, storage, connection, or
 * failover capacity limit. The main search skips these checks because each needs a full report.
 */
export function* trimWithinLimits(
  solver: TrialSolver,
  reduction: Reduction,
  planned: InstanceCounts,
): Search<LimitedCounts> {
  const limits = new Map<number, string>();
  let [counts, floor] = [planned, reduction.minCounts];
  // The loop terminates because each round raises the minimum count of at least one component.
  for (;;) {
    const restored = yield* restoreInstances(solver, reduction, counts);
    if (restored.limits.size === 0) return { counts, limits };
    for (const [index, limit] of restored.limits) limits.set(index, limit);
    floor = floor.map((count, index) => (restored.limits.has(index) ? (restored.counts[index] ?? count) : count));
    // Adding instances back to one component can make another's unnecessary, so trim again.
    counts = yield* trimInstances(solver, reduction.constraints, restored.counts, floor);
    if (counts.every((count, index) => count === restored.counts[index])) return { counts, limits };
  }
}

function* restoreInstances(solver: TrialSolver, reduction: Reduction, planned: InstanceCounts): Search<LimitedCounts> {
  const { design, catalog, load, maxUtilization } = reduction;
  const { scalableNodes } = reduction.constraints;
  const limits = new Map<number, string>();
  let counts: InstanceCounts = scalableNodes.map(({ instances }, index) =>
    Math.max(instances, planned[index] ?? instances),
  );
  const reduced = [...scalableNodes.keys()].filter((index) => counts[index] !== planned[index]);
  if (reduced.length === 0) return { counts, limits };

  function reportWith(tried: InstanceCounts): AnalysisReport {
    const prepared = prepareAnalysis(withCounts(design, scalableNodes, tried), catalog);
    if (!prepared.ok) throw new Error(`Can't analyze the design with ${tried.join(", ")} instances`);
    return reportForRules(prepared.value, catalog, load, limitRules);
  }
  const before = reportWith(counts);
  function limitExceededBy(tried: InstanceCounts): string | null {
    const after = reportWith(tried);
    const risks = openRisks(after.risks).filter(({ rule }) => limitRules.has(rule));
    const [added] = risksMissingFrom(before.risks, risks);
    const limit = findExceededLimit(design, { before, after }, maxUtilization);
    return limit ?? (added === undefined ? null : `the design would have a new risk: ${added.title}`);
  }

  /** Tries several instance reductions at once, because most are safe. On failure, tries each half separately. */
  function* reduce(group: readonly number[]): Search<void> {
    const tried = counts.map((count, index) => (group.includes(index) ? (planned[index] ?? count) : count));
    const limit = limitExceededBy(tried);
    yield searchProgress(solver);
    const [first = 0] = group;
    if (limit === null) counts = tried;
    else if (group.length === 1) yield* bisect(first, limit);
    else {
      const half = Math.ceil(group.length / 2);
      yield* reduce(group.slice(0, half));
      yield* reduce(group.slice(half));
    }
  }

  function* bisect(index: number, limitAtPlanned: string): Search<void> {
    let tooFew = planned[index] ?? 1;
    limits.set(index, limitAtPlanned);
    while ((counts[index] ?? 0) - tooFew > 1) {
      const middle = Math.floor((tooFew + (counts[index] ?? 0)) / 2);
      const tried = counts.with(index, middle);
      const limit = limitExceededBy(tried);
      yield searchProgress(solver);
      if (limit === null) counts = tried;
      else {
        tooFew = middle;
        limits.set(index, limit);
      }
    }
  }

  yield* reduce(reduced);
  return { counts, limits };
}
