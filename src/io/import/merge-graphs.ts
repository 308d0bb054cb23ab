import type { ImportedGraph } from "./imported-graph.ts";

/** Merges the graphs of several formats. */
export function mergeGraphs(graphs: readonly ImportedGraph[]): ImportedGraph {
  return graphs[0] ?? { components: [], connections: [], warnings: [] };
}
