import { useEffect, useLayoutEffect, useMemo, useRef } from "react";
import { canvasPalette } from "#src/analysis/appearance/palette.ts";
import { changeMarks } from "#src/analysis/comparison/marks/change-marks.ts";
import { inViewOf, type MarkedChanges } from "#src/analysis/comparison/marks/marked-changes.ts";
import { layoutRemovedItems, type RemovedItems } from "#src/analysis/comparison/marks/removed-items.ts";
import { noDecorations } from "#src/core/design/geometry/card-decorations.ts";
import { labelBoxes } from "#src/core/design/geometry/place-labels.ts";
import { findById, unique } from "#src/core/util/collections.ts";
import { comparisonFocusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDiagram } from "#src/editor/ui-store/use-session.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { textLevelOf } from "../detail-levels.ts";
import { cardDecorationsSlice } from "../edges/sync-card-decorations.ts";
import { Marks } from "../marks.tsx";
import { boxStyle, CanvasPortal } from "../portals.tsx";
import { allItemIds, fitToItems, revealItems } from "../reveal-items.ts";
import styles from "./comparison-layer.module.css";

/** Marks new, changed, and removed items. It takes no input, so the diagram below it stays editable. */
export function ComparisonLayer({ comparison }: { readonly comparison: MarkedChanges }) {
  const nodes = useCanvas((state) => state.nodes);
  const boxes = useCanvas((state) => state.boxes);
  const routes = useCanvas((state) => state.routes);
  const labels = useCanvas((state) => state.labels);
  const groups = useCanvas((state) => state.groups);
  const level = useCanvas((state) => textLevelOf(state.size));
  const decorations = useUi(cardDecorationsSlice);
  const diagram = useDiagram();
  const changes = useMemo(() => inViewOf(diagram, comparison), [diagram, comparison]);
  const { cards, removed } = useMemo(() => {
    const boxesOf = (nodeType: string) =>
      nodes.flatMap(({ id, type, data }) => {
        const box = boxes.get(id);
        const isFrame = "type" in data.record && data.record.type === "frame";
        return type === nodeType && box !== undefined && !isFrame ? [[id, box] as const] : [];
      });
    const notes = boxesOf("annotation").map(([, box]) => box);
    const cardBoxes = new Map([...boxesOf("component"), ...boxesOf("collapsed")]);
    return { cards: cardBoxes, removed: layoutRemovedItems(changes, cardBoxes, notes) };
  }, [changes, nodes, boxes]);
  usePublishRemovedBoxes(removed);
  useFitOnce(removed.items.length > 0 && (boxes.size === 0 || removed.isMovedBelow));
  const highlightedIds = useRevealHighlighted(comparison);
  const obstacles = [...cards.values(), ...[...labels.values()].flatMap(labelBoxes)];
  const decorationsOf = (id: string) => decorations.get(id) ?? noDecorations;
  const scene = { changes, removed, groups, boxes, routes, obstacles, decorationsOf, level };
  const { below, above } = changeMarks(scene, canvasPalette);
  return (
    <CanvasPortal>
      <svg className={`${styles["marks"]} ${styles["below"]}`} aria-hidden="true">
        <Marks marks={below} />
      </svg>
      {/* Hidden from screen readers, because the pane and the outline list the same changes. */}
      <div className={styles["layer"]} aria-hidden="true">
        <svg className={styles["marks"]} aria-hidden="true">
          <Marks marks={above} />
        </svg>
        {highlightedIds.map((id) => {
          const box = boxes.get(groups.shownAs.get(id) ?? id) ?? findById(removed.items, id)?.box;
          return box === undefined ? null : <div key={id} className={styles["pointed"]} style={boxStyle(box)} />;
        })}
      </div>
    </CanvasPortal>
  );
}

/** Publishes the boxes of removed items so that zoom and search can find them. */
function usePublishRemovedBoxes({ items }: RemovedItems): void {
  const { canvas } = useCanvasTools();
  useLayoutEffect(() => {
    canvas.setState({ removedBoxes: new Map(items.map(({ id, box }) => [id, box])) });
    return () => canvas.setState({ removedBoxes: new Map() });
  }, [canvas, items]);
}

/** Zooms to fit once, for cases where the removed items may be far from the current ones. */
function useFitOnce(isEnabled: boolean): void {
  const tools = useCanvasTools();
  const isFitted = useRef(false);
  useEffect(() => {
    if (!isEnabled || isFitted.current) return;
    isFitted.current = true;
    fitToItems(tools, allItemIds(tools));
  }, [isEnabled, tools]);
}

/** Scrolls the highlighted items into view and returns their IDs. An edge resolves to its source and target. */
function useRevealHighlighted({ earlier }: MarkedChanges): readonly string[] {
  const tools = useCanvasTools();
  const focusIds = useUi(comparisonFocusSlice);
  const ids = useMemo(() => {
    const design = tools.session.getDesign();
    return unique(
      focusIds.flatMap((id) => {
        const edge = design.edges.get(id) ?? earlier.edges.get(id);
        return edge === undefined ? [id] : [edge.source, edge.target];
      }),
    );
  }, [focusIds, earlier, tools]);
  useEffect(() => revealItems(tools, ids), [ids, tools]);
  return ids;
}
