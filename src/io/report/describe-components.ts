import { describeType, machineCount, nodeCaption } from "#src/analysis/appearance/node-appearance.ts";
import { zoneAndRegion } from "#src/analysis/compile/resolve/network-distance.ts";
import { drawnReaders, withoutReplacedStandbys } from "#src/analysis/compile/resolve/replica-topology.ts";
import { resolveZones } from "#src/analysis/compile/resolve/zone-losses.ts";
import { runsInZones } from "#src/analysis/compile/resolve/zone-placement.ts";
import { describeUtilization } from "#src/analysis/metrics/text/utilization-text.ts";
import { joinClauses } from "#src/core/component-api/captions.ts";
import { nodeName } from "#src/core/design/names.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { descending, indexById, unique } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { type Blocks, caption, heading, list, strong } from "./document.ts";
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
  const outgoing = Map.groupBy(design.edges.values(), ({ source }) => source);
  return [...design.nodes.values()].flatMap((node) => {
    const kind = catalog.get(node.kind);
    if (kind === undefined || kind.isContainer || node.shape) return [];
    const row = metrics.get(node.id);
    const sized = withoutReplacedStandbys(node, drawnReaders(design, catalog, node.id));
    const type = describeType(kind, nodeCaption(sized, kind, row?.instances));
    const utilization =
      row?.capacityPerSecond == null || row.demandUtilization === 0 ? "" : `, ${describeUtilization(design, row)}`;
    const targets = unique((outgoing.get(node.id) ?? []).map(({ target }) => nodeName(design, target))).join(", ");
    return [`${nodeName(design, node.id)}: ${type}${utilization}${targets === "" ? "" : ` → ${targets}`}`];
  });
}

/** Lists the cards' captions by platform and location. A table would take half a page from the other sections. */
export function deploymentSection({ design, catalog, report }: ReportContext, maxCount: number): Blocks {
  const [metrics, resolved] = [indexById(withReplicaLoads(report.nodes)), resolveZones(design, catalog)];
  const all = (resolved?.nodes ?? []).flatMap((each) => {
    const [{ kind }, node, placement] = [each, design.nodes.get(each.node.id), resolved?.placements?.get(each.index)];
    if (node === undefined || node.shape || kind.isContainer || each.isLabel) return [];
    if (kind.role === "source" || kind.role === "external") return [];
    const sized = withoutReplacedStandbys(node, drawnReaders(design, catalog, node.id));
    const [instances, { zone, region }] = [metrics.get(node.id)?.instances, zoneAndRegion(design, node)];
    const count = runsInZones(each) ? machineCount(sized, kind, instances) : 0;
    const spread = placement ? formatQuantity(Math.min(placement.zones.length, count), "zone") : "Zones not set";
    const zones = zone ? nodeName(design, zone) : count > 0 ? spread : "Managed";
    const hosting = kind.deployment(node.settings)?.hosting;
    const product = kind.products.find(({ id }) => id === node.settings?.["productId"]);
    const platform = hosting?.vendor ? hosting.title : "";
    const location = joinClauses(platform, region ? nodeName(design, region) : "", zones);
    const name = nodeName(design, node.id);
    // A managed service has no machines, so its product is what's deployed.
    const service = count > 0 ? "" : (kind.managedService(node.settings)?.title ?? product?.title ?? "");
    const details = nodeCaption(sized, kind, instances).replace(/^Managed(, |$)/, "");
    const isNamed = [name, details].some((text) => text.includes(service)) || details === node.product;
    return { name, size: joinClauses(isNamed ? "" : service, details), location, count };
  });
  const shown = all.toSorted(descending(({ count }) => count)).slice(0, maxCount);
  const locations = [...Map.groupBy(shown, ({ location }) => location)].sort(([a], [b]) => (a < b ? -1 : 1));
  const items = locations.map(([location, rows]) =>
    [...Map.groupBy(rows, ({ size }) => size.replace(/(?<=\d|×) /g, "\u00a0"))].flatMap(([size, same], index) => [
      index === 0 ? `${location}: ` : " · ",
      strong(same.map(({ name }) => name).join(", ")),
      size === "" ? "" : ` (${same.length > 1 ? "each: " : ""}${size})`,
    ]),
  );
  const omitted = all.length > maxCount ? `The full report lists ${all.length - maxCount} more.` : "";
  return items.length === 0 ? [] : [heading(2, "Deployment"), ...list(items), ...caption(omitted)];
}
