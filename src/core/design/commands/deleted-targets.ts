import type { Scenario } from "../document.ts";
import { limits } from "../limits.ts";

/** Changes a scenario's count of deleted targets. The change is negative if targets return or are replaced. */
export function addDeletedTargets({ deletedTargets = 0, ...scenario }: Scenario, change: number): Scenario {
  const count = Math.min(deletedTargets + change, limits.effectsPerScenario);
  return count > 0 ? { ...scenario, deletedTargets: count } : scenario;
}
