import type { ReactElement } from "react";
import { layoutCard } from "#src/analysis/appearance/card-content.ts";
import { bottomOf } from "#src/core/design/geometry/box.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { isShape, outlineOf } from "#src/core/design/style/shapes.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { useBox, useCanvas } from "../canvas-context.ts";
import { isCard } from "../canvas-store.ts";
import { CanvasPortal } from "../portals.tsx";
import { useUnitsPerPixel } from "../react-flow-viewport.ts";
import styles from "./selected-name.module.css";

/** In pixels. The offset moves the label below the connection handles. */
const label = { fontSize: 13, offset: 26 };

/** Shows the full name of the only selected node if it's hard to read. Screen readers get the name from the node. */
export function SelectedName(): ReactElement | null {
  const size = useCanvas((state) => state.size);
  const [id = ""] = useSession((state) => state.selectedNodes);
  const name = useSession((state) => {
    const node = state.diagram.nodes.get(id);
    if (node?.name === undefined || state.selectedNodes.size > 1) return null;
    if (size === "far") return node.name;
    const options = { level: size, isSketch: !shouldShowMetrics(state) };
    if (!isCard(node) || isShape(node) || outlineOf(node) || node.cardStyle === "icon") return null;
    const text = { name: node.name, subtitle: "", description: node.description };
    return layoutCard(text, (!node.collapsed && node.size) || nodeSize, options).name.isShrunk ? node.name : null;
  });
  return name === null ? null : <NameLabel id={id} name={name} />;
}

function NameLabel({ id, name }: { readonly id: string; readonly name: string }): ReactElement | null {
  const box = useBox(id);
  const unitsPerPixel = useUnitsPerPixel();
  if (box === undefined) return null;
  const fontSize = label.fontSize * unitsPerPixel;
  const transform = `translate(${box.x + box.width / 2}px, ${bottomOf(box) + label.offset * unitsPerPixel}px) translateX(-50%)`;
  return (
    <CanvasPortal>
      <span className={styles["name"]} style={{ fontSize, transform }} dir="auto" aria-hidden="true" translate="no">
        {name}
      </span>
    </CanvasPortal>
  );
}
