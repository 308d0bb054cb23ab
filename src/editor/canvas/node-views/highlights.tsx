import { useMemo } from "react";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { useCanvas } from "../canvas-context.ts";
import { boxStyle, CanvasPortal } from "../portals.tsx";
import styles from "./highlights.module.css";

/**
 * Draws a band around each highlighted node. Bands are below edges and nodes, so arrowheads and load states stay
 * visible.
 */
export function Highlights() {
  const nodes = useSession((state) => state.design.nodes);
  const highlighted = useMemo(() => [...nodes.values()].filter(({ highlight }) => highlight !== undefined), [nodes]);
  return highlighted.length === 0 ? null : (
    <CanvasPortal>
      {highlighted.map(({ id, highlight }) => (
        <Band key={id} id={id} color={highlight} />
      ))}
    </CanvasPortal>
  );
}

function Band({ id, color }: { readonly id: string; readonly color: string | undefined }) {
  const box = useCanvas((state) => state.boxes.get(id));
  if (box === undefined) return null;
  return <div className={styles["band"]} data-colour={color} style={boxStyle(box)} />;
}
