import { actionSubject, formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { areIndependent, mergeEdits } from "#src/core/design/design-edit.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { keyBy, unique } from "#src/core/util/collections.ts";

/** Returns one fix for several different ones, unless two of them change the same value. */
export function combineFixes(given: readonly Fix[]): Fix | undefined {
  // Members of a set can have different risks and the same fix.
  const fixes = [...keyBy(given, ({ edit }) => JSON.stringify(edit)).values()];
  const edits = fixes.map(({ edit }) => edit);
  if (fixes.length < 2 || !areIndependent(edits)) return undefined;
  const titles = [...Map.groupBy(fixes, ({ action, title }) => action ?? title)].map(([action, alike]) => {
    return `${action} ${formatNameList(unique(alike.map(actionSubject)), 4)}`.trim();
  });
  const clauses = titles.map((title, index) => (index === 0 ? title : title.charAt(0).toLowerCase() + title.slice(1)));
  return { title: clauses.join("; "), edit: mergeEdits(edits) };
}
