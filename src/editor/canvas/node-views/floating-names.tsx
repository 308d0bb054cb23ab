import { useEffect, useMemo, useState } from "react";
import { layoutName } from "#src/core/appearance/card-layout.ts";
import type { Design } from "#src/core/design/document.ts";
import { ancestorsOf } from "#src/core/design/queries.ts";
import { loadStateOf } from "#src/core/metrics/utilization-text.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { unique } from "#src/core/util/collections.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { useWorstSeverity } from "#src/editor/shared/risks/use-risks.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { isCard, isContainerKind, nameOf } from "../canvas-store.ts";
import { CanvasPortal } from "../portals.tsx";
import { useUnitsPerPixel } from "../react-flow-viewport.ts";
import styles from "./floating-names.module.css";
import { layoutNameLabels, type NameLabelRequest } from "./layout-name-labels.ts";

/** Minimum font size on screen, in pixels. */
const minFontSize = 11;
/**
 * Font size of the label that shows the selected node's full name. `selectedNameOffset` moves it below the connection
 * handles.
 */
const selectedNameFontSize = 13;
const selectedNameOffset = 26;
const hoverSettleMs = 120;

/**
 * Shows names when nodes are too small for text: for containers and for selected, hovered, or overloaded nodes. The
 * labels are hidden from screen readers, which read the names from the nodes.
 */
export function FloatingNames() {
  const isFar = useCanvas((state) => state.detail === "far");
  return isFar ? <ZoomedOutNames /> : <FullNameIfTruncated />;
}

/** Shows the full name of the only selected node if the node truncates it. */
function FullNameIfTruncated() {
  const size = useCanvas((state) => state.size);
  const [selectedId = ""] = useSession((state) => state.selectedNodes);
  const hasRisk = useWorstSeverity(selectedId) !== null;
  const name = useSession((state) => {
    const [id, ...others] = state.selectedNodes;
    const node = state.design.nodes.get(id ?? "");
    if (node?.name === undefined || others.length > 0 || size === "far" || !isCard(node)) return null;
    const options = { level: size, isSketch: !shouldShowMetrics(state), hasRisk };
    return layoutName(node.name, options).isTruncated ? node.name : null;
  });
  return name === null ? null : <SelectedNodeName name={name} />;
}

function SelectedNodeName({ name }: { readonly name: string }) {
  const [id = ""] = useSession((state) => state.selectedNodes);
  const box = useCanvas((state) => state.boxes.get(id));
  const unitsPerPixel = useUnitsPerPixel();
  if (box === undefined) return null;
  const size = selectedNameFontSize * unitsPerPixel;
  const transform = `translate(${box.x + box.width / 2}px, ${box.y + box.height + selectedNameOffset * unitsPerPixel}px) translateX(-50%)`;
  return (
    <CanvasPortal>
      <div className={styles["names"]} style={{ fontSize: size }} aria-hidden="true" translate="no">
        <span className={styles["name"]} data-wanted="true" dir="auto" style={{ transform }}>
          {name}
        </span>
      </div>
    </CanvasPortal>
  );
}

function ZoomedOutNames() {
  const design = useCanvas((state) => state.groups.design);
  const headline = useSession((state) => (shouldShowMetrics(state) ? state.headline : null));
  const selected = useSession((state) => state.selectedNodes);
  const hovered = useSettledHover();
  const boxes = useCanvas((state) => state.boxes);
  const defaultLabels = useMemo(
    () => [...containerLabels(design), ...overloadedNodeLabels(design, headline)],
    [design, headline],
  );
  const activeIds = unique([...(hovered === null ? [] : [hovered]), ...selected]).filter((id) => design.nodes.has(id));
  // With several nodes selected, their labels get priority but are omitted if they overlap.
  const requests = [
    ...activeIds.map((id) => createLabelRequest(design, id, id === hovered || selected.size === 1)),
    ...defaultLabels.filter(({ id }) => !activeIds.includes(id)),
  ];
  const fontSize = minFontSize * useUnitsPerPixel();
  return (
    <CanvasPortal>
      <div className={styles["names"]} style={{ fontSize }} aria-hidden="true" translate="no">
        {layoutNameLabels(requests, boxes, fontSize).map(({ id, name, anchor, isRequired, box }) => (
          <span
            key={id}
            className={styles["name"]}
            data-at={anchor}
            data-wanted={isRequired}
            dir="auto"
            style={{ transform: `translate(${box.x}px, ${box.y}px)` }}
          >
            {name}
          </span>
        ))}
      </div>
    </CanvasPortal>
  );
}

/**
 * Returns the hovered node after the viewport stops moving, to ignore nodes that pass under the pointer during a pan.
 */
function useSettledHover(): string | null {
  const { canvas, view } = useCanvasTools();
  const [hovered, setHovered] = useState(() => canvas.getState().hovered);
  useEffect(() => {
    let settleTimer: ReturnType<typeof setTimeout> | undefined;
    const wait = () => {
      const { x, y } = view.viewport();
      clearTimeout(settleTimer);
      settleTimer = setTimeout(() => {
        const current = view.viewport();
        if (current.x === x && current.y === y) setHovered(canvas.getState().hovered);
        else wait();
      }, hoverSettleMs);
    };
    const stop = canvas.subscribe((current, before) => {
      if (current.hovered !== before.hovered) wait();
    });
    return () => {
      clearTimeout(settleTimer);
      stop();
    };
  }, [canvas, view]);
  return hovered;
}

function createLabelRequest(design: Design, id: string, isRequired: boolean): NameLabelRequest {
  const node = design.nodes.get(id);
  return {
    id,
    name: nameOf(design, id),
    anchor: node === undefined || isCard(node) ? "card" : "container",
    isRequired,
  };
}

/** Lists containers outermost first, because outer names are more useful if not all labels fit. */
function containerLabels(design: Design): readonly NameLabelRequest[] {
  return [...design.nodes.values()]
    .filter(({ kind }) => isContainerKind(kind))
    .map(({ id }) => ({ id, depth: ancestorsOf(design, id).length }))
    .sort((first, second) => first.depth - second.depth)
    .map(({ id }) => createLabelRequest(design, id, false));
}

function overloadedNodeLabels(design: Design, headline: HeadlineReport | null): readonly NameLabelRequest[] {
  return (headline?.nodes ?? [])
    .filter((node) => design.nodes.has(node.id) && node.capacityPerSecond !== null && loadStateOf(node) === "over")
    .map(({ id }) => createLabelRequest(design, id, false));
}
