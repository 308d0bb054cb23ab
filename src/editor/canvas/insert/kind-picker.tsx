import type { ReactElement } from "react";
import { KindList } from "#src/editor/shared/components/kind-list.tsx";
import { useBox, useCanvas, useCanvasTools } from "../canvas-context.ts";
import { nameOf } from "../canvas-store.ts";
import { focusItem } from "../focus.ts";
import { AnchoredPopover } from "./anchored-popover.tsx";

/** Shows the list of component types next to the node whose type is being changed. */
export function KindPicker(): ReactElement | null {
  const { canvas, session } = useCanvasTools();
  const id = useCanvas((state) => state.kindPickerNodeId);
  const box = useBox(id ?? "");
  const design = session.getDiagram();
  const node = design.nodes.get(id ?? "");
  if (node === undefined || box === undefined) return null;
  const close = () => {
    canvas.setState({ kindPickerNodeId: null });
    focusItem(node.id);
  };
  return (
    <AnchoredPopover label={`Component type of ${nameOf(design, node.id)}`} box={box} onClose={close}>
      <KindList node={node} onClose={close} />
    </AnchoredPopover>
  );
}
