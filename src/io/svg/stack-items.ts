import { stackOrderOf } from "#src/core/design/geometry/backdrops.ts";
import { annotationLayer, layers, type Scene } from "#src/core/design/geometry/scene.ts";
import { canvasItem } from "#src/core/design/queries.ts";
import { ascending, idsOf, lookUpAll } from "#src/core/util/collections.ts";

/** Each list is SVG from back to front. */
interface Stack {
  readonly belowLines: readonly string[];
  readonly components: readonly string[];
  readonly notes: readonly string[];
}

/** Puts the SVG of a scene's nodes and annotations in the order that the canvas has. */
export function stackItems(scene: Scene, svgById: ReadonlyMap<string, string>): Stack {
  const orderOf = (id: string): number => stackOrderOf(canvasItem(scene.design, id) ?? {});
  const areas = [...scene.backdrops.values(), ...scene.containers]
    .sort(ascending(({ id }) => orderOf(id)))
    .sort(ascending(({ depth }) => depth));
  const drawLayer = (layer: number, nodeIds: readonly string[] = []): readonly string[] => {
    const annotationIds = scene.annotations.flatMap(({ annotation }) =>
      annotationLayer(annotation) === layer ? annotation.id : [],
    );
    const ids = [...nodeIds, ...annotationIds].filter((id) => !scene.backdrops.has(id));
    return lookUpAll(svgById, ids.sort(ascending(orderOf)));
  };
  return {
    belowLines: [...lookUpAll(svgById, idsOf(areas)), ...drawLayer(layers.frame), ...drawLayer(layers.image)],
    components: drawLayer(layers.component, [...scene.nodeBoxes.keys()]),
    notes: drawLayer(layers.note),
  };
}
