import { actionSubject, formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { groupBy, unique } from "#src/core/util/collections.ts";

/** Returns one fix for several components, if each fix changes only the settings of a different one. */
export function combineFixes(fixes: readonly Fix[]): Fix | undefined {
  const settings = fixes.flatMap(({ edit }) => Object.entries(edit.nodeSettings ?? {}));
  const changesOnlySettings = fixes.every(({ edit }) => Object.keys(edit).join() === "nodeSettings");
  const nodeSettings = Object.fromEntries(settings);
  if (fixes.length < 2 || !changesOnlySettings || Object.keys(nodeSettings).length < settings.length) return undefined;
  const titles = [...groupBy(fixes, ({ action, title }) => action ?? title)].map(([action, alike]) => {
    return `${action} ${formatNameList(unique(alike.map(actionSubject)), 4)}`.trim();
  });
  const clauses = titles.map((title, index) => (index === 0 ? title : title.charAt(0).toLowerCase() + title.slice(1)));
  return { title: clauses.join("; "), edit: { nodeSettings } };
}
