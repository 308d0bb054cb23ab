import { omit } from "#src/core/design/commands/command-result.ts";
import type { Draft } from "../design-draft.ts";
import type { ParsedText, TextRange } from "../parsed-text.ts";

/**
 * Marks the components whose typed rate has no effect, and clears the mark of those that the text gives a rate.
 * @param ids the node ID of each parsed component
 */
export function markUnreadRates(
  parsed: ParsedText,
  ids: readonly string[],
  lost: readonly TextRange[],
  draft: Draft,
): void {
  for (const [index, { rates }] of parsed.nodes.entries()) {
    const node = draft.nodes.get(ids[index] ?? "");
    if (rates && node?.unreadRate) draft.nodes.set(node.id, omit(node, "unreadRate"));
  }
  const [firstNode] = draft.nodes.values();
  for (const at of lost) {
    const node = draft.nodes.get(ids[ownerIndexOf(parsed, at)] ?? "") ?? firstNode;
    if (node !== undefined) draft.nodes.set(node.id, { ...node, unreadRate: true });
  }
}

/** A rate belongs to the source of its journey header or its label, or else to the last component that starts before it ends. */
function ownerIndexOf({ nodes, arrows, journeys = [] }: ParsedText, { from, to }: TextRange): number {
  const hasRate = (range: TextRange | undefined): boolean =>
    range !== undefined && range.from <= from && from < range.to;
  const block = journeys.find(({ at }) => hasRate(at));
  const arrow = arrows.find((each) => each.to?.some(({ nodeIndex }) => hasRate(nodes[nodeIndex]?.labelAt)));
  const sender = block?.sourceIndex ?? arrow?.from?.[0]?.nodeIndex;
  return sender ?? nodes.findLastIndex(({ at, span = at }) => span.from < to);
}
