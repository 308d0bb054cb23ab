import { type AutoCountScaling, countAt, type ScalingStep } from "#src/analysis/compile/auto-count-scaling.ts";
import { isAutoSized } from "#src/analysis/compile/auto-size.ts";
import type { Variant } from "#src/analysis/what-if/variant.ts";
import type { AutoscalingSettings } from "#src/core/component-api/kind.ts";
import type { Autoscaling } from "#src/core/engine/model/analysis-model.ts";
import { AutoscalerState } from "#src/core/engine/simulation/kernel/autoscaler.ts";
import { PlanReader } from "#src/core/engine/simulation/kernel/plan-reader.ts";
import { PlanWriter } from "#src/core/engine/simulation/plan-writer.ts";
import { writeAutoscaler } from "#src/core/engine/simulation/write-kernel-settings.ts";
import { instancesFor } from "#src/core/engine/sizing/autoscaling.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { clamp } from "#src/core/util/numbers.ts";

/** An autoscaler remembers 5 minutes, so a long step needs only its last decisions. */
const maxDecisionsPerStep = 40;

/** The instance count of a component that scales. */
export interface ScalingFleet {
  readonly node: string;
  readonly isAssumed: boolean;
  readonly from: number;
  readonly max: number;
  ready: number;
  billed: number;
  /** The counts that are already requested, and when each is ready. */
  starting: readonly ScalingStep[];
  /** When the count can change next if the load stays the same. */
  nextChangeMs: number;
  /** `busy` is the number of busy instances, and `scheduled` is the stage's minimum. */
  advance(fromMs: number, toMs: number, busy: number, scheduled: number): void;
}

export function scalingFleets(normal: Variant, { steps }: AutoCountScaling): readonly ScalingFleet[] {
  const { resolved, model, stationOfNode } = normal.compiled;
  return resolved.nodes.flatMap(({ node, kind, serving, index }) => {
    const { id } = node;
    const station = stationOfNode[index] ?? -1;
    const policy = model.stations[station]?.autoscaling;
    if (policy !== undefined && serving?.autoscaling !== undefined)
      return autoscaledFleet(id, policy, serving.autoscaling, steadyCountOf(normal, id));
    return serving && isAutoSized(node, kind) ? assumedFleet(id, serving.instances, steps.get(id) ?? []) : [];
  });
}

/** Returns the instances that a component runs once it has finished scaling. */
export function steadyCountOf({ compiled, solution }: Variant, id: string): number {
  const { index = -1, serving } = compiled.resolved.nodeById.get(id) ?? {};
  const station = compiled.stationOfNode[index] ?? -1;
  const policy = compiled.model.stations[station]?.autoscaling;
  if (policy === undefined) return serving?.instances ?? 1;
  const running = Math.round((solution().stations[station]?.servers ?? 0) / policy.instanceServers);
  return clamp(running, policy.minInstances, policy.maxInstances);
}

function assumedFleet(node: string, from: number, steps: readonly ScalingStep[]): ScalingFleet {
  return {
    ...{ node, isAssumed: true, from, max: countAt(steps, Infinity, from), ready: from, billed: from, nextChangeMs: 0 },
    starting: steps,
    advance(_, toMs, busy) {
      this.billed = clamp(Math.ceil(busy / utilizationTarget), from, this.ready);
      this.ready = countAt(steps, toMs, from);
      this.nextChangeMs = steps.find(({ atMs }) => atMs > toMs)?.atMs ?? Infinity;
    },
  };
}

/** Runs the simulator's autoscaler. A saturated fleet reads as 100% busy, so a large spike takes several rounds. */
function autoscaledFleet(node: string, policy: Autoscaling, timing: AutoscalingSettings, from: number): ScalingFleet {
  const plan = new PlanWriter({ seed: 0, replication: 0 });
  const metricWindowMs = Math.max(1, timing.metricWindowMs);
  writeAutoscaler(plan, policy, { ...timing, metricWindowMs }, from);
  const autoscaler = new AutoscalerState(new PlanReader(plan.values));
  const { periodMs } = autoscaler;
  let target = from;
  let [lastDesired, steadySinceMs] = [from, 0];
  return {
    ...{ node, isAssumed: false, from, max: policy.maxInstances, ready: from, billed: from, nextChangeMs: periodMs },
    starting: [],
    advance(fromMs, toMs, busy, scheduled) {
      const starting = [...this.starting];
      const scaleTo = (count: number, atMs: number): void => {
        if (count > target) starting.push({ atMs: atMs + timing.startUpMs, count });
        if (count !== target) steadySinceMs = atMs;
        target = count;
      };
      this.billed = target;
      // The autoscaler's clock starts one metric window early, at the normal load.
      autoscaler.observe(Math.max(0, fromMs + metricWindowMs), busy * policy.instanceServers);
      scaleTo(autoscaler.setScheduledMinimum(scheduled), fromMs);
      const last = Math.floor(toMs / periodMs);
      for (let tick = Math.max(0, Math.floor(fromMs / periodMs), last - maxDecisionsPerStep) + 1; tick <= last; tick++)
        scaleTo(autoscaler.decide(tick * periodMs + metricWindowMs), tick * periodMs);
      this.ready = Math.min(target, starting.findLast(({ atMs }) => atMs <= toMs)?.count ?? this.ready);
      this.starting = starting.filter(({ atMs }) => atMs > toMs);
      const desired = instancesFor(policy, busy * policy.instanceServers);
      if (desired !== lastDesired) [lastDesired, steadySinceMs] = [desired, toMs];
      const isSteady = desired === target || toMs - steadySinceMs > metricWindowMs + maxDecisionsPerStep * periodMs;
      const tickMs = isSteady ? Number.POSITIVE_INFINITY : (last + 1) * periodMs;
      this.nextChangeMs = Math.min(tickMs, this.starting[0]?.atMs ?? tickMs);
    },
  };
}
