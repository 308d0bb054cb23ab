import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { originOf } from "#src/analysis/compile/sizing-load.ts";
import { withDisks } from "#src/analysis/remedies/stored-data.ts";
import type { Design } from "#src/core/design/document.ts";
import { required } from "#src/core/util/required.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import { metricsOf } from "./build-step.ts";
import { type Fit, fitLoad, meetSlos, type Search } from "./fit-load.ts";
import { finishDesign, planSizer, withinStep } from "./plan-sizer.ts";
import type { ScalingPlan, SizedStep } from "./scaling-plan.ts";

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
  const { drafts, toLoad } = required(steps.find((step) => load <= step.toLoad && step.drafts) ?? steps.at(-1), "step");
  if (drafts === undefined) return { load, design, monthlyCost: null, p99Ms: null };
  const sizer = withinStep(planSizer(originOf(design), catalog, headroom));
  function* size(start: Design): Search<Fit> {
    return yield* meetSlos(sizer, yield* fitLoad(sizer, { design: start, applied: [] }, load));
  }
  const search = load < toLoad ? size(drafts.start) : undefined;
  let next = search?.next();
  for (let done = 0; next && !next.done; next = search?.next()) yield { done: done++, total: null };
  const fit = next?.value?.stuck.length === 0 ? next.value : undefined;
  const trial = fit?.trial ?? required(sizer.evaluate(drafts.end, Math.min(load, toLoad)), "valid design");
  const planned = fit ? finishDesign(sizer.given, fit.design) : drafts.end;
  return { ...metricsOf(trial), load, design: withDisks(planned, trial) };
}
