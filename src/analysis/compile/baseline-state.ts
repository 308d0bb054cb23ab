import type { Design } from "#src/core/design/document.ts";
import type { ScenarioState } from "./scenario.ts";

export const baselineState = (design: Design): ScenarioState => ({
  design,
  down: new Set(),
  instancesLeft: new Map(),
  errorRatio: new Map(),
  cutEdges: new Set(),
});
