import { cardScales, legibleZoomOf } from "#src/analysis/appearance/card-layout.ts";
import type { Design } from "#src/core/design/document.ts";
import { type Box, centerOf } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";

/** In pixels. */
const margin = 12;

interface Diagram {
  readonly bounds: Box;
  readonly names: readonly string[];
  readonly clients: readonly Box[];
}

/** Returns a view of a diagram's clients in which names are legible. `area` is the free canvas area in pixels. */
export function legibleViewport(
  { bounds, names, clients }: Diagram,
  area: Box,
): { readonly x: number; readonly y: number; readonly zoom: number } {
  // Without the upper limit, one very long name would leave space for only two cards.
  const zoom = clamp(maxOf(names, legibleZoomOf, 0), cardScales.least.minZoom, cardScales.medium.minZoom);
  const [first = { ...bounds, width: 0, height: 0 }] = clients;
  const all = boundingBoxOf([first, ...clients]);
  const center = centerOf(all.width * zoom <= area.width && all.height * zoom <= area.height ? all : first);
  const offsetOf = (axis: "x" | "y", size: "width" | "height"): number => {
    const middle = centerOf(bounds)[axis];
    const panRange = Math.max(0, bounds[size] - (area[size] - 2 * margin) / zoom) / 2;
    return centerOf(area)[axis] - clamp(center[axis], middle - panRange, middle + panRange) * zoom;
  };
  return { x: offsetOf("x", "width"), y: offsetOf("y", "height"), zoom };
}

/** Returns where a reader starts among the shown cards: at the journeys' clients, or else where connections begin. */
export function startingNodeIds({ journeys, edges }: Design, shownIds: readonly string[]): readonly string[] {
  const all = [...edges.values()];
  const called = new Set(all.map(({ target }) => target));
  const candidates = [
    [...journeys.values()].map(({ source }) => source),
    all.filter(({ steps }) => steps?.includes(1)).map(({ source }) => source),
    all.map(({ source }) => source).filter((id) => !called.has(id)),
  ];
  const shown = new Set(shownIds);
  return candidates.map((ids) => ids.filter((id) => shown.has(id))).find(({ length }) => length > 0) ?? shownIds;
}
