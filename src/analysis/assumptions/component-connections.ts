import { catalog } from "#library/catalog.ts";
import { createSketch, type SketchNode } from "#src/analysis/inference/sketch.ts";
import { findMisleadingArrows } from "#src/analysis/sets/misleading-arrows.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { indexById, lookUpAll } from "#src/core/util/collections.ts";

type Index = ReadonlyMap<string, readonly DesignEdge[]>;

/** Caches edges by endpoint. Every guess checks its neighbors, so scanning all edges each time would be quadratic. */
const indexes = { source: new WeakMap<Design["edges"], Index>(), target: new WeakMap<Design["edges"], Index>() };

/** Returns the connections with traffic that have this component as their source or target. */
export function callsAt({ edges }: Design, end: "source" | "target", id: string): readonly DesignEdge[] {
  const cached = indexes[end].get(edges);
  if (cached !== undefined) return cached.get(id) ?? [];
  const index = Map.groupBy(
    [...edges.values()].filter(({ drawnOnly }) => drawnOnly !== true),
    (edge) => edge[end],
  );
  indexes[end].set(edges, index);
  return index.get(id) ?? [];
}

/** Returns a component and its outgoing calls as the inference rules see them. */
export function sketchCaller(design: Design, id: string): SketchNode | undefined {
  const { heartbeats } = findMisleadingArrows(design, catalog);
  const edges = callsAt(design, "source", id).filter((edge) => !heartbeats.has(edge.id));
  const nodes = lookUpAll(design.nodes, [id, ...edges.map(({ target }) => target)]);
  const neighbors = {
    nodes: indexById(nodes),
    edges: indexById(edges),
  };
  return createSketch({ ...design, ...neighbors }, []).nodes.get(id);
}
