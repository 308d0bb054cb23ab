import { catalog } from "#library/catalog.ts";
import { hasUnlimitedCapacity } from "#src/analysis/compile/resolve/vendor-defaults.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import type { ResourceReport } from "#src/core/results/resource-report.ts";
import { formatNumber, formatPercent, inSentence } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";

/** Returns "1.6 of 4 vCPUs". */
export function formatResourceUse({ used, available, unit }: ResourceReport): string {
  if (unit === "percent") return `${formatPercent(used / available)} in use`;
  const noun = available === 1 ? unit.replace(/(?<=PU|worker)s$/, "") : unit;
  return `${formatNumber(used, { digits: used < 1 ? 2 : 3 })} of ${formatNumber(available)} ${noun}`;
}

/** Explains a memory utilization above 100%. Returns null if everything fits. */
export function describeMemoryPressure(resources: readonly ResourceReport[]): string | null {
  const memory = resources.find(({ resource }) => resource === "memory");
  if (memory === undefined || memory.used <= memory.available) return null;
  const excess = formatPercent(1 - memory.available / memory.used);
  return resources.some(({ resource }) => resource === "disk-iops")
    ? `The working set exceeds memory, so ${excess} of it is read from disk.`
    : `${excess} of the data doesn't fit in memory.`;
}

/** True for a managed service that has no instance count to advise on. */
export function isVendorScaled(node: DesignNode | undefined): boolean {
  const [kind, settings] = [catalog.get(node?.kind ?? ""), node?.settings];
  if (node === undefined || kind === undefined || kind.check(settings).length > 0) return false;
  if (hasUnlimitedCapacity(node, kind)) return true;
  const service = kind.managedService(settings);
  if (service !== null) return !service.settings.includes("instances");
  const isOpaque = kind.deployment(settings) === null && kind.reliability(settings).basis === "service-level";
  return isOpaque && kind.serving(settings)?.instances === 1;
}

/** Returns "CPU" or "disk IOPS". Null for a configured capacity, or if one of the node's connections saturates first. */
export function saturatingResource({ nodes, breakingLoads }: HeadlineReport, id: string | null): string | null {
  const node = itemById(nodes, id);
  const limit = node?.resources?.find(({ title }) => title === node.limitingResource);
  const point = breakingLoads.find((each) => each.node === id);
  const isOwn = point?.resource === "servers" && point.waitsFor === undefined;
  return limit === undefined || limit.resource === "capacity" || !isOwn ? null : inSentence(limit.title);
}
