import { overlaps } from "#src/core/design/geometry/box.ts";
import type { Box } from "#src/core/design/geometry/edge-routing.ts";
import { roundedPath, routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import styles from "./canvas.module.css";
import { useCanvas } from "./canvas-context.ts";
import type { PendingConnection } from "./canvas-state.ts";
import { CanvasPortal } from "./portals.tsx";

export function DragOverlays() {
  const guides = useCanvas((state) => state.guides);
  const connection = useCanvas((state) => state.connection);
  const from = useCanvas((state) => (state.connection === null ? undefined : state.boxes.get(state.connection.from)));
  const over = useCanvas((state) => state.boxes.get(state.connection?.hoveredNodeId ?? ""));
  if (guides.length === 0 && connection === null) return null;
  return (
    <CanvasPortal>
      <svg className={styles["overlay"]} aria-hidden="true">
        {guides.map(({ axis, at, from: start, to }) => (
          <path
            key={axis}
            className={styles["guide"]}
            d={axis === "x" ? `M${at} ${start - 12}V${to + 12}` : `M${start - 12} ${at}H${to + 12}`}
          />
        ))}
        {connection === null || from === undefined ? null : (
          <path className={styles["preview"]} d={previewPath(connection, from, over)} />
        )}
      </svg>
    </CanvasPortal>
  );
}

/** Returns the SVG path of the pending connection, to the hovered node or else to the pointer. */
function previewPath(
  { edge, point, hoveredNodeId, from: node }: PendingConnection,
  from: Box,
  target: Box | undefined,
): string {
  // A route to a point inside the source would cover the card's text.
  if (hoveredNodeId === node || overlaps(from, { ...point, width: 1, height: 1 })) return "";
  const free = hoveredNodeId !== null && target !== undefined ? target : { ...point, width: 1, height: 1 };
  const isReversed = edge?.end === "source";
  const ends = isReversed ? { source: "free", target: "from" } : { source: "from", target: "free" };
  const boxes = new Map([
    ["from", from],
    ["free", free],
  ]);
  const route = routeEdges(boxes, [{ id: "preview", ...ends }]).get("preview");
  return route === undefined ? "" : roundedPath(route.points);
}
