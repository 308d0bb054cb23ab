import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import { dataNodesBehind } from "#src/analysis/compile/resolve/holder-nodes.ts";
import { primaryOf } from "#src/analysis/compile/resolve/replica-reads.ts";
import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { shardCountOf } from "#src/analysis/compile/resolve/shard-access.ts";
import { isVendorLimit } from "#src/analysis/remedies/data-access.ts";
import { spreadKeys } from "#src/analysis/remedies/database-remedies.ts";
import type { DataRemedy } from "#src/analysis/remedies/entity-remedies.ts";
import { explainLimit } from "#src/analysis/remedies/explain-limit.ts";
import { firstRemedy } from "#src/analysis/remedies/remedy-catalog.ts";
import { RemedyContext } from "#src/analysis/remedies/remedy-context.ts";
import { capacityNeed, fixOf } from "#src/analysis/remedies/remedy-fix.ts";
import { hotShardAdvice } from "#src/analysis/remedies/scalable-nodes.ts";
import { changeShardKey } from "#src/analysis/remedies/shard-key-remedies.ts";
import {
  busiestWork,
  describeUneven,
  mostUneven,
  type ShardTraffic,
  shardTrafficOf,
} from "#src/analysis/remedies/shard-traffic.ts";
import type { Finding } from "#src/core/component-api/rules/failure-rule.ts";
import { entityName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { exceedsTarget, utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import { capitalize, formatPercent, formatUtilization } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { StructureContext } from "../evaluation/structural-rule.ts";

const remedyContextOf = memoize((analysis: PreparedAnalysis): RemedyContext => new RemedyContext(analysis));

/** Returns a remedy as an object to spread into a finding. It's empty if there's no remedy. */
export function remedyFix(
  { stored }: StructureContext,
  find: (context: RemedyContext) => DataRemedy | null,
): Pick<Finding, "fix"> {
  const context = remedyContextOf(stored);
  const remedy = find(context);
  return remedy === null ? {} : { fix: fixOf(context.design, remedy) };
}

/** Returns the database that a shard, a replica, or a shard router belongs to. */
function databaseOf(context: RemedyContext, id: string): ResolvedNode {
  const { resolved } = context.compiled;
  const node = context.node(ownerId(id));
  return primaryOf(resolved, node.kind.role === "router" ? (dataNodesBehind(resolved, node)[0] ?? node) : node);
}

export function spreadKeysFix(structure: StructureContext, id: string): Pick<Finding, "fix"> {
  return remedyFix(
    structure,
    (context) =>
      spreadKeys(context, context.node(ownerId(id))) ?? changeShardKey(context, databaseOf(context, id), isKeyed),
  );
}

export const isKeyed = ({ isScattered }: ShardTraffic): boolean => !isScattered;

/** Returns the entity whose shard key loads a database most unevenly, and a sentence that says why. */
export function findShardCause(
  { stored, report }: StructureContext,
  id: string,
  filter: (traffic: ShardTraffic) => boolean = () => true,
): { readonly entity: string; readonly text: string } | null {
  if (report.data.entities === undefined) return null;
  const context = remedyContextOf(stored);
  const database = databaseOf(context, id);
  const [traffic, shards] = [shardTrafficOf(context, database), shardCountOf(context.compiled.resolved, database)];
  const cause = mostUneven(traffic.filter(filter), shards);
  if (cause?.entity == null) return null;
  const share = formatPercent(busiestWork([cause], shards) / busiestWork(traffic, shards), { digits: 2 });
  const effect = cause.isScattered ? `, which is ${share} of the load` : "";
  return { entity: entityName(cause.entity), text: `${capitalize(describeUneven(context, cause))}${effect}.` };
}

/** Returns the least disruptive remedy for a busy component as advice and a fix, or else the reason that it has none. */
export function capacityRemedy(structure: StructureContext, row: NodeReport): Pick<Finding, "prevention" | "fix"> {
  const { stored, design } = structure;
  const { quotaRemedy, isHotShard } = itemById(design.nodes, row.id) ?? {};
  // If its entities explain a hot shard, the catalog knows which remedies help.
  if (isHotShard && findShardCause(structure, row.id) === null)
    return { prevention: hotShardAdvice, ...spreadKeysFix(structure, row.id) };
  if (quotaRemedy) return quotaRemedy;
  const context = remedyContextOf(stored);
  const node = context.node(row.id);
  const utilization = row.demandUtilization;
  const need = { ...capacityNeed(node, row, utilization), instances: row.instancesRecommended };
  if (!exceedsTarget(need.utilization) && need.instances === undefined)
    return { prevention: "Add capacity, or reduce the work per request." };
  // Assuming that a vendor has more capacity isn't a fix.
  const remedy = isVendorLimit(node) ? null : firstRemedy(context, need);
  if (remedy === null)
    return { prevention: isHotShard ? hotShardAdvice : explainLimit(stored.compiled, row.id, "capacity") };
  const after = need.utilization * remedy.remaining;
  const result = exceedsTarget(after)
    ? `lower utilization to ${formatUtilization(after)}, as a first step`
    : `keep utilization below ${formatPercent(utilizationTarget)}`;
  return {
    prevention: `${remedy.title} to ${result}. ${remedy.tradeOff}`.trimEnd(),
    fix: fixOf(context.design, remedy),
  };
}
