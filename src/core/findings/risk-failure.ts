import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import type { Fix } from "#src/core/results/finding.ts";

/** Returns the failure that triggers a risk, or null if it has none that can be simulated. */
export function failureOf({ rule, at: [target], evidence, singlePointOfFailure }: Risk): ScenarioEffect | null {
  if (target === undefined) return null;
  if (singlePointOfFailure !== undefined)
    return { type: "down", target, ...(singlePointOfFailure.unit !== "component" && { amount: 1 }) };
  switch (rule) {
    case "cache.down":
    case "external.down":
    case "structure.orchestrator-single":
    case "structure.recovery-target":
      return { type: "down", target };
    case "database.primary-down":
    case "queue.broker-down":
      return { type: "down", target, amount: 1 };
    case "structure.survivors-overloaded":
      return { type: "down", target, amount: Number(evidence["instancesAway"]) };
    case "cache.miss-storm":
      return { type: "cold", target };
    default:
      return null;
  }
}

/** Returns the same failure in the fixed design. If the fix adds instances, only the original one fails. */
export function failureAfterFix(failure: ScenarioEffect, { edit }: Fix): ScenarioEffect {
  const addsInstances = edit.nodeSettings?.[failure.target ?? ""] !== undefined;
  return failure.type === "down" && addsInstances ? { amount: 1, ...failure } : failure;
}
