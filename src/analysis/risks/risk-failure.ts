import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { Fix, OutageImpact } from "#src/core/results/finding.ts";
import type { Risk } from "#src/core/results/risk.ts";

/** Returns the impact of one failure of the risk's component, if that fails requests until the repair. */
export function outageOf({ singlePointOfFailure, outageUnderLoad }: Risk): OutageImpact | undefined {
  return singlePointOfFailure ?? outageUnderLoad;
}

/** Returns the failure that triggers a risk, or null if it has none that can be simulated. */
export function failureOf(risk: Risk): ScenarioEffect | null {
  const { at, trigger } = risk;
  const [target] = at;
  if (target === undefined) return null;
  const outage = outageOf(risk);
  if (outage !== undefined) return { type: "down", target, ...(outage.unit !== "component" && { amount: 1 }) };
  if (trigger === undefined) return null;
  const { targets: _, ...effect } = trigger;
  return { ...effect, target };
}

/** Returns a risk's failure for each component that has it, because a set of caches fails as one. */
export function failureEffects({ trigger }: Risk, failure: ScenarioEffect): readonly ScenarioEffect[] {
  return trigger?.targets?.map((target) => ({ ...failure, target })) ?? [failure];
}

/** Returns the same failure in the fixed design. If the fix adds instances, only the original one fails. */
export function failureAfterFix(failure: ScenarioEffect, { edit }: Fix): ScenarioEffect {
  const addsInstances = edit.nodeSettings?.[failure.target ?? ""] !== undefined;
  return failure.type === "down" && addsInstances ? { amount: 1, ...failure } : failure;
}
