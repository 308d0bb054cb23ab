import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { formatUnits } from "#src/core/component-api/captions.ts";
import { availableUnits, changeUnits, describeHardLimit } from "#src/core/component-api/managed-service.ts";
import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import type { Settings } from "#src/core/design/document.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { descending } from "#src/core/util/collections.ts";
import { formatNumber, formatPercent } from "#src/core/util/format.ts";

/** Raises each of a managed service's units that's above the utilization target. Null if none is. */
export function quotaRemedyOf({ quotas = [] }: ResolvedNode, { name, today }: NodeFacts): NodeFacts["quotaRemedy"] {
  const exceeded = quotas
    .map((quota) => ({
      ...quota,
      utilization: today.resources?.find((row) => row.title === quota.title)?.utilization ?? 0,
    }))
    .filter(({ utilization }) => utilization > utilizationTarget && Number.isFinite(utilization))
    .sort(descending(({ utilization }) => utilization))
    .filter((quota, index, all) => all.findIndex(({ control }) => control === quota.control) === index);
  const raises = exceeded.map((quota) => {
    const needed = (quota.control.value * quota.utilization) / utilizationTarget;
    return { ...quota, needed, value: availableUnits(quota.control, needed) };
  });
  const [first, ...others] = raises;
  if (first === undefined) return null;
  const { control, unit, limit, utilization, users } = first;
  const sharing = users.length > 1 ? `, shared by ${users.length} components` : "";
  const usage = `${first.title}: ${formatNumber(utilization * limit)} of ${formatNumber(limit)} ${unit}${sharing}.`;
  if (first.value < control.value * utilization || first.value === control.value)
    return { prevention: `${describeHardLimit(control, name)} ${usage}` };
  const nodeSettings: Record<string, Settings> = {};
  for (const raise of raises)
    for (const id of raise.users)
      nodeSettings[id] = { ...nodeSettings[id], ...changeUnits(raise.control, raise.value, name).settings };
  const more = others.map((raise) => ` and ${formatUnits(raise.value, ...raise.control.nouns)}`).join("");
  const { title } = changeUnits(control, first.value, users.length > 1 ? "the region" : name, more);
  const goal = first.value >= first.needed ? ` to keep utilization below ${formatPercent(utilizationTarget)}` : "";
  const alternative = control.alternative === undefined ? "" : ` ${control.alternative}`;
  return { prevention: `${title}${goal}.${alternative} ${usage}`, fix: { title, edit: { nodeSettings } } };
}
