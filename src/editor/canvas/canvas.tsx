import "@xyflow/react/dist/base.css";
import { ReactFlowProvider } from "@xyflow/react";
import { type ComponentType, useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { overlaps } from "#src/core/design/geometry/box.ts";
import type { Box } from "#src/core/design/geometry/edge-routing.ts";
import { needsLayout } from "#src/core/design/queries.ts";
import { placementAreaSlice } from "#src/editor/ui-store/handler-slices.ts";
import { defineSlice, uiStore, usePublish } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Announcer } from "./announcer.tsx";
import { ArrangeMenu } from "./arrange/arrange-menu.tsx";
import styles from "./canvas.module.css";
import { CanvasContext, type CanvasTools } from "./canvas-context.ts";
import { CanvasControls } from "./canvas-controls.tsx";
import { CanvasMenus } from "./canvas-menus.tsx";
import type { CanvasState } from "./canvas-state.ts";
import { createCanvasStore } from "./canvas-store.ts";
import { syncEdgeLabels } from "./edges/sync-edge-labels.ts";
import { focusDuplicates } from "./focus.ts";
import { useImageDrop } from "./images/insert-images.ts";
import { InkHost } from "./ink/ink-host.tsx";
import { useClipboardKeys } from "./insert/clipboard.ts";
import { usePointerPosition } from "./insert/drop-positions.ts";
import { EmptyHint } from "./insert/empty-hint.tsx";
import { getPlacementArea } from "./insert/placement-area.ts";
import { PlacementPreview } from "./insert/placement-preview.tsx";
import { isRearranged } from "./is-rearranged.ts";
import { useCanvasActions } from "./keyboard/canvas-actions.ts";
import { useCanvasKeys, useSpaceHeld } from "./keyboard/canvas-keys.ts";
import { useLongPress } from "./keyboard/long-press.ts";
import { usePinchZoom } from "./keyboard/pinch-zoom.ts";
import { useTabOrder } from "./keyboard/tab-order.ts";
import { useTypeToEdit } from "./keyboard/type-to-edit.ts";
import { useWheelZoom } from "./keyboard/wheel-zoom.ts";
import { PlaybackDots } from "./playback-dots.tsx";
import { PresentHost } from "./presentation/present-host.tsx";
import { FlowSurface } from "./react-flow-surface.tsx";
import { type FlowView, useFlowView } from "./react-flow-viewport.ts";
import { allItemIds, fitToItems } from "./reveal-items.ts";
import { ScreenReaderOutline } from "./screen-reader/screen-reader-outline.tsx";
import { SelectionBar } from "./selection-bar/selection-bar.tsx";
import { syncContainerTitles } from "./text/sync-container-titles.ts";
import { useDetailLevel } from "./use-detail-level.ts";

interface CanvasProps {
  /**
   * A layer that a feature renders above the diagram. It can use the canvas context. `frame` is null until the canvas
   * mounts.
   */
  readonly Overlay: ComponentType<{ readonly frame: HTMLElement | null }>;
}

export function Canvas(props: CanvasProps) {
  return (
    <ReactFlowProvider>
      <CanvasContent {...props} />
    </ReactFlowProvider>
  );
}

function CanvasContent({ Overlay }: CanvasProps) {
  const session = useSessionCommands();
  const [frame, setFrame] = useState<HTMLElement | null>(null);
  const frameRef = useRef<HTMLElement | null>(null);
  frameRef.current = frame;
  const bounds = useCallback(() => frameRef.current?.getBoundingClientRect() ?? null, []);
  const view = useFlowView(bounds);
  const canvas = useMemo(() => createCanvasStore(session), [session]);
  const pointer = usePointerPosition(frame);
  const tools = useMemo((): CanvasTools => ({ session, canvas, view, pointer }), [session, canvas, view, pointer]);
  useLayoutEffect(() => canvas.subscribeToSession(), [canvas]);
  useEffect(() => syncEdgeLabels(canvas, session), [canvas, session]);
  useEffect(() => syncContainerTitles(canvas, session), [canvas, session]);
  useEffect(() => focusDuplicates(session), [session]);
  useDetailLevel(canvas, frame);
  usePublish(
    placementAreaSlice,
    useCallback(() => getPlacementArea(view), [view]),
  );
  useAutoFit(tools, frame);
  useCanvasActions(tools);
  useTypeToEdit(tools, frame);
  useCanvasKeys(tools, frame);
  useTabOrder(tools, frame);
  useSpaceHeld(tools, frame);
  useClipboardKeys(tools);
  useImageDrop(tools, frame);
  useWheelZoom(frame, view);
  useLongPress(frame);
  usePinchZoom(tools, frame);
  return (
    <CanvasContext value={tools}>
      <section ref={setFrame} className={styles["frame"]} aria-label="Canvas">
        <ScreenReaderOutline />
        <FlowSurface />
        <PlaybackDots />
        <EmptyHint />
        <InkHost frame={frame} />
        <Overlay frame={frame} />
        <PresentHost />
        <CanvasControls />
        <SelectionBar />
        <PlacementPreview />
        <CanvasMenus />
        <ArrangeMenu />
        <Announcer />
      </section>
    </CanvasContext>
  );
}

function componentBoxes({ nodes, boxes }: CanvasState): ReadonlyMap<string, Box> {
  const result = new Map<string, Box>();
  for (const { id, type } of nodes) {
    const box = boxes.get(id);
    if (type === "component" && box !== undefined) result.set(id, box);
  }
  return result;
}

/** Returns true if the diagram has items but all of them are outside the viewport. */
function isOutOfView({ canvas, view }: CanvasTools): boolean {
  const boxes = [...canvas.getState().boxes.values()];
  const visibleArea = view.visibleArea();
  return boxes.length > 0 && !boxes.some((box) => overlaps(box, visibleArea));
}

/** Stores a session's viewport while the canvas shows another session. */
const lastViewportSlice = defineSlice<ReturnType<FlowView["viewport"]> | null>(() => null);

/** Zooms to fit when a design opens, when the initial auto layout finishes, and when the diagram is rearranged. */
function useAutoFit(tools: CanvasTools, frame: HTMLElement | null): void {
  useLayoutEffect(() => {
    if (frame === null) return;
    const fitAll = (isInstant = false) => fitToItems(tools, allItemIds(tools), { isInstant });
    const before = uiStore(tools.session).get(lastViewportSlice);
    // Set the viewport before the first paint to avoid a flash of the wrong view.
    if (before === null) fitAll(true);
    else tools.view.setViewport(before);
    const isLayoutPending = () => needsLayout(tools.session.store.getState().design);
    let wasLayoutPending = isLayoutPending();
    const unsubscribe = tools.session.onChange((_change, source) => {
      const isLayoutDone = wasLayoutPending && !isLayoutPending();
      wasLayoutPending = isLayoutPending();
      // Skip the animation, because the old positions are unrelated to the new ones.
      if (isLayoutDone || (source === "load" && isOutOfView(tools))) fitAll(true);
    });
    const stopWatching = tools.canvas.subscribe((state, before) => {
      if (
        state.boxes !== before.boxes &&
        !tools.canvas.isDragging() &&
        isRearranged(componentBoxes(before), componentBoxes(state))
      )
        requestAnimationFrame(() => fitAll());
    });
    return () => {
      uiStore(tools.session).set(lastViewportSlice, tools.view.viewport());
      unsubscribe();
      stopWatching();
    };
  }, [tools, frame]);
}
