import { knownSettingTest } from "#src/analysis/compile/default-inputs.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { storedAsDisplayed } from "#src/core/component-api/displayed-settings.ts";
import { presetOf } from "#src/core/component-api/matching-preset.ts";
import { put } from "#src/core/design/commands/command-result.ts";
import { type SetSettingArgs, setRange, setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design, DesignNode, JsonValue } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import type { InputReference } from "#src/core/results/likely-ranges.ts";
import type { RequestWork } from "#src/core/results/resource-report.ts";
import { succeed } from "#src/core/util/result.ts";
import { type EnteredSetting, enterSetting } from "./enter-setting.ts";

/** Returns the value that the user set in place of a default or a fitted value, or undefined if there's none. */
export function userValueOf(
  design: Design,
  catalog: Catalog,
  { of, id, setting }: InputReference,
  work?: RequestWork,
): JsonValue | undefined {
  if (of === "requirements") return design.requirements.peakFactor;
  if (of === "edge") return userSettings(design.edges.get(id) ?? {})[setting];
  const node = of === "node" ? design.nodes.get(id) : undefined;
  const kind = catalog.get(node?.kind ?? "");
  if (!node?.settings || !kind || !knownSettingTest(node, presetOf(node, kind))(setting)) return undefined;
  return storedAsDisplayed(kind, node.settings, work)[setting];
}

/**
 * Sets a component's setting so that it counts as exact. A value that equals its preset's still counts as a default,
 * so it also gets a range of zero width.
 */
export const setExactValue: Command<SetSettingArgs & EnteredSetting & { readonly catalog: Catalog }> = (
  design,
  args,
) => {
  const { id, key, kinds, catalog } = args;
  const set = enterSetting(design, args);
  if (!set.ok || userValueOf(set.value, catalog, { of: "node", id, setting: key }) !== undefined) return set;
  const value = Number(set.value.nodes.get(id)?.settings?.[key]);
  return setRange(set.value, { of: "nodes", id, key, range: [value, value], kinds });
};

/** Reverts `setExactValue`. Resetting the setting instead would lose a preset's value or a fitted one. */
export const restoreValue: Command<Omit<SetSettingArgs, "value"> & { readonly original: DesignNode | undefined }> = (
  design,
  args,
) => {
  const { original, id, key } = args;
  const value = original?.settings?.[key];
  const set = (value === undefined ? enterSetting : setSetting)(design, { ...args, value });
  const reset = set.ok ? setRange(set.value, { ...args, of: "nodes", range: undefined }) : set;
  const node = reset.ok ? reset.value.nodes.get(id) : undefined;
  if (node === undefined || original === undefined) return reset;
  const marks = (["guessed", "calibrated", "estimated"] as const)
    .filter((mark) => original[mark]?.[key] !== undefined)
    .map((mark) => [mark, { ...node[mark], [key]: original[mark]?.[key] }]);
  return succeed({ ...design, nodes: put(design.nodes, { ...node, ...Object.fromEntries(marks) }) });
};
