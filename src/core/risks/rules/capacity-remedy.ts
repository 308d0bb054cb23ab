import { scaleOutFix } from "#src/core/component-api/rules/database/scale-out.ts";
import type { Finding } from "#src/core/component-api/rules/failure-rule.ts";
import { addInstancesFix } from "#src/core/component-api/rules/fixes.ts";
import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import { isDatabase } from "#src/core/sizing/data-access.ts";
import { formatMachineSize, machineOfSize, machineSettingsFor, machineSizes } from "#src/core/sizing/machine-size.ts";
import { hotShardAdvice } from "#src/core/sizing/scalable-nodes.ts";
import { formatCount, formatMultiple, formatPercent } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { StructureContext } from "../evaluation/structural-rule.ts";
import { diskReadFix } from "./memory-fixes.ts";
import { spreadKeysFix } from "./spread-keys-fix.ts";

type RemedyContext = Pick<StructureContext, "analysis" | "design">;
type Remedy = Pick<Finding, "prevention" | "fix">;

const goal = `keep utilization below ${formatPercent(utilizationTarget)}`;

/** Returns the advice that brings a node back to the utilization target, and a fix if one edit does that. */
export function capacityRemedy(context: RemedyContext, node: NodeReport): Remedy {
  const component = itemById(context.design.nodes, node.id);
  const factor = Math.max(node.offeredUtilization, node.unclippedUtilization) / utilizationTarget;
  // A node that isn't a component is a machine that several components share.
  if (component === undefined)
    return {
      prevention: `Use ${formatMultiple(factor)} the cores to ${goal}, or move a component to another machine.`,
    };
  const { quotaRemedy } = component;
  if (quotaRemedy !== null) return quotaRemedy;
  const spreadKeys = spreadKeysFix(context.design, node.id);
  if (spreadKeys !== null) return { prevention: hotShardAdvice, fix: spreadKeys };
  const resolved = context.analysis.compiled.resolved.nodeById.get(node.id);
  const limit = node.resources?.find(({ title }) => title === node.limitingResource);
  const memory = context.analysis.compiled.machineLimits?.get(resolved?.index ?? -1)?.memory;
  if (resolved !== undefined && memory && limit?.resource === "disk-iops" && factor > 1) {
    const fix =
      diskReadFix(resolved, component.name, limit, memory.used) ??
      scaleOutFix(component) ??
      addInstancesFix(component).fix;
    const prevention = `Writes and reads that miss memory use up the disk's IOPS. Add IOPS, memory, a cache, or shards to ${goal}.`;
    return { prevention, ...(fix && { fix }) };
  }
  const prevention = describeScalingOut(component, node);
  const fix = scaleOutFix(component) ?? addInstancesFix(component).fix;
  const isMetered = component.settings["billing"] === "requests" || component.kind === "serverless-function";
  const addsPartitions = component.callers.some(({ from }) => fix?.edit.nodeSettings?.[from.id]?.["partitions"]);
  if ((isMetered || addsPartitions) && fix !== undefined) return { prevention: `${fix.title} to ${goal}.`, fix };
  return fix === undefined ? scaleUp(context, component, factor, prevention) : { prevention, fix };
}

function describeScalingOut({ role, fixedInstances }: NodeFacts, node: NodeReport): string {
  const { instancesNeeded, instancesRecommended: count = instancesNeeded } = node;
  const purpose = (count ?? 0) > (instancesNeeded ?? 0) ? `${goal} and survive an instance failure` : goal;
  if (role !== "replica") return fixedInstances ?? `Run ${formatCount(count)} instances to ${purpose}.`;
  return instancesNeeded === null
    ? "Every replica applies every write, so more replicas don't help. Use a larger machine or more shards."
    : `Run ${formatCount(count)} replicas in total to ${purpose}.`;
}

/** Adds the scaling plan's larger machine to the advice for a database that can't scale out. */
function scaleUp({ analysis }: RemedyContext, component: NodeFacts, factor: number, prevention: string): Remedy {
  const { id, name, fixedInstances, isHotShard } = component;
  const database = analysis.compiled.resolved.nodeById.get(id);
  if (database === undefined || !isDatabase(database) || fixedInstances === undefined || isHotShard || factor <= 1)
    return { prevention };
  const [current = 0, ...larger] = machineSizes(database);
  if (larger.length === 0) return { prevention };
  const vcpus = larger.find((size) => size >= current * factor);
  if (vcpus === undefined)
    return { prevention: `${prevention} Even ${formatMachineSize(database, larger.at(-1))} wouldn't ${goal}.` };
  const [from, to] = [machineOfSize(database, current)?.id ?? current, formatMachineSize(database, vcpus)];
  return {
    prevention: `${prevention} Scale up from ${from} to ${to} to ${goal}, if the disks can keep up.`,
    fix: {
      title: `Move ${name} to ${to}`,
      edit: { nodeSettings: { [id]: machineSettingsFor(database, vcpus) } },
    },
  };
}
