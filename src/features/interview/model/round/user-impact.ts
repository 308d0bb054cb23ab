import type { ExpectedAnswer } from "./follow-up-question.ts";

const options = ["Nothing", "Higher latency", "Some requests fail", "An entire journey fails"];
const optionIndexes = { nothing: 0, waiting: 1, failures: 2, standstill: 3 } as const;
export type UserImpact = keyof typeof optionIndexes;

/**
 * Builds the expected answer to "What do users see?" The first argument is the best answer, and the others are also
 * accepted.
 */
export const userImpactAnswer = (...right: readonly UserImpact[]): ExpectedAnswer => ({
  type: "choice",
  options,
  right: right.map((impact) => optionIndexes[impact]),
});

/** Users don't notice if latency grows by less than 1.2×, and always notice if it grows by more than 2×. */
const [minNoticeableFactor, obviousFactor] = [1.2, 2];

export function classifyLatencyImpact(
  beforeMs: number | null,
  afterMs: number | null,
  missesTarget: boolean,
): readonly UserImpact[] {
  const factor = beforeMs === null || afterMs === null ? 1 : afterMs / beforeMs;
  if (missesTarget || factor > obviousFactor) return ["waiting"];
  return factor > minNoticeableFactor ? ["waiting", "nothing"] : ["nothing"];
}
