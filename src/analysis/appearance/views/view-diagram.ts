import { kindDirectory as kinds } from "#library/catalog.ts";
import { mapRecords, put, withField } from "#src/core/design/commands/command-result.ts";
import { groupItems } from "#src/core/design/commands/group-commands.ts";
import { retainItems } from "#src/core/design/commands/reparent-item.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import { overlaps, type Size } from "#src/core/design/geometry/box.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { placementBetween, withPlacements } from "#src/core/design/placements.ts";
import { layoutOf, withViewFields } from "#src/core/design/prune-views.ts";
import { childrenOf } from "#src/core/design/queries.ts";
import { edgeLayoutKeys, nodeLayoutKeys, type View, visibleSubset } from "#src/core/design/views/view.ts";
import { excluding, idsOf, lookUpAll } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { withLayout } from "../with-layout.ts";
import { shownNodeIds } from "./view-members.ts";

const diagrams = new WeakMap<Design, WeakMap<View, Design>>();

/**
 * Returns the design as a view shows it, or the design itself for the main diagram. The result has the whole model, so
 * every command and renderer works on it. Members without a stored position get one that fits `target`.
 */
export function diagramOf(main: Design, view: View | undefined, target?: Size): Design {
  if (view === undefined) return main;
  return diagrams
    .getOrInsertComputed(main, () => new WeakMap())
    .getOrInsertComputed(view, () => {
      const hidden = new Set(excluding([...main.nodes.keys()], [...shownNodeIds(main, view)]));
      return arrange(
        { ...main, views: put(main.views, view), shown: { view, main, hidden } },
        layoutOf(main, view),
        target,
      );
    });
}

/** Gives a model the geometry and annotations of `stored`, and positions the nodes that are new or have changed groups. */
export function arrange(model: Design, stored: Design, target?: Size): Design {
  const visible = visibleSubset(model);
  const isRetained = (id: string): boolean => {
    const node = visible.nodes.get(id);
    return node ? isGroup(node) === isGroup(stored.nodes.get(id) ?? node) : stored.annotations.has(id);
  };
  let layout = retainItems(stored, isRetained);
  for (const node of visible.nodes.values())
    if (isGroup(node) && !layout.nodes.has(node.id))
      layout = withGroupAround(layout, node, childrenOf(visible, node.id));
  const nodes = mapRecords(model.nodes, (node) => {
    const own = layout.nodes.get(node.id);
    return copyFields(node, nodeLayoutKeys, {
      position: own?.parent === node.parent ? own?.position : undefined,
      size: own?.size ?? (isGroup(node) ? undefined : node.size),
      collapsed: isGroup(node) ? own?.collapsed : undefined,
    });
  });
  const edges = mapRecords(model.edges, (edge) => copyFields(edge, edgeLayoutKeys, layout.edges.get(edge.id)));
  const diagram = { ...model, nodes, edges, annotations: layout.annotations };
  return withPlacements(diagram, placementBetween(diagram, withLayout(visibleSubset(diagram), { target })));
}

export const isGroup = ({ kind }: DesignNode): boolean => kinds.isContainer(kind);

/** Draws a group that was made in another diagram around its members, unless it would cover something else. */
function withGroupAround(layout: Design, { id, kind, parent }: DesignNode, members: readonly DesignNode[]): Design {
  const ids = idsOf(members).filter((member) => layout.nodes.get(member)?.position);
  if (ids.length === 0) return layout;
  const grouped = groupItems(layout, { ids, container: { id, kind }, kinds });
  if (!grouped.ok) return layout;
  const boxes = itemBoxesOf(grouped.value, kinds.isContainer);
  const area = boxes.get(id);
  const siblings = lookUpAll(boxes, idsOf(childrenOf(grouped.value, parent ?? null)));
  return siblings.some((box) => area && box !== area && overlaps(box, area)) ? layout : grouped.value;
}

/** Returns the view with the positions and annotations that its diagram has. A card's size is stored only if it differs. */
export function withDiagramLayout(main: Design, view: View, diagram: Design): View {
  const { nodes, edges, annotations } = visibleSubset(diagram);
  const sizeOf = (node: DesignNode): Size | undefined => {
    if (isGroup(node)) return node.size;
    return sameJson(node.size, main.nodes.get(node.id)?.size) ? undefined : (node.size ?? nodeSize);
  };
  return withViewFields(view, {
    nodes: Array.from(nodes.values(), (node) =>
      copyFields({ id: node.id }, ["parent", ...nodeLayoutKeys], { ...node, size: sizeOf(node) }),
    ),
    edges: [...edges.values()]
      .filter((edge) => edgeLayoutKeys.some((key) => key in edge))
      .map((edge) => copyFields({ id: edge.id }, edgeLayoutKeys, edge)),
    annotations: [...annotations.values()],
  });
}

/** Replaces some of an item's fields, and removes those that `source` doesn't have. */
function copyFields<Item extends object>(item: Item, keys: readonly string[], source: object = {}): Item {
  return (keys as (keyof Item)[]).reduce((copy, key) => {
    const value = (source as Item)[key];
    return copy[key] === value ? copy : withField(copy, key, value);
  }, item);
}
