import type { Progress } from "#src/core/assumptions/sensitivity/sensitivity-result.ts";
import type { Catalog } from "#src/core/compile/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { finishDesign, slowestP99Ms } from "./build-steps.ts";
import type { ScalingPlan, ScalingStep, SizedStep } from "./scaling-plan.ts";
import { Planner } from "./search/planner.ts";
import { type SizeValues, sizeKey } from "./sizing/scaler.ts";
import { sizeArchitecture } from "./sizing/size-architecture.ts";
import { isSloMiss, sloKey } from "./sizing/slo-misses.ts";

/** Sizes the step that covers a load for that load. Past the end of the plan, it returns the last step's design. */
export function* sizeStep(
  design: Design,
  catalog: Catalog,
  { steps, headroom }: ScalingPlan,
  load: number,
): Generator<Progress, SizedStep, undefined> {
  const step = steps.find(({ toLoad, change }) => load <= toLoad && change.type !== "review-slo") ?? steps.at(-1);
  if (step === undefined) throw new Error("A scaling plan has at least one step");
  const atEnd = { load, design: step.design, monthlyCost: step.monthlyCost, p99Ms: step.p99Ms };
  if (load >= step.toLoad || step.change.type === "add-traffic") return atEnd;
  const soFar = steps.slice(0, steps.indexOf(step) + 1);
  const waived = soFar.flatMap(({ change, bottleneck }) =>
    change.type === "review-slo" && bottleneck !== null && isSloMiss(bottleneck) ? [sloKey(bottleneck)] : [],
  );
  const ceiling = finalSizesOf(soFar);
  const shards = { min: finalSizesOf(soFar.slice(0, -1)), max: ceiling };
  const constraints = { catalog, maxUtilization: 1 - headroom, relaxed: new Map(), waived: new Set(waived), shards };
  const architecture = new Planner(design, constraints).architectureOf(soFar.flatMap(({ change }) => change.moves));
  if (architecture === null) return atEnd;

  const search = sizeArchitecture(architecture, load, constraints, ceiling);
  for (let done = 0; ; done++) {
    const next = search.next();
    if (!next.done) {
      yield { done, total: null };
      continue;
    }
    const { trial, violations } = next.value;
    if (violations.length > 0) return atEnd;
    const sized = finishDesign(trial.design, step.design);
    return { load, design: sized, monthlyCost: trial.cost().monthlyTotal, p99Ms: slowestP99Ms(trial) };
  }
}

function finalSizesOf(steps: readonly ScalingStep[]): SizeValues {
  return new Map(steps.flatMap(({ sizes }) => sizes.map(({ type, node, to }) => [sizeKey(type, node), to])));
}
