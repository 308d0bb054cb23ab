import { type ComponentProps, type ReactElement, useEffect, useMemo, useRef, useState } from "react";
import { createPortal } from "react-dom";
import type { ComponentChoice } from "#src/core/component-api/component-search.ts";
import type { Position } from "#src/core/design/document.ts";
import { componentTitle, initialNodeSize, pendingComponent } from "#src/editor/shared/components/node-creation.ts";
import { renderKindIcon } from "#src/editor/shared/kind-assets.ts";
import { type ComponentDropTarget, componentDropSlice } from "#src/editor/ui-store/handler-slices.ts";
import { usePublish } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { isWithin } from "#src/editor/widgets/dom-events.ts";
import { useCanvasTools } from "../canvas-context.ts";
import { inkToolOf } from "../ink-tool.ts";
import { DatabaseTargets } from "../shards/shard-overlays.tsx";
import { clearDropPreview, dropComponent, previewDatabaseDrop, previewDrop } from "./drop-component.ts";
import styles from "./placement-preview.module.css";

/** A smaller drag preview would be illegible, and a finger would cover it. */
const minDragScale = 0.6;

/** Previews the component being placed. The preview follows the pointer at the component's final size. */
export function PlacementPreview() {
  const dragged = useDraggedComponent();
  const tool = useSession((state) => state.tool);
  if (dragged !== null) return <Ghost {...dragged} />;
  const nodeSpec = pendingComponent(tool);
  return nodeSpec === null ? null : <PointerGhost nodeSpec={nodeSpec} isDragToSize={inkToolOf(tool) === "area"} />;
}

/** Previews the new component under the pointer. If `isDragToSize` is true, dragging sets its size. */
function PointerGhost({
  nodeSpec,
  isDragToSize,
}: {
  readonly nodeSpec: ComponentChoice;
  readonly isDragToSize: boolean;
}) {
  const tools = useCanvasTools();
  const { view } = tools;
  const { kind } = nodeSpec;
  const ghost = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Write to the DOM directly so that pointer moves don't trigger a React render.
    const onPointerMove = ({ clientX, clientY, pointerType, target, buttons }: PointerEvent) => {
      if (ghost.current === null) return;
      const isOver = isWithin(target, ".react-flow");
      const isOverDatabase = previewDatabaseDrop(tools, kind, view.toCanvas({ x: clientX, y: clientY }));
      ghost.current.hidden = !isOver || isOverDatabase || pointerType === "touch" || (isDragToSize && buttons !== 0);
      ghost.current.style.translate = `${clientX}px ${clientY}px`;
      ghost.current.style.scale = String(view.zoom());
    };
    document.addEventListener("pointermove", onPointerMove);
    return () => {
      document.removeEventListener("pointermove", onPointerMove);
      clearDropPreview(tools);
    };
  }, [tools, view, kind, isDragToSize]);
  return <Ghost ref={ghost} nodeSpec={nodeSpec} hidden />;
}

interface GhostProps extends Pick<ComponentProps<"div">, "ref" | "hidden" | "style"> {
  readonly nodeSpec: ComponentChoice;
}

/** The outline of a new component, centered on the client position in its `translate` style. */
function Ghost({ nodeSpec, style, ...props }: GhostProps): ReactElement {
  const { width, height } = useSession(({ diagram }) => initialNodeSize(diagram, nodeSpec));
  return createPortal(
    <div
      {...props}
      className={styles["carried"]}
      style={{ ...style, left: -width / 2, top: -height / 2, width, height }}
      aria-hidden="true"
      data-placement-preview
    >
      {"variant" in nodeSpec ? null : renderKindIcon(nodeSpec.kind, 20)}
      {componentTitle(nodeSpec)}
      <DatabaseTargets kind={nodeSpec.kind} />
    </div>,
    document.body,
  );
}

/** Makes the canvas the drop target of the palette. Returns the preview of the current drag, if any. */
function useDraggedComponent(): GhostProps | null {
  const tools = useCanvasTools();
  const [dragged, setDragged] = useState<GhostProps | null>(null);
  const target = useMemo((): ComponentDropTarget => {
    const { canvas, view } = tools;
    return {
      preview(nodeSpec, client) {
        if (isOverCanvas(client)) previewDrop(tools, nodeSpec.kind, view.toCanvas(client));
        else clearDropPreview(tools);
        const style = { translate: `${client.x}px ${client.y}px`, scale: String(Math.max(view.zoom(), minDragScale)) };
        setDragged({ nodeSpec, style, hidden: canvas.getState().databaseDrop !== null });
      },
      clearPreview() {
        clearDropPreview(tools);
        setDragged(null);
      },
      drop(nodeSpec, client) {
        if (!isOverCanvas(client)) return false;
        dropComponent(tools, nodeSpec, view.toCanvas(client));
        return true;
      },
    };
  }, [tools]);
  usePublish(componentDropSlice, target);
  return dragged;
}

function isOverCanvas({ x, y }: Position): boolean {
  return document.elementFromPoint(x, y)?.closest(".react-flow") != null;
}
