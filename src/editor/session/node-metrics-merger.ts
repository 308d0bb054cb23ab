import {
  type LoadsReport,
  type NodeCanvasMetrics,
  type NodeLoad,
  withReplicaLoads,
} from "#src/core/results/loads-report.ts";
import { indexById } from "#src/core/util/collections.ts";
import { shareStructure } from "#src/core/util/structural-sharing.ts";
import type { AnalysisResponse } from "./ports.ts";

/** Metrics keyed by node ID. Unchanged entries keep their object identity, so that only changed nodes rerender. */
export type MetricsByNode = ReadonlyMap<string, NodeCanvasMetrics>;

/** Builds per-node canvas metrics from two worker responses: early utilizations, and then the full report. */
export function createNodeMetricsMerger() {
  /** Utilizations that arrived before their full report. */
  let earlyLoads: { readonly revision: number; readonly loads: LoadsReport } | null = null;
  return {
    /** Applies the utilizations that arrive before the full report. Availability keeps its old value. */
    withLoads(
      before: MetricsByNode,
      { revision, loads }: AnalysisResponse & { readonly type: "loads" },
    ): MetricsByNode {
      earlyLoads = { revision, loads };
      return reuseUnchanged(
        before,
        withReplicaLoads(loads.parts).map((row) => ({
          availability: before.get(row.id)?.availability ?? 1,
          ...pickLoadMetrics(row),
        })),
      );
    },
    /** Applies a full report. Load metrics that already arrived for a newer load take precedence. */
    withReport(
      before: MetricsByNode,
      { revision, load, report }: AnalysisResponse & { readonly type: "report" },
    ): MetricsByNode {
      if (earlyLoads?.revision !== revision || earlyLoads.loads.load === load) earlyLoads = null;
      const newer = indexById(withReplicaLoads(earlyLoads?.loads.parts ?? []));
      return reuseUnchanged(
        before,
        withReplicaLoads(report.nodes).map((node) => ({
          availability: node.availability,
          ...pickLoadMetrics(newer.get(node.id) ?? node),
        })),
      );
    },
  };
}

function pickLoadMetrics(row: NodeLoad): NodeLoad {
  const { id, arrivalsPerSecond, capacityPerSecond, demandPerSecond, demandUtilization, saturated } = row;
  const { autoSized, instances = null, blockedBy, blocksCallers } = row;
  const blocking = blockedBy === undefined ? blocksCallers && { blocksCallers } : { blockedBy };
  const count = autoSized && { instances, autoSized };
  return {
    id,
    arrivalsPerSecond,
    capacityPerSecond,
    demandPerSecond,
    demandUtilization,
    saturated,
    ...count,
    ...blocking,
  };
}

function reuseUnchanged(before: MetricsByNode, after: readonly NodeCanvasMetrics[]): MetricsByNode {
  return new Map(after.map((metrics) => [metrics.id, shareStructure(before.get(metrics.id), metrics)]));
}
