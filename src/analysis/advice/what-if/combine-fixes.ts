import { adjustsSplit, finalChange } from "#src/analysis/remedies/remedy.ts";
import { editKeys } from "#src/core/design/design-edit.ts";
import type { Settings } from "#src/core/design/document.ts";
import { isSubset, maxOf } from "#src/core/util/collections.ts";
import type { CandidateFix } from "./capacity-fixes.ts";

/** Leaves one fix for each change. Fixes that share a setting get the same value, so their order doesn't matter. */
export function combineFixes(
  earlier: readonly CandidateFix[],
  added: readonly CandidateFix[],
): readonly CandidateFix[] {
  const fixes = added.reduce(addFix, earlier);
  return fixes.map((fix) => withAgreedSettings(fix, [fix], fixes));
}

function addFix(fixes: readonly CandidateFix[], added: CandidateFix): readonly CandidateFix[] {
  const next = fixes.reduce(mergeIfSameChange, added);
  const isReplaced = ({ edit }: CandidateFix): boolean =>
    !next.isAhead && isSubset(editKeys(edit), editKeys(next.edit));
  return [...fixes.filter((fix) => !isReplaced(fix)), next];
}

/** For example, two consumers can each need more partitions of one stream. */
function mergeIfSameChange(next: CandidateFix, old: CandidateFix): CandidateFix {
  if (next.change === undefined || old.change === undefined) return next;
  const remedies = [...old.change.remedies, ...next.change.remedies];
  const isAdjustment = next.change.remedies.every((remedy) => adjustsSplit(remedy, remedies));
  if (old.change.key !== next.change.key && !isAdjustment) return next;
  const merged = {
    ...(isAdjustment ? old : next),
    title: finalChange(remedies).title,
    change: { ...old.change, remedies },
  };
  // A machine's name has no order, so the fix with the larger size comes last.
  const ordered = sizeOf(old) > sizeOf(next) ? [next, old] : [old, next];
  return withAgreedSettings(merged, [old, next], ordered);
}

function sizeOf({ change }: CandidateFix): number {
  return maxOf(change?.remedies ?? [], ({ size = 0 }) => size, 0);
}

/** Gives a fix the settings of `sources`, each with the largest or else the last value in `all`. */
function withAgreedSettings(
  fix: CandidateFix,
  sources: readonly CandidateFix[],
  all: readonly CandidateFix[],
): CandidateFix {
  const agreed = new Map<string, Settings>();
  for (const [id, settings] of sources.flatMap(({ edit }) => Object.entries(edit.nodeSettings ?? {})))
    for (const [key, own] of Object.entries(settings)) {
      const values = all.flatMap(({ edit }) => edit.nodeSettings?.[id]?.[key] ?? []);
      const value = typeof own === "number" ? maxOf(values, Number) : own && (values.at(-1) ?? own);
      agreed.set(id, { ...agreed.get(id), [key]: value });
    }
  return agreed.size === 0 ? fix : { ...fix, edit: { ...fix.edit, nodeSettings: Object.fromEntries(agreed) } };
}
