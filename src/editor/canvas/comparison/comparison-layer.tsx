import { useEffect, useLayoutEffect, useMemo, useRef } from "react";
import { layoutName } from "#src/core/appearance/card-layout.ts";
import { diagramOf } from "#src/core/appearance/views/view-diagram.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import { findById, unique } from "#src/core/util/collections.ts";
import { kindIcons } from "#src/editor/shared/kind-assets.ts";
import { type CanvasComparison, comparisonFocusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { isContainerKind } from "../canvas-store.ts";
import { textLevelOf } from "../detail-levels.ts";
import { boxStyle, CanvasPortal } from "../portals.tsx";
import { allItemIds, fitToItems, revealItems } from "../reveal-items.ts";
import styles from "./comparison-layer.module.css";
import { layoutRemovedItems, type RemovedItem, type RemovedItems } from "./removed-items.ts";

const symbols = { new: "+", gone: "−", changed: "~" } as const;

/**
 * Marks added, removed, and changed items with a symbol, an outline, and a label. It avoids color, which indicates
 * load.
 */
export function ComparisonLayer({ comparison }: { readonly comparison: CanvasComparison }) {
  const nodes = useCanvas((state) => state.nodes);
  const boxes = useCanvas((state) => state.boxes);
  const isFar = useCanvas((state) => state.detail !== "full");
  const view = useSession(({ diagram }) => diagram.shown?.view);
  const earlier = diagramOf(comparison.earlier, view && (comparison.earlier.views.get(view.id) ?? view));
  const removed = useMemo(() => {
    const boxesOf = (nodeType: string) =>
      nodes.flatMap(({ id, type, data }) => {
        const box = boxes.get(id);
        const isFrame = "type" in data.record && data.record.type === "frame";
        return type === nodeType && box !== undefined && !isFrame ? [[id, box] as const] : [];
      });
    const notes = boxesOf("annotation").map(([, box]) => box);
    return layoutRemovedItems(
      { ...comparison, earlier },
      new Map([...boxesOf("component"), ...boxesOf("collapsed")]),
      notes,
    );
  }, [comparison, earlier, nodes, boxes]);
  usePublishRemovedBoxes(removed);
  useFitOnce(removed.items.length > 0 && (boxes.size === 0 || removed.isMovedBelow));
  const highlightedIds = useRevealHighlighted(comparison);
  const { shownAs, members } = useCanvas((state) => state.groups);
  const earlierShownAs = collapsedViewOf(earlier).shownAs;
  const changedCards = new Set([...comparison.markers.keys()].map((id) => shownAs.get(id) ?? earlierShownAs.get(id)));
  const marked = [
    ...[...members.keys()].flatMap((id) => {
      const box = changedCards.has(id) && !comparison.markers.has(id) ? boxes.get(id) : undefined;
      return box === undefined ? [] : [{ id, sign: "changed", text: "Changed inside", box } as const];
    }),
    ...[...comparison.markers].flatMap(([id, { changeType, text }]) => {
      const box = boxes.get(id);
      return box === undefined || changeType === "gone" ? [] : [{ id, sign: changeType, text, box }];
    }),
    ...removed.items.map(({ id, box }) => ({ id, sign: "gone", text: "Removed", box }) as const),
  ];
  return (
    <CanvasPortal>
      {/* Hidden from screen readers, because the comparison pane lists the same changes. */}
      <div className={styles["layer"]} aria-hidden="true">
        <svg className={styles["lines"]} aria-hidden="true">
          {removed.edges.map(({ id, path }) => (
            <path key={id} d={path} />
          ))}
        </svg>
        {removed.items.map((item) => (
          <RemovedItemGhost key={item.id} item={item} />
        ))}
        {marked.map(({ id, sign, text, box }) => (
          <div key={id} className={classNames(styles["outline"], styles[sign])} style={boxStyle(box)}>
            <span className={classNames(styles["tag"], isFar && styles["far"])}>
              <b>{symbols[sign]}</b>
              {isFar ? null : text}
            </span>
          </div>
        ))}
        {highlightedIds.map((id) => {
          const box = boxes.get(shownAs.get(id) ?? id) ?? findById(removed.items, id)?.box;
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
function useRevealHighlighted({ earlier }: CanvasComparison): readonly string[] {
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

function RemovedItemGhost({ item: { name, kind, box } }: { readonly item: RemovedItem }) {
  const isComponent = kind !== null && !isContainerKind(kind);
  const level = useCanvas((state) => textLevelOf(state.size));
  const { lines, fontSize, lineHeight, hasTile } = layoutName(name, { level, isSketch: false });
  const Icon = isComponent && hasTile ? kindIcons.get(kind) : undefined;
  return (
    <div className={classNames(styles["ghost"], isComponent && styles["card"])} style={boxStyle(box)}>
      {Icon === undefined ? null : <Icon size={18} />}
      {isComponent ? <s style={{ fontSize, lineHeight: `${lineHeight}px` }}>{lines.join("\n")}</s> : <s>{name}</s>}
    </div>
  );
}
