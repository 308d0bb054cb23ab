import type { ImportedComponent } from "#src/io/import/imported-graph.ts";
import { indexBy, omitUndefined } from "./collections.ts";
import { activeCallers, hasTier, isActive, type Member, updateCall } from "./workload-graph.ts";

const numberSuffix = /[-_.]?\d{1,4}$/;

/**
 * Groups the numbered members of a cluster, such as "redis-1" and "redis-2", and splits each caller's requests among
 * them. They're a cluster if one variable lists several of them. Otherwise "db1" and "db2" might store different data.
 */
export function groupClusters(members: readonly Member[]): ImportedComponent[] {
  const numbered = members.filter(
    (member) =>
      isActive(member) && hasTier(member, "store", "broker", "platform") && numberSuffix.test(member.workload.name),
  );
  const candidates = indexBy(numbered, ({ workload, kind }) => [`${workload.key.replace(numberSuffix, "")} ${kind}`]);
  return [...candidates].flatMap(([id, cluster]) => {
    const targetsByCaller = indexBy(cluster, ({ callers }) => callers);
    const isListed = [...targetsByCaller].some(([caller, targets]) => {
      const variables = targets.flatMap((target) => [...new Set(caller.calls.get(target)?.variables)]);
      return new Set(variables).size < variables.length;
    });
    const [first] = cluster;
    if (first === undefined || !isListed) return [];
    for (const [caller, targets] of targetsByCaller) {
      // A consumer gets all the messages of each broker.
      const isIdle = caller.workload.exposure === undefined && activeCallers(caller).length === 0;
      const consumes = (target: Member): boolean =>
        target.tier === "broker" && (isIdle || caller.calls.get(target)?.consumerEvidence !== undefined);
      if (targets.length < 2 || caller.tier === "router" || targets.some(consumes)) continue;
      for (const target of targets) updateCall(caller, target, { fraction: 1 / targets.length });
    }
    const { name, parent } = first.workload;
    const key = `(cluster ${id})`;
    for (const { workload } of cluster) workload.parent = key;
    const groupName = `${name.replace(numberSuffix, "").replace(/[-_]?(?:node|cluster)$/, "")} cluster`.trim();
    return [{ key, name: groupName, isGroup: true, kind: "boundary", ...omitUndefined({ parent }) }];
  });
}
