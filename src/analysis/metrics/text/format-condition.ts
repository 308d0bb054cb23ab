import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import { unique } from "#src/core/util/collections.ts";

/** Longer lists of journeys are shown as a count. */
const maxNamedJourneys = 2;

/** Returns text such as "miss of Link cache; always for Search". */
export function formatEdgeCondition(design: Design, edge: EdgeReport): string {
  return [withCacheName(design, edge.condition), ...formatConditionOverrides(design, edge)].join("; ");
}

/** Describes the journeys that override the edge's condition: "always for Search". */
export function formatConditionOverrides(
  design: Design,
  { conditionByJourney = {} }: Pick<EdgeReport, "conditionByJourney">,
): readonly string[] {
  const overrides = Object.entries(conditionByJourney);
  return unique(overrides.map(([, condition]) => condition)).map((condition) => {
    const names = overrides.flatMap(([id, journeyCondition]) =>
      journeyCondition === condition ? [journeyPhrase(design, id)] : [],
    );
    const journeys = names.length > maxNamedJourneys ? `${names.length} journeys` : names.join(" and ");
    return `${withCacheName(design, condition)} for ${journeys}`;
  });
}

/** Replaces the cache ID in a condition such as "miss of link-cache" with the cache's name. */
function withCacheName(design: Design, condition: string): string {
  const [when = condition, cache] = condition.split(" of ", 2);
  return cache === undefined ? when : `${when} of ${nodeName(design, cache)}`;
}
