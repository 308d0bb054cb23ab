import { postOrder } from "#src/core/util/graph.ts";

/**
 * Groups items into layers by longest path, so that each item comes after its predecessors. Skips the arcs that close a
 * cycle. Each layer retains the input order. Takes linear time.
 */
export function assignLayers<Item>(items: readonly Item[], arcs: Iterable<readonly [Item, Item]>): readonly Item[][] {
  const next = new Map(items.map((item): [Item, Item[]] => [item, []]));
  const targets = new Set<Item>();
  for (const [source, target] of arcs) {
    next.get(source)?.push(target);
    targets.add(target);
  }
  // Start from the items that nothing calls, so that a cycle breaks at the arc that leads back to its entry.
  const roots = [...items.filter((item) => !targets.has(item)), ...items];
  const order = postOrder(roots, (item) => next.get(item) ?? []).reverse();
  const visited = new Set<Item>();
  const layerOf = new Map<Item, number>();
  for (const item of order) {
    visited.add(item);
    for (const target of next.get(item) ?? [])
      if (!visited.has(target)) layerOf.set(target, Math.max(layerOf.get(target) ?? 0, (layerOf.get(item) ?? 0) + 1));
  }
  const layers: Item[][] = [];
  for (const item of items) {
    const index = layerOf.get(item) ?? 0;
    while (layers.length <= index) layers.push([]);
    layers[index]?.push(item);
  }
  return layers;
}
