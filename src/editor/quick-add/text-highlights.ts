import { unique } from "#src/core/util/collections.ts";
import type { TextPlan } from "#src/io/text-syntax/plan-text.ts";

export interface HighlightSpan {
  readonly from: number;
  readonly text: string;
  /** True if the span names an existing component. */
  readonly isKnown: boolean;
  /** True if the span has a parser warning. */
  readonly hasWarning: boolean;
}

/** Splits the text into spans at the boundaries of existing component names and warnings. */
export function splitHighlights(
  text: string,
  { mentions, warnings }: Pick<TextPlan, "mentions" | "warnings">,
): readonly HighlightSpan[] {
  const knownRanges = mentions.filter(({ isNew }) => !isNew).map(({ at }) => at);
  const warningRanges = warnings.map(({ at }) => at);
  const offsets = [0, text.length, ...[...knownRanges, ...warningRanges].flatMap(({ from, to }) => [from, to])];
  const boundaries = unique(offsets.filter((offset) => offset >= 0 && offset <= text.length)).sort((a, b) => a - b);
  return boundaries.slice(0, -1).map((from, index) => {
    const to = boundaries[index + 1] ?? text.length;
    const covers = (at: { readonly from: number; readonly to: number }) => at.from <= from && to <= at.to;
    return {
      from,
      text: text.slice(from, to),
      isKnown: knownRanges.some(covers),
      hasWarning: warningRanges.some(covers),
    };
  });
}
