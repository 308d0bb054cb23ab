import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import { evaluateVariant } from "#src/core/what-if/variant.ts";
import { withAutoCounts } from "./auto-counts.ts";
import { finishDesign, metricsOf } from "./build-steps.ts";
import type { ScalingPlan, SizedStep } from "./scaling-plan.ts";
import { createArchitecture } from "./sizing/architecture.ts";
import { sizeArchitecture } from "./sizing/size-architecture.ts";
import { isSloMiss, sloKey } from "./sizing/slo-misses.ts";
import { createTrial } from "./sizing/trial.ts";

/**
 * Sizes the step that covers a load for that load. Past the end of the plan, it returns the last step's design. Auto
 * counts are left to follow the load, so the results are those of the load slider.
 */
export function* sizeStep(
  design: Design,
  catalog: Catalog,
  { steps, headroom }: ScalingPlan,
  load: number,
): Generator<Progress, SizedStep, undefined> {
  const step = steps.find(({ toLoad, change }) => load <= toLoad && change.type !== "review-slo") ?? steps.at(-1);
  if (step === undefined) throw new Error("A scaling plan has at least one step");
  if (step.change.type === "add-traffic") return { load, design, monthlyCost: null, p99Ms: null };
  const finish = (planned: Design): SizedStep => {
    const sizingLoad = Math.min(load, step.toLoad);
    const automatic = withAutoCounts(planned, design, catalog, sizingLoad);
    const variant = evaluateVariant({ design: { ...automatic, sizingLoad }, catalog }, {}, sizingLoad);
    if (variant === null) throw new Error("A planned design has errors");
    return { ...metricsOf(createTrial(variant)), load, design: automatic };
  };
  if (load >= step.toLoad) return finish(step.design);
  const soFar = steps.slice(0, steps.indexOf(step) + 1);
  const waived = soFar.flatMap(({ change, bottleneck }) =>
    change.type === "review-slo" && bottleneck !== null && isSloMiss(bottleneck) ? [sloKey(bottleneck)] : [],
  );
  const [start, end] = [step.startingDesign ?? design, step.design].map((each) => {
    const variant = evaluateVariant({ design: each, catalog });
    return variant && createArchitecture(variant, catalog);
  });
  if (!start || !end) return finish(step.design);
  const constraints = { catalog, maxUtilization: 1 - headroom, relaxed: new Map(), waived: new Set(waived) };
  const search = sizeArchitecture(start, load, constraints, new Map(end.sizes.map(({ key, min }) => [key, min])));
  for (let done = 0; ; done++) {
    const next = search.next();
    if (!next.done) {
      yield { done, total: null };
      continue;
    }
    const { trial, violations } = next.value;
    return finish(violations.length > 0 ? step.design : finishDesign(trial, step.design));
  }
}
