import { useCallback } from "react";
import { isHiddenGroup } from "#src/analysis/appearance/is-group.ts";
import { visiblePoints } from "#src/analysis/appearance/line-appearance.ts";
import type { Design } from "#src/core/design/document.ts";
import { type Box, containsBox, containsPoint, moveBox } from "#src/core/design/geometry/box.ts";
import type { CardDecorations } from "#src/core/design/geometry/card-decorations.ts";
import { iconBoxOf } from "#src/core/design/geometry/icon-box.ts";
import { childrenOf } from "#src/core/design/queries.ts";
import { idsOf } from "#src/core/util/collections.ts";
import type { Selection } from "#src/editor/session/undo-history.ts";
import { withMergedEdges } from "#src/editor/shared/displayed-groups.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import type { CanvasTools } from "./canvas-context.ts";
import type { CanvasState } from "./canvas-state.ts";
import { cardDecorationsSlice } from "./edges/sync-card-decorations.ts";
import { type AreaDragListener, useOnAreaDrag } from "./react-flow-viewport.ts";

type Drawing = Pick<CanvasState, "boxes" | "groups" | "routes">;

/**
 * Returns the items that an area encloses, with the connections that it encloses or that join two of those items.
 * @param decorations each card's icon, stack, and tags, which decide where its lines visibly end
 */
export function findItemsInArea(
  { boxes, groups, routes }: Drawing,
  decorations: ReadonlyMap<string, CardDecorations>,
  area: Box,
): Selection {
  const { design } = groups;
  const isEnclosed = (id: string): boolean => {
    const members = membersOfHiddenGroup(design, id);
    if (members.length > 0) return members.every(isEnclosed);
    const box = boxes.get(id);
    return box !== undefined && containsBox(area, visibleBoxOf(design, id, box));
  };
  const nodes = new Set([...boxes.keys()].filter(isEnclosed));
  const edges = [...design.edges.values()].filter((edge) => {
    const { id, source, target } = edge;
    if (nodes.has(source) && nodes.has(target)) return true;
    const route = routes.get(id);
    if (route === undefined) return false;
    const line = visiblePoints(edge, route.points, boxes, [decorations.get(source), decorations.get(target)]);
    return line.every((point) => containsPoint(area, point));
  });
  return { nodes, edges: new Set(idsOf(edges)) };
}

/** A user can't see the border of such a group, so its members stand for it. */
function membersOfHiddenGroup(design: Design, id: string): readonly string[] {
  const node = design.nodes.get(id);
  if (node === undefined || !isHiddenGroup(node)) return [];
  const annotations = [...design.annotations.values()].filter(({ parent }) => parent === id);
  return idsOf([...childrenOf(design, id), ...annotations]);
}

/** A card in the Icon style has an invisible margin. */
function visibleBoxOf(design: Design, id: string, box: Box): Box {
  const icon = iconBoxOf(design.nodes.get(id));
  return icon === undefined ? box : moveBox(icon, box);
}

/**
 * Updates the selection while the user drags out an area. React Flow only draws the area, because it would select every
 * connection of an item, wherever that leads.
 */
export function useAreaSelection({ canvas, session }: CanvasTools): void {
  const startDrag = useCallback<AreaDragListener>(
    (isExtending) => {
      const { selectedNodes, selectedEdges } = session.getState();
      const earlierNodes = isExtending ? selectedNodes : [];
      const earlierEdges = isExtending ? selectedEdges : [];
      return (area) => {
        const decorations = uiStore(session).get(cardDecorationsSlice);
        const { nodes, edges } = findItemsInArea(canvas.getState(), decorations, area);
        session.select([...earlierNodes, ...nodes], [...earlierEdges, ...withMergedEdges(session, [...edges])]);
      };
    },
    [canvas, session],
  );
  useOnAreaDrag(startDrag);
}
