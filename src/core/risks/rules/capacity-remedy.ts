import type { PreparedAnalysis } from "#src/core/compile/analyze.ts";
import type { Finding } from "#src/core/component-api/rules/failure-rule.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { exceedsTarget, utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { isVendorLimit } from "#src/core/remedies/data-access.ts";
import { spreadKeys } from "#src/core/remedies/database-remedies.ts";
import { explainLimit } from "#src/core/remedies/explain-limit.ts";
import { firstRemedy } from "#src/core/remedies/remedy-catalog.ts";
import { RemedyContext } from "#src/core/remedies/remedy-context.ts";
import { capacityNeed, fixOf } from "#src/core/remedies/remedy-fix.ts";
import { hotShardAdvice } from "#src/core/remedies/scalable-nodes.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import { formatPercent, formatUtilization } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { StructureContext } from "../evaluation/structural-rule.ts";

const remedyContextOf = memoize((analysis: PreparedAnalysis): RemedyContext => new RemedyContext(analysis));

export function spreadKeysFix(analysis: PreparedAnalysis, id: string): Pick<Finding, "fix"> {
  const context = remedyContextOf(analysis);
  const remedy = spreadKeys(context, context.node(ownerId(id)));
  return remedy === null ? {} : { fix: fixOf(context.design, remedy) };
}

/** Returns the least disruptive remedy for a busy component as advice and a fix, or else the reason that it has none. */
export function capacityRemedy(
  { analysis, design }: StructureContext,
  row: NodeReport,
): Pick<Finding, "prevention" | "fix"> {
  const { quotaRemedy, isHotShard } = itemById(design.nodes, row.id) ?? {};
  if (isHotShard) return { prevention: hotShardAdvice, ...spreadKeysFix(analysis, row.id) };
  if (quotaRemedy) return quotaRemedy;
  const context = remedyContextOf(analysis);
  const node = context.node(row.id);
  const utilization = row.demandUtilization;
  const need = { ...capacityNeed(node, row, utilization), instances: row.instancesRecommended };
  if (!exceedsTarget(need.utilization) && need.instances === undefined)
    return { prevention: "Add capacity, or reduce the work per request." };
  // Assuming that a vendor has more capacity isn't a fix.
  const remedy = isVendorLimit(node) ? null : firstRemedy(context, need);
  if (remedy === null) return { prevention: explainLimit(analysis.compiled, row.id, "capacity") };
  const after = need.utilization * remedy.remaining;
  const result = exceedsTarget(after)
    ? `lower utilization to ${formatUtilization(after)}, as a first step`
    : `keep utilization below ${formatPercent(utilizationTarget)}`;
  return {
    prevention: `${remedy.title} to ${result}. ${remedy.tradeOff}`.trimEnd(),
    fix: fixOf(context.design, remedy),
  };
}
