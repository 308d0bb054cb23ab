import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { addUnits } from "#src/analysis/remedies/raise-limits.ts";
import { RemedyContext } from "#src/analysis/remedies/remedy-context.ts";
import { fixOf } from "#src/analysis/remedies/remedy-fix.ts";
import { createTrial } from "#src/analysis/remedies/usages.ts";
import { evaluateVariant, type Variant } from "#src/analysis/what-if/variant.ts";
import type { PlannedUnits } from "./instance-plan.ts";

/** A function's concurrency depends on its callees, so raising one quota can reveal the demand on another. */
const maxRounds = 4;

/** Raises the units and quotas of managed services until they meet the utilization target or a hard limit. */
export function sizeUnits(
  today: Variant,
  catalog: Catalog,
  maxUtilization: number,
): { readonly sized: Variant; readonly unitChanges: readonly PlannedUnits[] } {
  let [sized, changes] = [today, new Map<string, PlannedUnits>()];
  for (let round = 0; round < maxRounds; round++) {
    const [context, raised] = [new RemedyContext(sized), new Map(changes)];
    let { design } = sized;
    for (const [key, usage] of createTrial(sized).usages()) {
      const isOver = usage.resource === "capacity" && Number.isFinite(usage.utilization);
      const remedy = isOver ? addUnits(context, context.node(usage.node), { ...usage, target: maxUtilization }) : null;
      if (remedy === null || remedy.remaining >= 1) continue;
      const settings = { ...raised.get(key)?.settings, ...fixOf(sized.design, remedy).edit.nodeSettings?.[usage.node] };
      raised.set(key, { node: usage.node, title: remedy.title, settings });
      design = remedy.apply(design);
    }
    const next = design === sized.design ? null : evaluateVariant({ design, catalog }, {}, today.load);
    if (next === null) break;
    [sized, changes] = [next, raised];
  }
  return { sized, unitChanges: [...changes.values()] };
}
