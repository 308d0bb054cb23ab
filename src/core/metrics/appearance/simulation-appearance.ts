import type { LiveNode } from "../simulation/live-state.ts";
import type { EdgeAppearance } from "./edge-appearance.ts";
import { utilizationState } from "./node-appearance.ts";

/** Returns an edge's appearance during simulation playback: cut, or styled by the state of its target. */
export function simulatedEdgeAppearance(
  appearance: EdgeAppearance,
  target: LiveNode | undefined,
  isCut: boolean,
): EdgeAppearance {
  if (isCut) return { ...appearance, state: "over", label: "cut" };
  if (target === undefined) return appearance;
  return { ...appearance, state: target.isDown ? "over" : utilizationState(target.offeredUtilization ?? 0) };
}
