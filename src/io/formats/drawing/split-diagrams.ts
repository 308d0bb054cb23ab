import type { Box } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import type { ImportedGraph } from "../../import/imported-graph.ts";
import { distanceBetween, findCheapest } from "./geometry.ts";

/** Diagrams on one canvas are at least this far apart, in pixels. */
const minGap = 150;
const minComponents = 3;
const maxDiagrams = 20;

const boundsOf = (items: readonly { readonly box?: Box }[]): Box =>
  boundingBoxOf(items.flatMap(({ box }) => box ?? []));

/** Returns the separate diagrams on a canvas from top to bottom, or none if it has only one. */
export function splitDiagrams(graph: ImportedGraph): ImportedGraph[] {
  const { components, connections, notes = [] } = graph;
  const byKey = new Map(components.map((component) => [component.key, component]));
  const neighbors = new Map(components.map(({ key }): [string, string[]] => [key, []]));
  const ties = [...connections, ...components.map(({ key, parent = key }) => ({ source: key, target: parent }))];
  for (const { source, target } of ties) {
    neighbors.get(source)?.push(target);
    neighbors.get(target)?.push(source);
  }
  const seen = new Set<string>();
  const islands = components.flatMap(({ key: first }) => {
    if (seen.has(first)) return [];
    const keys = new Set([first]);
    for (const key of keys) {
      seen.add(key);
      for (const next of neighbors.get(key) ?? []) keys.add(next);
    }
    return [{ keys, box: boundsOf([...keys].flatMap((key) => byKey.get(key) ?? [])) }];
  });
  const sources = new Set(connections.map(({ source }) => source));
  const seeds = islands.filter(({ keys }) => keys.size >= minComponents && [...keys].some((key) => sources.has(key)));
  if (seeds.length > maxDiagrams) return [];
  let areas: Box[] = [];
  for (const { box } of seeds) {
    const near = areas.filter((area) => distanceBetween(area, box) < minGap);
    areas = [...areas.filter((area) => !near.includes(area)), boundingBoxOf([box, ...near])];
  }
  if (areas.length < 2) return [];
  const areaOf = (box: Box | undefined) => findCheapest(areas, (area) => distanceBetween(area, box ?? area));
  const owners = new Map(islands.flatMap(({ keys, box }) => [...keys].map((key) => [key, areaOf(box)] as const)));
  return areas
    .toSorted((a, b) => a.y - b.y)
    .map((area) => ({
      ...graph,
      components: components.filter(({ key }) => owners.get(key) === area),
      connections: connections.filter(({ source }) => owners.get(source) === area),
      notes: notes.filter(({ box }) => areaOf(box) === area),
    }));
}
