import type { DesignEdge } from "#src/core/design/document.ts";
import {
  durationRange,
  positiveCount,
  published,
  quantity,
  type SettingSource,
} from "#src/core/design/setting-builders.ts";
import { definedFields } from "#src/core/util/collections.ts";
import type { ComponentKind } from "./kind.ts";

interface HealthCheckDefaults {
  readonly healthCheckIntervalMs: number;
  readonly failedChecks: number;
  readonly passedChecks: number;
  readonly source: SettingSource;
}

/** Fallback defaults for component types without product-specific values. */
export const kubernetesProbes: HealthCheckDefaults = {
  healthCheckIntervalMs: 10_000,
  failedChecks: 3,
  passedChecks: 1,
  source: published(
    "Kubernetes probes run every 10 s, with a failure threshold of 3 and a success threshold of 1.",
    "vendor",
    "2026-12",
  ),
};

/**
 * Settings for how fast a router detects a failed target. They affect only the simulator, because steady-state analysis
 * assumes that the failure is already detected.
 */
export function healthCheckSettings({
  healthCheckIntervalMs,
  failedChecks,
  passedChecks,
  source,
}: HealthCheckDefaults) {
  return {
    healthCheckIntervalMs: quantity({
      title: "Health check interval",
      ...durationRange,
      default: healthCheckIntervalMs,
      help: "Time between checks (HAProxy's inter). Requests to a failed target fail until it reaches the unhealthy threshold. At 0, detection is instant. Affects only simulations.",
      source,
      group: "Failure",
      advanced: true,
    }),
    failedChecks: quantity({
      title: "Unhealthy threshold",
      ...positiveCount,
      default: failedChecks,
      maximum: 1000,
      help: "Consecutive failed checks before a target stops receiving traffic (HAProxy's fall).",
      source,
      group: "Failure",
      advanced: true,
    }),
    passedChecks: quantity({
      title: "Healthy threshold",
      ...positiveCount,
      default: passedChecks,
      maximum: 1000,
      help: "Consecutive passed checks before a target receives traffic again (HAProxy's rise). Affects only simulations.",
      source,
      group: "Failure",
      advanced: true,
    }),
  };
}

/** Returns a caller's raw settings with the health check that one of its connections sets. */
export function withEdgeHealthCheck(kind: ComponentKind, raw: unknown, { settings = {} }: DesignEdge): unknown {
  const { healthCheckIntervalMs, failedChecks } = settings;
  if ((healthCheckIntervalMs ?? failedChecks) === undefined || !("failedChecks" in kind.resolve(raw))) return raw;
  return { ...(raw as object), ...definedFields({ healthCheckIntervalMs, failedChecks }) };
}

/** Returns the worst-case time from a target's failure until it stops receiving traffic. */
export function detectionMsOf(settings: {
  readonly healthCheckIntervalMs: number;
  readonly failedChecks: number;
}): number {
  return settings.healthCheckIntervalMs * settings.failedChecks;
}

/** Returns the worst-case time from a target's recovery until it receives traffic again. */
export function rejoinMsOf(settings: {
  readonly healthCheckIntervalMs: number;
  readonly passedChecks: number;
}): number {
  return settings.healthCheckIntervalMs * settings.passedChecks;
}
