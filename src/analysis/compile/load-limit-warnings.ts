import type { SaturationLoad } from "#src/core/engine/solve/limits/saturation-loads.ts";
import { minOf } from "#src/core/util/collections.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import type { CompiledDesign } from "./compile-design.ts";

/**
 * The max load computed for a thread pool is typically off by this fraction, even if the model accounts for the pool
 * size. Smaller possible errors get no warning.
 */
const TYPICAL_ERROR = 0.06;

/**
 * Warns if the load limit may be too low because the model lets a thread pool make more concurrent calls than it has
 * threads. The warning gives an upper bound.
 */
export function findLoadLimitWarnings(
  { model }: CompiledDesign,
  saturationLoads: readonly SaturationLoad[],
): readonly string[] {
  const [first] = saturationLoads;
  if (first?.upperBound === undefined) return [];
  const atMost = minOf(saturationLoads, (entry) => entry.upperBound ?? entry.load);
  if (first.load >= (1 - TYPICAL_ERROR) * atMost) return [];
  const name = (model.nodeNames ?? model.nodeIds)[first.node];
  return [
    `Max throughput may be as high as ${formatMultiple(atMost)} peak, with less queueing at ${name}, because the analysis lets its concurrent calls exceed its thread count. Simulate to find the actual limit.`,
  ];
}
