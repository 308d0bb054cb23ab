import { diffArrays } from "diff";
import type { Change } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { keyBy } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";

/**
 * Adapts a change to a design whose wording was edited concurrently. If both edit a line, the change wins. That loses
 * only wording, because the records decide what the text says.
 */
export function mergeWording({ text: current = {} }: Design, change: Change): Change {
  const { text, ...others } = change;
  if (text === undefined || sameJson(current, text.before)) return change;
  const { before, after } = text;
  if (after.lines === undefined) return others;
  if (before.lines === undefined || current.lines === undefined) return change;
  const original = slotsOf(before.lines, before.lines);
  const theirs = slotsOf(before.lines, current.lines);
  const lines = slotsOf(before.lines, after.lines).flatMap((ours, index) => {
    const other = theirs[index] ?? [];
    if (sameJson(ours, original[index]) || sameJson(ours, other)) return other;
    return index % 2 === 0 ? [...other, ...ours] : ours;
  });
  const ids = keyBy(
    [current, after].flatMap((side) => side.ids ?? []),
    (entry) => entry.inText,
  );
  return { ...others, text: { before: current, after: { lines, ids: [...ids.values()] } } };
}

/** Odd slots have the lines that replace each original line. Even slots have the lines added between them. */
function slotsOf(before: readonly string[], after: readonly string[]): readonly string[][] {
  const slots: string[][] = [[]];
  let isReplacing = false;
  for (const { value, added, removed } of diffArrays([...before], [...after])) {
    if (added) slots.at(isReplacing ? -2 : -1)?.push(...value);
    else for (const line of value) slots.push(removed ? [] : [line], []);
    isReplacing = removed;
  }
  return slots;
}
