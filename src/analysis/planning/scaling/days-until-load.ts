import type { Design } from "#src/core/design/document.ts";
import { daysUntilGrown } from "#src/core/engine/sizing/storage-growth.ts";

/** Returns null if the requirements set no growth rate. */
export function daysUntilLoad({ requirements }: Design, load: number): number | null {
  const { growthPerYear = 0 } = requirements;
  return growthPerYear > 0 ? daysUntilGrown(load, growthPerYear) : null;
}
