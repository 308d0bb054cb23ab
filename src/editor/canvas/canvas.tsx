import "@xyflow/react/dist/base.css";
import { ReactFlowProvider } from "@xyflow/react";
import {
  type ComponentType,
  Suspense,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { useStore } from "zustand";
import { syncJourneyHighlight } from "#src/editor/shared/journeys/journey-highlight.ts";
import { isSequenceOpenSlice } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { placementAreaSlice } from "#src/editor/ui-store/handler-slices.ts";
import { usePublish, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { Announcer } from "./announcer.tsx";
import { ArrangeMenu } from "./arrange/arrange-menu.tsx";
import { useLayoutView } from "./arrange/use-layout-view.tsx";
import styles from "./canvas.module.css";
import { CanvasBars } from "./canvas-bars.tsx";
import { CanvasContext, type CanvasTools } from "./canvas-context.ts";
import { CanvasControls } from "./canvas-controls.tsx";
import { CanvasMenus } from "./canvas-menus.tsx";
import { createCanvasStore } from "./canvas-store.ts";
import { syncCardDecorations } from "./edges/sync-card-decorations.ts";
import { syncEdgeLabels } from "./edges/sync-edge-labels.ts";
import { syncLineTraffic } from "./edges/sync-line-traffic.ts";
import { focusDuplicates } from "./focus.ts";
import { useImageDrop } from "./images/insert-images.ts";
import { InkHost } from "./ink/ink-host.tsx";
import { useClipboardKeys } from "./insert/clipboard.ts";
import { EmptyHint } from "./insert/empty-hint.tsx";
import { PlacementPreview } from "./insert/placement-preview.tsx";
import { isImportedDrawing } from "./is-imported-drawing.ts";
import { useJourneyActions } from "./journey/use-journey-actions.ts";
import { useCanvasActions } from "./keyboard/canvas-actions.ts";
import { useCanvasKeys, useSpaceHeld } from "./keyboard/canvas-keys.ts";
import { useLongPress } from "./keyboard/long-press.ts";
import { usePinchZoom } from "./keyboard/pinch-zoom.ts";
import { useTabOrder } from "./keyboard/tab-order.ts";
import { useTypeToEdit } from "./keyboard/type-to-edit.ts";
import { useWheelZoom } from "./keyboard/wheel-zoom.ts";
import { PlaybackHost } from "./lazy-overlays.tsx";
import { LinkHost } from "./links/link-host.tsx";
import { usePointerPosition } from "./placement/drop-positions.ts";
import { getPlacementArea } from "./placement/placement-area.ts";
import { PresentHost } from "./presentation/present-host.tsx";
import { FlowSurface } from "./react-flow-surface.tsx";
import { useFlowView } from "./react-flow-viewport.ts";
import { revealIfOffScreen } from "./reveal-items.ts";
import { ScreenReaderOutline } from "./screen-reader/screen-reader-outline.tsx";
import { SelectionBar } from "./selection-bar/selection-bar.tsx";
import { syncContainerTitles } from "./text/sync-container-titles.ts";
import { useAutoFit } from "./use-auto-fit.ts";
import { KeepsIconsContext, useDetailLevel } from "./use-detail-level.ts";

const SequenceView = lazyComponent(async () => (await import("./sequence/sequence-view.tsx")).SequenceView);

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
  useLayoutEffect(() => syncJourneyHighlight(session), [session]);
  useEffect(() => syncCardDecorations(canvas, session), [canvas, session]);
  useEffect(() => syncEdgeLabels(canvas, session), [canvas, session]);
  useEffect(() => syncLineTraffic(canvas, session), [canvas, session]);
  useEffect(() => syncContainerTitles(canvas), [canvas]);
  useEffect(() => focusDuplicates(session, (ids) => revealIfOffScreen(tools, ids)), [session, tools]);
  const keepsIcons = useDetailLevel(canvas, frame);
  usePublish(
    placementAreaSlice,
    useCallback(() => getPlacementArea(view), [view]),
  );
  useAutoFit(tools, frame);
  useLayoutView(tools);
  useCanvasActions(tools);
  useJourneyActions(session);
  const isDrawing = useStore(canvas, ({ groups }) => isImportedDrawing(groups.design));
  const isSequenceOpen = useUi(isSequenceOpenSlice);
  // The hidden diagram stays mounted to preserve its viewport, but takes no input.
  const inputFrame = isSequenceOpen ? null : frame;
  useTypeToEdit(tools, inputFrame);
  useCanvasKeys(tools, inputFrame);
  useTabOrder(tools, inputFrame);
  useSpaceHeld(tools, inputFrame);
  useClipboardKeys(tools, !isSequenceOpen);
  useImageDrop(tools, inputFrame);
  useWheelZoom(inputFrame, view);
  useLongPress(inputFrame);
  usePinchZoom(tools, inputFrame);
  return (
    <CanvasContext value={tools}>
      <section
        ref={setFrame}
        className={classNames(styles["frame"], isDrawing && styles["drawing"])}
        aria-label="Canvas"
      >
        <div className={styles["diagram"]} inert={isSequenceOpen}>
          <ScreenReaderOutline />
          <KeepsIconsContext value={keepsIcons}>
            <FlowSurface />
          </KeepsIconsContext>
          <PlaybackHost />
          <EmptyHint />
          <InkHost frame={inputFrame} />
          <Overlay frame={inputFrame} />
        </div>
        <PresentHost />
        <LinkHost />
        <CanvasBars />
        {isSequenceOpen ? (
          <Suspense>
            <SequenceView />
          </Suspense>
        ) : (
          <>
            <CanvasControls />
            <SelectionBar />
          </>
        )}
        <PlacementPreview />
        <CanvasMenus />
        <ArrangeMenu />
        <Announcer />
      </section>
    </CanvasContext>
  );
}
