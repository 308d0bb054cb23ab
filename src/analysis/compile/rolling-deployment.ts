import type { AutoscalingSettings, ServingSettings } from "#src/core/component-api/kind.ts";
import type { Station } from "#src/core/engine/model/analysis-model.ts";
import { scaledStation } from "#src/core/engine/sizing/autoscaling.ts";
import { clamp } from "#src/core/util/numbers.ts";

/**
 * Returns how many instances a rolling deployment replaces at a time, with no surge instances. Defaults to 25%, rounded
 * down like `maxUnavailable` in Kubernetes, and at least one.
 */
export function deploymentBatchSize({ instances, autoscaling }: ServingSettings, amount: number | undefined): number {
  if (amount !== undefined) return Math.min(Math.round(amount), autoscaling?.maxInstances ?? instances);
  return Math.max(1, Math.floor((autoscaling?.minInstances ?? instances) / 4));
}

/** Returns the instance count for a scheduled scaling action, clamped to the autoscaling range. */
export function scheduledInstances({ minInstances, maxInstances }: AutoscalingSettings, amount = maxInstances): number {
  return clamp(Math.round(amount), minInstances, maxInstances);
}

/**
 * Shrinks an autoscaled server pool by the instances that a deployment is replacing. At least one instance stays in
 * service.
 */
export function stationDuringDeployment(station: Station | null, awayInstances: number): Station | null {
  if (station?.autoscaling === undefined || awayInstances === 0) return station;
  const { minInstances, maxInstances } = station.autoscaling;
  const autoscaling = {
    ...station.autoscaling,
    minInstances: Math.max(1, minInstances - awayInstances),
    maxInstances: Math.max(1, maxInstances - awayInstances),
    unavailableInstances: awayInstances,
  };
  return scaledStation({ ...station, autoscaling }, Number.POSITIVE_INFINITY);
}

/** Returns the time in which an autoscaler replaces `amount` failed instances, or null if they stay down. */
export function replacementMs(serving: ServingSettings | null, amount: number | undefined): number | null {
  const policy = serving?.autoscaling;
  if (policy === undefined || amount === undefined || amount >= policy.maxInstances) return null;
  return policy.metricWindowMs + policy.startUpMs;
}
