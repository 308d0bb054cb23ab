import type { LikelyRanges as RangesReport } from "#src/core/results/likely-ranges.ts";
import { definedFields } from "#src/core/util/collections.ts";
import type { LikelyRanges } from "../types.ts";

export function likelyJson(likely: RangesReport): LikelyRanges {
  return {
    maxPerSecond: likely.maxPerSecond,
    maxThroughputPerSecond: likely.maxThroughputPerSecond,
    p99Ms: likely.p99Ms,
    overloadChance: likely.overloadChance,
    availability: likely.availability,
    answeredRatio: likely.answeredRatio,
    monthlyCost: likely.monthlyCost,
    journeys: likely.journeys.map((journey) => ({
      id: journey.id,
      p99Ms: journey.p99Ms,
      overloadChance: journey.overloadChance,
      availability: journey.availability,
      answeredRatio: journey.answeredRatio,
      targets: journey.targets,
    })),
    inputs: likely.inputs,
    ...definedFields({ note: likely.note }),
  };
}
