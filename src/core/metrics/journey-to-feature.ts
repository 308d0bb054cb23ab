import type { Design, Journey } from "#src/core/design/document.ts";

/** Returns the ID of the journey to select when a template opens, or null if the design has none. */
export function journeyToFeature(design: Design): string | null {
  const journeys: readonly Journey[] = [...design.journeys.values()];
  return (journeys.find(({ latencyTargets = [] }) => latencyTargets.length > 0) ?? journeys[0])?.id ?? null;
}
