import { hasRequests, successRatioOf } from "#src/core/compile/results/journey-latencies.ts";
import { outagesOfDesign } from "#src/core/compile/results/outages.ts";
import { availabilityTargetOf } from "#src/core/design/slo-targets.ts";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { successQuantileLevel } from "#src/core/engine/latency/success-quantile-level.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import type { Bottleneck } from "../scaling-plan.ts";
import type { Model } from "./trial.ts";

export type SloMiss = Extract<Bottleneck, { readonly journey: string }>;

export function sloKey(miss: SloMiss): string {
  return `${miss.journey} ${miss.type === "latency" ? miss.percentile : miss.type}`;
}

/** Returns the missed latency and availability SLOs, except the waived ones. It leaves a latency miss's `node` null. */
export function findSloMisses({ compiled }: Model, solution: Solution, waived: ReadonlySet<string>): SloMiss[] {
  const { model, resolved } = compiled;
  const misses: SloMiss[] = [];
  let uptime: readonly number[] | undefined;
  for (const [index, result] of solution.journeys.entries()) {
    const journey = model.journeyIds[index] ?? "";
    for (const { percentile, ms } of hasRequests(result) ? (model.journeys[index]?.latencyTargets ?? []) : []) {
      const level = successQuantileLevel(percentile, result.successFraction);
      const { distribution } = result;
      const actualMs = level === null || distribution === null ? null : (quantiles(distribution, [level])[0] ?? null);
      if (actualMs === null || actualMs > ms)
        misses.push({ type: "latency", node: null, journey, percentile, targetMs: ms, actualMs });
    }
    const target = availabilityTargetOf(resolved.design, resolved.design.journeys.get(journey));
    if (target === undefined) continue;
    uptime ??= outagesOfDesign(
      compiled,
      model.journeys.map(({ ratePerSecond }) => ratePerSecond),
    ).journeyAvailability;
    const actual = successRatioOf(result, uptime[index] ?? 1);
    if (actual < target) misses.push({ type: "availability", journey, target, actual });
  }
  return misses.filter((miss) => !waived.has(sloKey(miss)));
}

/** Stands in for the log of an unbounded ratio, so that other misses still count. */
const unboundedExcess = 20;

/** Measures how badly a constraint is missed, as the log of the actual value divided by the allowed one. */
export function excessOf(bottleneck: Bottleneck): number {
  switch (bottleneck.type) {
    case "utilization":
      return Math.min(unboundedExcess, Math.log1p(bottleneck.utilization));
    case "latency":
      return bottleneck.actualMs === null ? unboundedExcess : Math.log(bottleneck.actualMs / bottleneck.targetMs);
    case "availability":
      return Math.min(unboundedExcess, Math.log((1 - bottleneck.actual) / (1 - bottleneck.target)));
    case "cost":
      return 0;
  }
}
