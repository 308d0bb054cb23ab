import type { ChangeLine } from "./design-change.ts";

/** Returns the first change and the number of other changes. Pass null if the changes aren't computed yet. */
export function summarizeChanges(changes: readonly ChangeLine[] | null): string {
  if (changes === null) return "…";
  const [first, ...others] = changes;
  if (first === undefined) return "Saved";
  const text = first.changeType === "gone" ? `Removed ${first.text.split(":")[0]}` : first.text;
  return others.length === 0 ? text : `${text} and ${others.length} more`;
}
