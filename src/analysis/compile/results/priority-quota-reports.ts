import { quantiles } from "#src/core/engine/latency/quantile.ts";
import type { RequestRates } from "#src/core/engine/model/demand.ts";
import type { RankResult } from "#src/core/engine/model/solution.ts";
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

/** Returns the fraction of a node's requests that the scenario fails before they're served. */
export function injectedErrorRate({ down, errorRatio }: CompiledDesign["state"], id: string): number {
  return down.has(id) ? 1 : (errorRatio.get(id) ?? 0);
}

export function quotaReports(
  { model, quotas, unreachable, state }: CompiledDesign,
  rates: RequestRates,
  node: number,
): readonly QuotaReport[] | undefined {
  const healthyFraction = 1 - injectedErrorRate(state, model.nodeIds[node] ?? "");
  return quotas.get(node)?.map(({ journey, rejectedFraction, usersOverLimit, exactness }) => {
    const requestRate = model.routines.reduce((sum, routine, index) => {
      const isHere =
        routine.node === node && routine.journey === journey && routine.edge === null && !unreachable.has(index);
      return isHere ? sum + (rates.routines[index]?.visitsPerSecond ?? 0) : sum;
    }, 0);
    return {
      journey: model.journeyIds[journey] ?? "",
      refusedShare: rejectedFraction,
      refusedPerSecond: requestRate * healthyFraction * rejectedFraction,
      usersOver: usersOverLimit * rates.load * (state.trafficFactors?.get(model.journeyIds[journey] ?? "") ?? 1),
      exactness,
    };
  });
}
