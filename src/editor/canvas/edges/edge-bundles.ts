import { type LineAppearance, lineLayer, shaftOf, tipsOf } from "#src/analysis/appearance/line-appearance.ts";
import { headLength } from "#src/core/design/geometry/arrow-heads.ts";
import { zeroPoint } from "#src/core/design/geometry/box.ts";
import type { EdgeRoute } from "#src/core/design/geometry/edge-routing.ts";
import { fromSharedEnd } from "#src/core/design/geometry/edge-trunks.ts";
import { ascending } from "#src/core/util/collections.ts";
import type { Routes } from "./edge-routes.ts";

/** The parts of an edge's style that are still visible when zoomed out. */
export interface BundleStyle {
  readonly line: LineAppearance;
  readonly isDimmed: boolean;
  readonly isSelected: boolean;
}

/** Nearby edges with the same style, rendered as one SVG path. */
export interface EdgeBundle {
  readonly key: string;
  readonly edgeStyle: BundleStyle;
  readonly ids: readonly string[];
}

/**
 * Zoomed-out edges are merged into SVG paths by grid cell, so moving a node redraws only the affected cells. This is
 * the cell size, in canvas units.
 */
const cellSize = 1500;

export function groupIntoBundles(
  edgeStyles: Iterable<readonly [id: string, style: BundleStyle]>,
  routes: Routes,
): readonly EdgeBundle[] {
  const bundles = new Map<string, EdgeBundle & { readonly ids: string[] }>();
  for (const [id, edgeStyle] of edgeStyles) {
    const { x, y } = routes.get(id)?.points[0] ?? zeroPoint;
    const key = [
      Math.floor(x / cellSize),
      Math.floor(y / cellSize),
      Object.values(edgeStyle.line),
      edgeStyle.isDimmed,
      edgeStyle.isSelected,
    ].join();
    bundles.getOrInsertComputed(key, () => ({ key, edgeStyle, ids: [] })).ids.push(id);
  }
  return [...bundles.values()].sort(
    ascending(({ edgeStyle }) => (edgeStyle.isDimmed ? -1 : lineLayer(edgeStyle.line))),
  );
}

const formatPoint = (x: number, y: number) => `${Math.round(x)} ${Math.round(y)}`;

/** A wide line ends inside its arrowheads, which it would otherwise hide. */
export function linesPath(routes: readonly EdgeRoute[], line: LineAppearance): string {
  return routes
    .map(
      ({ points, sharedEnd }) =>
        `M${fromSharedEnd(line.headShape === "wide" ? shaftOf(points, line) : points, sharedEnd)
          .map(({ x, y }) => formatPoint(x, y))
          .join("L")}`,
    )
    .join("");
}

/** Returns one SVG path that draws all the edges' arrowheads. It can be filled or left open. */
export function headsPath(routes: readonly EdgeRoute[], line: LineAppearance, unitsPerPixel: number): string {
  const length = Math.ceil(headLength(line.width, unitsPerPixel, line.headShape));
  const spread = line.headShape === "wide" ? 0.7 : 0.5;
  const tips = routes.flatMap(({ points }) => tipsOf(points, line));
  const heads = tips.map((tip) => {
    const radians = (tip.degrees * Math.PI) / 180;
    const [dx, dy] = [length * Math.cos(radians), length * Math.sin(radians)];
    const corner = (side: number) => formatPoint(tip.x - dx - side * dy, tip.y - dy + side * dx);
    return `M${corner(spread)}L${formatPoint(tip.x, tip.y)}L${corner(-spread)}`;
  });
  return heads.join("");
}
