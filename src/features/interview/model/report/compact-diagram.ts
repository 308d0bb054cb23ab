import { catalog } from "#library/catalog.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import type { Design, Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { assignLayers } from "#src/core/design/layout/assign-layers.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { endpointsInLayoutOrder } from "#src/core/design/queries.ts";
import { ascending, sumBy } from "#src/core/util/collections.ts";
import type { Logos } from "#src/io/logos/find-logo.ts";
import { renderSvg } from "#src/io/svg/render-svg.ts";

interface DiagramRequest {
  readonly design: Design;
  readonly theme: "light" | "dark";
  readonly logos?: Logos | undefined;
}

/** A diagram with large names and no metrics. The boxes are in the same units as `view`. */
export interface CompactDiagram {
  readonly svg: string;
  readonly view: Box;
  /** True if the layout isn't the design's own. */
  readonly isRearranged: boolean;
  readonly boxes: ReadonlyMap<string, Box>;
}

/** The largest diagram, in canvas units, whose names are about 11 px in half of a 1280×720 window. */
const legibleSize = { width: 940, height: 940 } as const;
const grid = { columns: 4, columnGap: 28, rowGap: { least: 48, most: 88 } } as const;

const isContainer = (kind: string): boolean => catalog.get(kind)?.isContainer === true;

export function renderCompactDiagram({ design, theme, logos }: DiagramRequest): CompactDiagram {
  const fitted = fitDesign(withAllExpanded(design, isContainer));
  const options = { theme, logos, background: "transparent", isSketch: true, isOverview: true } as const;
  const svg = renderSvg(fitted, catalog, null, { ...options, withSource: false });
  const [x = 0, y = 0, width = 1, height = 1] = (/viewBox="([^"]+)"/.exec(svg)?.[1] ?? "").split(" ").map(Number);
  return {
    svg,
    view: { x, y, width, height },
    boxes: sceneOf(fitted, isContainer).nodeBoxes,
    isRearranged: fitted.nodes !== design.nodes,
  };
}

/**
 * Removes notes, and rearranges a design from top to bottom if it's too large to read. A design with zones or regions
 * retains its layout, because they have meaning.
 */
function fitDesign(original: Design): Design {
  const design: Design = { ...original, annotations: new Map() };
  const { bounds, containers } = sceneOf(design, isContainer);
  if (containers.length > 0 || (bounds.width <= legibleSize.width && bounds.height <= legibleSize.height))
    return design;
  const positions = placeInRows(design);
  return {
    ...design,
    nodes: new Map(
      [...design.nodes].map(([id, node]) => [id, { ...node, position: positions.get(id) ?? { x: 0, y: 0 } }]),
    ),
    edges: new Map([...design.edges].map(([id, { route: _, ...edge }]) => [id, edge])),
  };
}

function placeInRows(design: Design): ReadonlyMap<string, Position> {
  /** `y` is the row until the number of rows is known. */
  const positions = new Map<string, Position>();
  const callerX = (id: string): number => {
    const xs = [...design.edges.values()].flatMap((edge) => (edge.target === id && positions.get(edge.source)) || []);
    return sumBy(xs, ({ x }) => x) / Math.max(1, xs.length);
  };
  const setPosition = (id: string, column: number, row: number) =>
    positions.set(id, { x: column * (nodeSize.width + grid.columnGap), y: row });
  const center = (grid.columns - 1) / 2;
  const ordered = [...assignLayers([...design.nodes.keys()], [...design.edges.values()].map(endpointsInLayoutOrder))];
  // The chain from the client to the first branch shares the top row, which saves most of the height.
  const branchIndex = ordered.findIndex((layer) => layer.length > 1);
  const chain = ordered.splice(0, Math.min(grid.columns - 1, branchIndex < 0 ? ordered.length : branchIndex)).flat();
  for (const [index, id] of chain.entries()) setPosition(id, center + 1.25 * (index - (chain.length - 1) / 2), 0);
  let row = Math.min(1, chain.length);
  for (const layer of ordered) {
    const waiting = layer.toSorted(ascending(callerX));
    for (; waiting.length > 0; row += 1) {
      const ids = waiting.splice(0, grid.columns);
      for (const [index, id] of ids.entries()) setPosition(id, center + index - (ids.length - 1) / 2, row);
    }
  }
  const rowGap = Math.min(grid.rowGap.most, Math.max(grid.rowGap.least, legibleSize.height / row - nodeSize.height));
  return new Map([...positions].map(([id, { x, y }]) => [id, { x, y: y * Math.round(nodeSize.height + rowGap) }]));
}
