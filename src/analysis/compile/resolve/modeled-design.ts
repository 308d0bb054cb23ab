import type { Design, Problem } from "#src/core/design/document.ts";
import { withoutShapes } from "#src/core/design/style/shapes.ts";
import { memoize } from "#src/core/util/memoize.ts";

/**
 * Returns the design without its shapes and display-only edges, which add no load, loops, or failures. The result is
 * memoized, and is the input object if it has none.
 */
export const modeledDesign = memoize((design: Design): Design => {
  const components = withoutShapes(design);
  const edges = [...components.edges].filter(([, { drawnOnly }]) => drawnOnly !== true);
  return edges.length === components.edges.size ? components : { ...components, edges: new Map(edges) };
});

/** Maps the indices in error paths from the modeled design back to the full design. */
export function remapErrorPaths(design: Design, errors: readonly Problem[]): readonly Problem[] {
  const remap = (_: string, table: "nodes" | "edges", index: string): string => {
    const id = [...modeledDesign(design)[table].keys()][Number(index)];
    return `$.${table}[${[...design[table].keys()].indexOf(id ?? "")}]`;
  };
  return errors.map((error) => ({ ...error, path: error.path.replace(/^\$\.(nodes|edges)\[(\d+)\]/, remap) }));
}
