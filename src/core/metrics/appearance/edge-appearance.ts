import { formatBatch, formatCalls } from "#src/core/assumptions/guessed-traffic.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { formatConditionOverrides } from "#src/core/metrics/format-condition.ts";
import type { AnalysisReport, EdgeReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { formatDurationMs, formatNumber, formatPercent } from "#src/core/util/format.ts";
import { loadStateOf } from "./node-appearance.ts";

export interface EdgeAppearance {
  /** The stroke width in canvas units. It grows with the logarithm of the call rate. */
  readonly width: number;
  /** Distinguishes sync calls, async calls, replication, and display-only connections without relying on color. */
  readonly strokeStyle: "solid" | "dashed" | "double" | "dotted";
  readonly state: "ok" | "near" | "over" | "unknown";
  /** The chip text, such as "miss 20%", "×3", or "timeout 200 ms". Empty if there's nothing to show. */
  readonly label: string;
}

export function edgeAppearance(
  design: Design,
  edge: DesignEdge,
  kindOf: (id: string) => ComponentKind | undefined,
  report: EdgeReport | undefined,
  target: NodeReport | undefined,
): EdgeAppearance {
  if (edge.drawnOnly === true)
    return { width: edgeWidth(0), strokeStyle: "dotted", state: "unknown", label: edge.name ?? "" };
  const mode = report?.mode ?? edgeSettingsOf(edge).mode ?? "synchronous";
  return {
    width: edgeWidth(report?.callsPerSecond ?? 0),
    strokeStyle: mode === "replication" ? "double" : mode === "asynchronous" ? "dashed" : "solid",
    state: target === undefined ? "unknown" : target.capacityPerSecond === null ? "ok" : loadStateOf(target),
    label: labelOf(design, edge, kindOf, report),
  };
}

/** Returns the appearance for a diagram without metrics: only the stroke style and the user's label. */
export function plainEdgeAppearance(edge: DesignEdge, appearance: EdgeAppearance): EdgeAppearance {
  return { ...appearance, width: 1.75, state: "unknown", label: edge.name ?? "" };
}

/** Returns the line width: 1.5 for up to 1 call/s, plus 0.6 for each tenfold increase, up to 5. */
export function edgeWidth(callsPerSecond: number): number {
  return Math.min(5, 1.5 + 0.6 * Math.max(0, Math.log10(Math.max(1, callsPerSecond))));
}

function labelOf(
  design: Design,
  edge: DesignEdge,
  kindOf: (id: string) => ComponentKind | undefined,
  report: EdgeReport | undefined,
): string {
  const settings = edgeSettingsOf(edge);
  const labels: string[] = [];
  if (edge.name !== undefined && edge.name !== "") labels.push(edge.name);
  const [condition, cacheId] = (report?.condition ?? "always").split(" of ");
  if (condition === "miss" || condition === "hit") {
    const cache = design.nodes.get(cacheId ?? "");
    const configuredHitRatio = cache === undefined ? null : (kindOf(cache.id)?.hitRatio(cache.settings ?? {}) ?? null);
    const hitRatio = report?.hitRatio ?? configuredHitRatio;
    // A proxy without a cache forwards every request, so a miss label would be misleading.
    if (configuredHitRatio !== 0) {
      labels.push(
        hitRatio === null
          ? condition
          : `${condition} ${formatPercent(condition === "hit" ? hitRatio : 1 - hitRatio, { digits: 2 })}`,
      );
    }
  } else if (condition === "read" || condition === "write" || condition === "fallback") {
    labels.push(`${condition === "fallback" ? "fallback" : `${condition}s`}`);
  }
  if (report !== undefined) labels.push(...formatConditionOverrides(design, report));
  if (edge.guessed !== undefined) labels.push(...confirmedLabels(design, edge));
  else if (typeof settings.calls === "number" && settings.calls !== 1) labels.push(`×${formatNumber(settings.calls)}`);
  if (settings.batch !== undefined && settings.batch > 1) labels.push(formatBatch(settings.batch));
  if (settings.endsLoop === true) labels.push("ends loop");
  if ((settings.callsPerTrip ?? 1) > 1) labels.push(`${settings.callsPerTrip} per trip`);
  if (typeof settings.work === "number" && settings.work !== 1) labels.push(`work ×${formatNumber(settings.work)}`);
  if (settings.optional === true) labels.push("may fail");
  if (settings.quorum !== undefined) labels.push(`quorum ${settings.quorum}`);
  if (settings.timeoutMs !== undefined) labels.push(`timeout ${formatDurationMs(settings.timeoutMs)}`);
  if (settings.retries !== undefined && settings.retries > 0)
    labels.push(settings.retries === 1 ? "1 retry" : `${settings.retries} retries`);
  if (settings.connectionPool !== undefined) labels.push(`pool ${settings.connectionPool}`);
  if (settings.circuitBreaker !== undefined && settings.circuitBreaker !== false) labels.push("breaker");
  return labels.join(", ");
}

/**
 * Returns labels for inferred settings that the user has confirmed, so that the connection still shows which requests
 * use it.
 */
function confirmedLabels(design: Design, { settings = {} }: DesignEdge): readonly string[] {
  const { condition, calls = 1, weight = 1 } = settings;
  if (calls !== 1) return [formatCalls(design, calls)];
  if (weight !== 1) return [`weight ${formatNumber(Number(weight))}`];
  return condition === "always" ? ["always"] : [];
}

/** Indexes node and edge reports by ID for lookups during rendering. */
export function indexReports(report: Pick<AnalysisReport, "nodes" | "edges"> | null): {
  readonly nodes: ReadonlyMap<string, NodeReport>;
  readonly edges: ReadonlyMap<string, EdgeReport>;
} {
  return {
    nodes: new Map(withReplicaLoads(report?.nodes ?? []).map((node) => [node.id, node])),
    edges: new Map(report?.edges.map((edge) => [edge.id, edge])),
  };
}
