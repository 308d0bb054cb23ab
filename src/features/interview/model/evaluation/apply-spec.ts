import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { mapValues } from "#src/core/util/collections.ts";

/**
 * Overrides the rates, SLOs, and consistency of matching journeys with the question's values, and leaves the rest of
 * the design unchanged. This way, a wrong estimate doesn't penalize the design, and lowering a rate doesn't improve the
 * score.
 */
export function applySpec(design: Design, spec: Design): Design {
  const journeys = mapValues(design.journeys, (journey) => {
    const required = spec.journeys.get(journey.id);
    return required === undefined
      ? journey
      : { ...omit(required, "route"), source: journey.source, ...(journey.route && { route: journey.route }) };
  });
  return { ...design, requirements: { ...design.requirements, ...spec.requirements }, journeys };
}
