import { quantiles } from "#src/core/engine/latency/quantile.ts";
import type { RankResult, Solution } from "#src/core/engine/model/solution.ts";
import type { PriorityReport, QuotaReport } from "#src/core/results/traffic-control-reports.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { prioritiesIn } from "../link/priorities.ts";

/** Reports each priority that has traffic at a node, highest first. */
export function priorityReports({ resolved }: CompiledDesign, ranks: readonly RankResult[]): readonly PriorityReport[] {
  return prioritiesIn(resolved.design).flatMap((priority, rank) => {
    const { arrivalsPerSecond = 0, completedPerSecond = 0, waitDistribution = null } = ranks[rank] ?? {};
    if (arrivalsPerSecond === 0) return [];
    const [p99 = null] = waitDistribution === null ? [] : quantiles(waitDistribution, [0.99]);
    return [
      { priority, arrivalsPerSecond, completedPerSecond, waitMs: { mean: waitDistribution?.meanMs ?? null, p99 } },
    ];
  });
}

/** @param healthyFraction Fraction of requests that reach the quota check without an injected failure. */
export function quotaReports(
  { model, quotas, unreachable, state }: CompiledDesign,
  solution: Solution,
  node: number,
  healthyFraction: number,
): readonly QuotaReport[] | undefined {
  return quotas.get(node)?.map(({ journey, rejectedFraction, usersOverLimit, exactness }) => {
    const requestRate = model.routines.reduce((sum, routine, index) => {
      const isHere =
        routine.node === node && routine.journey === journey && routine.edge === null && !unreachable.has(index);
      return isHere ? sum + (solution.routines[index]?.visitsPerSecond ?? 0) : sum;
    }, 0);
    return {
      journey: model.journeyIds[journey] ?? "",
      refusedShare: rejectedFraction,
      refusedPerSecond: requestRate * healthyFraction * rejectedFraction,
      usersOver: usersOverLimit * solution.load * (state.trafficFactors?.get(model.journeyIds[journey] ?? "") ?? 1),
      exactness,
    };
  });
}
