import type { Design } from "#src/core/design/document.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import type { LikelyRanges } from "#src/core/results/likely-ranges.ts";

const maxNodes = 150;

export const tooLarge: LikelyRanges = {
  ...{ maxPerSecond: null, maxThroughputPerSecond: null, p99Ms: null, availability: null, answeredRatio: null },
  ...{ monthlyCost: null, overloadChance: 0, journeys: [], inputs: [] },
  note: "Likely ranges are left out because this design takes too much computation.",
};
const unsolved: LikelyRanges = {
  ...tooLarge,
  note: "Likely ranges are left out because this design has no steady state.",
};

/** Returns the result for a design that gets no ranges, or else null. It's cheap enough for the editor's main thread. */
export function omittedRanges(design: Design, report: HeadlineReport): LikelyRanges | null {
  if (report.isUnsolved === true) return unsolved;
  return design.nodes.size > maxNodes || report.loadLimit?.isUpperBound === true ? tooLarge : null;
}
