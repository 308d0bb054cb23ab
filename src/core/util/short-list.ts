import { formatCount } from "./format.ts";
import { joinWithAnd } from "./intl-text.ts";

/** Formats a list of names and truncates a long one: "A, B, C, and 2 more." */
export function formatShortList(names: readonly string[]): string {
  const more = names.length - 3;
  return more <= 1 ? joinWithAnd(names) : `${names.slice(0, 3).join(", ")}, and ${formatCount(more)} more`;
}
