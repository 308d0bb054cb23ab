import type { Design, Problem } from "#src/core/design/document.ts";

const modeledDesigns = new WeakMap<Design, Design>();

/**
 * Returns the design without its display-only edges, which add no load, loops, or failures. The result is memoized, and
 * is the input object if there are no such edges.
 */
export function modeledDesign(design: Design): Design {
  const cached = modeledDesigns.get(design);
  if (cached !== undefined) return cached;
  const modeledEdges = [...design.edges].filter(([, { drawnOnly }]) => drawnOnly !== true);
  const result = modeledEdges.length === design.edges.size ? design : { ...design, edges: new Map(modeledEdges) };
  modeledDesigns.set(design, result);
  return result;
}

/** Maps the edge indices in error paths from the modeled design back to the full design. */
export function remapErrorPaths(design: Design, errors: readonly Problem[]): readonly Problem[] {
  const edgeIndices = [...design.edges.values()].flatMap(({ drawnOnly }, index) => (drawnOnly === true ? [] : [index]));
  return errors.map((error) => ({
    ...error,
    path: error.path.replace(/^\$\.edges\[(\d+)\]/, (_, index: string) => `$.edges[${edgeIndices[Number(index)]}]`),
  }));
}
