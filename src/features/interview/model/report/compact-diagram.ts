import { catalog } from "#library/catalog.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { gridLayout } from "#src/core/design/layout/grid-layout.ts";
import { withPlacements } from "#src/core/design/placements.ts";
import { mapValues } from "#src/core/util/collections.ts";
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

/** The space for a diagram, in px, in half of a 1280×720 window. */
const target = { width: 500, height: 500 } as const;
/** Names are 11 px high at this zoom. */
const legibleZoom = 0.5;

const isContainer = (kind: string): boolean => catalog.get(kind)?.isContainer === true;

export function renderCompactDiagram({ design, theme, logos }: DiagramRequest): CompactDiagram {
  const fitted = fitDesign(withAllExpanded(design, isContainer));
  const options = { theme, logos, background: "transparent", isSketch: true, isOverview: true } as const;
  const svg = renderSvg(fitted, catalog, null, { ...options, zoom: legibleZoom });
  const [x = 0, y = 0, width = 1, height = 1] = (/viewBox="([^"]+)"/.exec(svg)?.[1] ?? "").split(" ").map(Number);
  return {
    svg,
    view: { x, y, width, height },
    boxes: sceneOf(fitted, isContainer).nodeBoxes,
    isRearranged: fitted.nodes !== design.nodes,
  };
}

/** Removes notes, and rearranges a design if it's too large to read and the grid layout is smaller. */
function fitDesign(original: Design): Design {
  const design: Design = { ...original, annotations: new Map() };
  if (fittedZoomOf(design) >= legibleZoom) return design;
  const rearranged: Design = {
    ...withPlacements(design, gridLayout(design, { isContainer, target })),
    edges: mapValues(design.edges, ({ route: _, ...edge }) => edge),
  };
  return fittedZoomOf(rearranged) > fittedZoomOf(design) ? rearranged : design;
}

function fittedZoomOf(design: Design): number {
  const { width, height } = sceneOf(design, isContainer).bounds;
  return Math.min(target.width / width, target.height / height);
}
