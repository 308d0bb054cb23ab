import { maxComparedOptions } from "#src/analysis/comparison/option-comparison.ts";
import type { Design } from "#src/core/design/document.ts";
import type { ComparisonQuery } from "#src/editor/session/ports.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { defineSlice } from "#src/editor/ui-store/ui-store.ts";

/** The proposals that the user chose to compare, most recent first. */
export const chosenProposalsSlice = defineSlice<readonly string[]>(() => []);

/** Returns the open proposal, the chosen ones, and then the first of the others, in the order of the switcher. */
export function comparedIds(stored: Design, openId: string | null, chosen: readonly string[]): readonly string[] {
  const all = [...stored.proposals.keys()];
  const ranked = [...new Set([openId ?? "", ...chosen, ...all])].filter((id) => stored.proposals.has(id));
  const compared = ranked.slice(0, maxComparedOptions);
  return all.filter((id) => compared.includes(id));
}

const objectIds = new WeakMap<object, number>();
let objectCount = 0;

/** An edit replaces the objects that it changes, so their identity stands for their content. */
export function identityOf(value: unknown): unknown {
  return typeof value === "object" && value !== null
    ? objectIds.getOrInsertComputed(value, () => ++objectCount)
    : value;
}

/** Only an export includes the notes, so that typing one doesn't restart the pane's comparison. */
export function proposalQuery(
  type: ComparisonQuery["type"],
  { stored, load }: Pick<SessionState, "stored" | "load">,
  ids: readonly string[],
): ComparisonQuery {
  const { proposals, text: _text, ...current } = stored;
  const compared = ids.map((id) => {
    const { name, change, note } = proposals.get(id) ?? {};
    // Any command on a proposal replaces its change with a copy, so identity doesn't work here.
    return [name, change, type === "exportedComparison" ? note : null];
  });
  return { type, load, ids, contentKey: JSON.stringify([Object.values(current).map(identityOf), compared]) };
}
