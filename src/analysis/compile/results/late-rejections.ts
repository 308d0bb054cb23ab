import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { addTo } from "#src/core/util/collections.ts";
import type { CompiledDesign } from "../compile-design.ts";

/**
 * Returns, by node index, the fraction of processed requests that the node then rejects, across all journeys. Omits
 * nodes that reject none.
 */
export function lateRejectionsByNode(compiled: CompiledDesign, solution: Solution): ReadonlyMap<number, number> {
  const visits = new Map<number, number>();
  const rejectedRates = new Map<number, number>();
  compiled.model.routines.forEach((routine, index) => {
    const rate = solution.routines[index]?.visitsPerSecond ?? 0;
    if (compiled.unreachable.has(index) || routine.edge !== null || rate === 0) return;
    const fraction = rejectedAfterService(routine.program);
    addTo(visits, routine.node, rate);
    if (fraction > 0) addTo(rejectedRates, routine.node, rate * fraction);
  });
  return new Map([...rejectedRates].map(([node, rate]) => [node, rate / (visits.get(node) ?? rate)]));
}

/**
 * Returns the fraction of requests rejected after service. Rejections by a scenario or rate limit happen before service
 * and are counted elsewhere.
 */
function rejectedAfterService(program: Program): number {
  if (program.op === "hold") return rejectedFractionOf(program.body);
  if (program.op !== "sequence") return 0;
  const serviceIndex = program.steps.findIndex(({ op }) => op === "work" || op === "hold" || op === "sequence");
  const served = program.steps[serviceIndex];
  if (served === undefined) return 0;
  return served.op === "work"
    ? rejectedFractionOf({ op: "sequence", steps: program.steps.slice(serviceIndex + 1) })
    : rejectedAfterService(served);
}

function rejectedFractionOf(program: Program): number {
  if (program.op === "reject") return program.probability;
  if (program.op !== "sequence") return 0;
  return 1 - program.steps.reduce((passed, step) => passed * (1 - rejectedFractionOf(step)), 1);
}
