import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import {
  type BoundedSolution,
  sharedBudget,
  stageBudget,
  stepsForJourney,
} from "#src/core/engine/solve/solver-budget.ts";
import type { Omission } from "#src/core/results/omission.ts";
import { WorkBudget } from "#src/core/util/work-budget.ts";

/** Compute budget per node: enough for one percentile, if the node's latency doesn't depend on other nodes. */
const STEPS_PER_NODE = 1e6;
/**
 * Compute budget for request paths. It's smaller than the others, because paths allocate more memory and no SLO verdict
 * depends on them.
 */
const SHARED_PATH_STEPS = 3e7;

/**
 * Limits the computation spent on a report. A task that exceeds the limit returns undefined and is recorded in
 * `omitted`.
 */
export class ReportBudget {
  readonly omitted: Omission[] = [];
  private readonly prepared: PreparedModel;
  private readonly detail: BoundedSolution["detail"];
  private readonly pools = { percentiles: sharedBudget(), paths: new WorkBudget(SHARED_PATH_STEPS) };
  private readonly nodes: WorkBudget;

  constructor(prepared: PreparedModel, detail: BoundedSolution["detail"]) {
    this.prepared = prepared;
    this.detail = detail;
    this.nodes = stageBudget(prepared);
    if (detail === "loads") this.omitted.push({ what: "means" });
    if (detail !== "distributions") this.omitted.push({ what: "percentiles" }, { what: "paths" });
  }

  forJourney<Value extends object>(what: "percentiles" | "paths", index: number, task: () => Value): Value | undefined {
    if (this.detail !== "distributions") return undefined;
    const value = this.pools[what].run(task, stepsForJourney(this.prepared, index));
    if (value === undefined) this.omitted.push({ what, journey: this.prepared.model.journeyIds[index] ?? "" });
    return value;
  }

  forNode(index: number, percentile: () => number): number | undefined {
    const value = this.nodes.run(percentile, STEPS_PER_NODE);
    if (value === undefined) this.omitted.push({ what: "percentiles", node: this.prepared.model.nodeIds[index] ?? "" });
    return value;
  }
}
