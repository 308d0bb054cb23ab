import type { Design, Problem } from "#src/core/design/document.ts";
import { getOrCreate } from "#src/core/util/collections.ts";

const modeledDesigns = new WeakMap<Design, Design>();

/**
 * Returns the design without its display-only edges, which add no load, loops, or failures. The result is memoized, and
 * is the input object if there are no such edges.
 */
export function modeledDesign(design: Design): Design {
  return getOrCreate(modeledDesigns, design, () => {
    const modeledEdges = [...design.edges].filter(([, { drawnOnly }]) => drawnOnly !== true);
    return modeledEdges.length === design.edges.size ? design : { ...design, edges: new Map(modeledEdges) };
  });
}

/** Maps the edge indices in error paths from the modeled design back to the full design. */
export function remapErrorPaths(design: Design, errors: readonly Problem[]): readonly Problem[] {
  const edgeIndices = [...design.edges.values()].flatMap(({ drawnOnly }, index) => (drawnOnly === true ? [] : [index]));
  return errors.map((error) => ({
    ...error,
    path: error.path.replace(/^\$\.edges\[(\d+)\]/, (_, index: string) => `$.edges[${edgeIndices[Number(index)]}]`),
  }));
}
