import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { resolveZones, zoneLosses, zonesDownIn } from "#src/analysis/compile/resolve/zone-losses.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";

/** Returns the longest time that a component taken down by the effects needs to fail over, or 0 if none can. */
export function longestFailoverMs(design: Design, catalog: Catalog, effects: readonly ScenarioEffect[]): number {
  const durations = effects.map(({ type, target = "" }) => {
    const node = type === "down" ? design.nodes.get(target) : undefined;
    const failover = node === undefined ? null : (catalog.get(node.kind)?.failover(node.settings ?? {}) ?? null);
    return failover === null ? 0 : failover.detectionMs + failover.promotionMs;
  });
  const zones = zonesDownIn(design, effects);
  const resolved = zones.length === 0 ? null : resolveZones(design, catalog);
  const losses = resolved === null ? [] : zoneLosses(resolved, zones);
  return Math.max(0, ...durations, ...losses.map(({ failoverMs }) => failoverMs ?? 0));
}
