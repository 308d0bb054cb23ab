import { type ReactElement, useEffect, useState } from "react";
import { lineAppearance } from "#src/analysis/appearance/line-appearance.ts";
import type { Position } from "#src/core/design/document.ts";
import { type Box, bottomOf, boxBetween, expandBox, rightOf, segmentsAlong } from "#src/core/design/geometry/box.ts";
import { findFreeCorner } from "#src/core/design/geometry/find-free-corner.ts";
import { labelFont } from "#src/core/design/geometry/label-shapes.ts";
import { labelBoxes } from "#src/core/design/geometry/place-labels.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { formatRate } from "#src/core/util/format.ts";
import { hasChanged } from "#src/editor/session/has-changed.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useCanvasTools } from "../canvas-context.ts";
import type { CanvasState } from "../canvas-state.ts";
import { CanvasPortal } from "../portals.tsx";
import styles from "./edge.module.css";
import { lineClassName, lineProps } from "./edge-line.tsx";
import { canvasLabelScale } from "./sync-edge-labels.ts";
import { widthKeySlice } from "./sync-line-traffic.ts";

/** In canvas units, at a label scale of 1. */
const sampleLength = 32;
const textLeft = 40;
const rowHeight = 22;
const keySize = { width: 105, height: 3 * rowHeight } as const;
/** A card's tags and a container's title are within this distance of its border. */
const decorationReach = 20;
const settleMs = 200;

interface KeyPlacement extends Position {
  readonly scale: number;
}

/** Explains the lines' widths, in an empty corner of the diagram. Screen readers get each line's rate instead. */
export function WidthKey(): ReactElement | null {
  const entries = useUi(widthKeySlice);
  const placement = useKeyPlacement();
  if (placement === null) return null;
  const { x, y, scale } = placement;
  return (
    <CanvasPortal>
      <svg className={styles["key"]} aria-hidden="true" data-width-key="">
        {entries.map(({ rate, width }, row) => {
          const line = lineAppearance({}, "solid", "normal", width);
          const middle = y + (row + 0.5) * rowHeight * scale;
          return (
            <g key={width} className={styles["edge"]} {...lineProps(line)}>
              <path className={lineClassName(line)} d={`M${x} ${middle}h${sampleLength * scale}`} />
              <text x={x + textLeft * scale} y={middle} fontSize={labelFont.size * scale}>
                {formatRate(rate)}
              </text>
            </g>
          );
        })}
      </svg>
    </CanvasPortal>
  );
}

/** Moves the key only after the diagram has stopped changing, so that it costs a drag nothing. */
function useKeyPlacement(): KeyPlacement | null {
  const { canvas } = useCanvasTools();
  const [placement, setPlacement] = useState<KeyPlacement | null>(null);
  useEffect(() => {
    const update = (): void => setPlacement(placeKey(canvas.getState()));
    let timer = setTimeout(update, settleMs);
    const stop = canvas.subscribe((current, before) => {
      if (!hasChanged(current, before, ["boxes", "removedBoxes", "routes", "labels", "unitsPerPixel"])) return;
      clearTimeout(timer);
      timer = setTimeout(update, settleMs);
    });
    return () => {
      clearTimeout(timer);
      stop();
    };
  }, [canvas]);
  return placement;
}

function placeKey({ nodes, boxes, removedBoxes, routes, labels, unitsPerPixel }: CanvasState): KeyPlacement {
  const scale = canvasLabelScale(unitsPerPixel);
  const containerIds = new Set(nodes.filter(({ type }) => type === "container").map(({ id }) => id));
  const items = [...boxes, ...removedBoxes].flatMap(([id, box]) => (containerIds.has(id) ? bordersOf(box) : box));
  const obstacles = [
    ...items.map((box) => expandBox(box, 0, decorationReach)),
    ...[...routes.values()].flatMap(({ points }) => segmentsAlong(points).map(([from, to]) => boxBetween(from, to))),
    ...[...labels.values()].flatMap(labelBoxes),
  ];
  const size = { width: keySize.width * scale, height: keySize.height * scale };
  return { ...findFreeCorner(boundingBoxOf([...boxes.values()]), size, obstacles), scale };
}

function bordersOf(box: Box): readonly Box[] {
  return [
    { ...box, height: decorationReach },
    { ...box, y: bottomOf(box), height: 0 },
    { ...box, width: 0 },
    { ...box, x: rightOf(box), width: 0 },
  ];
}
