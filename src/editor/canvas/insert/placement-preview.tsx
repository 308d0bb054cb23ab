import { useCallback, useEffect, useRef } from "react";
import { catalog } from "#library/catalog.ts";
import type { ComponentChoice } from "#src/core/component-api/component-search.ts";
import { productName } from "#src/core/component-api/product-name.ts";
import type { Position } from "#src/core/design/document.ts";
import { initialNodeSize, pendingComponent } from "#src/editor/shared/components/node-creation.ts";
import { kindIcons } from "#src/editor/shared/kind-assets.ts";
import { touchDropSlice } from "#src/editor/ui-store/handler-slices.ts";
import { usePublish } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { useCanvasTools } from "../canvas-context.ts";
import { inkToolOf } from "../ink-tool.ts";
import { clearDropPreview, dropComponent, previewDatabaseDrop, previewDrop } from "./drop-component.ts";
import styles from "./placement-preview.module.css";

/** Previews the component being placed. The preview follows the pointer at the component's final size. */
export function PlacementPreview() {
  useTouchDrop();
  const tool = useSession((state) => state.tool);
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
  const { width, height } = initialNodeSize(nodeSpec);
  const Icon = kindIcons.get(nodeSpec.kind);
  useEffect(() => {
    // Write to the DOM directly so that pointer moves don't trigger a React render.
    const onPointerMove = ({ clientX, clientY, pointerType, target, buttons }: PointerEvent) => {
      if (ghost.current === null) return;
      const isOver = target instanceof Element && target.closest(".react-flow") !== null;
      const isOverDatabase = previewDatabaseDrop(tools, kind, view.toCanvas({ x: clientX, y: clientY }));
      ghost.current.hidden = !isOver || isOverDatabase || pointerType === "touch" || (isDragToSize && buttons !== 0);
      ghost.current.style.translate = `${clientX - width / 2}px ${clientY - height / 2}px`;
      ghost.current.style.scale = String(view.zoom());
    };
    document.addEventListener("pointermove", onPointerMove);
    return () => {
      document.removeEventListener("pointermove", onPointerMove);
      clearDropPreview(tools);
    };
  }, [tools, view, kind, width, height, isDragToSize]);
  return (
    <div ref={ghost} className={styles["carried"]} style={{ width, height }} aria-hidden="true" hidden>
      {Icon === undefined ? null : <Icon size={20} />}
      {nodeSpec.preset === undefined ? catalog.get(nodeSpec.kind)?.title : productName(nodeSpec.preset)}
    </div>
  );
}

/** Handles components dragged from the palette by touch, because browsers have no native drag and drop for touch. */
function useTouchDrop(): void {
  const tools = useCanvasTools();
  usePublish(
    touchDropSlice,
    useCallback(
      (nodeSpec: ComponentChoice, client: Position, isReleased: boolean) => {
        const isOver = document.elementFromPoint(client.x, client.y)?.closest(".react-flow") != null;
        if (!isOver || isReleased) clearDropPreview(tools);
        if (!isOver) return false;
        const point = tools.view.toCanvas(client);
        if (isReleased) dropComponent(tools, nodeSpec, point);
        else previewDrop(tools, nodeSpec.kind, point);
        return true;
      },
      [tools],
    ),
  );
}
