import { describeType, nodeCaption } from "#src/core/appearance/node-appearance.ts";
import { drawnReaders, withoutReplacedStandbys } from "#src/core/compile/resolve/replica-topology.ts";
import { nodeName } from "#src/core/design/names.ts";
import { describeUtilization } from "#src/core/metrics/utilization-text.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { indexById } from "#src/core/util/collections.ts";
import type { ReportContext } from "./report-context.ts";

/**
 * Describes each component on one line, for chats and LLM prompts: "Redirect API: service, 4 instances, 54% utilization →
 * Link cache, Link router".
 */
export function describeComponents({
  design,
  catalog,
  report,
}: Pick<ReportContext, "design" | "catalog" | "report">): readonly string[] {
  const metrics = indexById(withReplicaLoads(report.nodes));
  const calleesBySource = new Map<string, Set<string>>();
  for (const { source, target } of design.edges.values())
    calleesBySource.set(source, (calleesBySource.get(source) ?? new Set<string>()).add(nodeName(design, target)));
  return [...design.nodes.values()].flatMap((node) => {
    const kind = catalog.get(node.kind);
    if (kind === undefined || kind.isContainer) return [];
    const row = metrics.get(node.id);
    const type = describeType(
      kind,
      nodeCaption(withoutReplacedStandbys(node, drawnReaders(design, catalog, node.id)), kind, row?.instances),
    );
    const utilization =
      row?.capacityPerSecond == null || row.demandUtilization === 0 ? "" : `, ${describeUtilization(design, row)}`;
    const targets = [...(calleesBySource.get(node.id) ?? [])].join(", ");
    return [`${nodeName(design, node.id)}: ${type}${utilization}${targets === "" ? "" : ` → ${targets}`}`];
  });
}
