import {
  type ReactFlowState,
  useOptionsStore,
  useReactFlow,
  useReactFlowStoreApi,
  useViewportStore,
  type Viewport,
  type ViewportStore,
} from "@xyflow/react";
import { useLayoutEffect, useMemo, useState } from "react";
import type { Position } from "#src/core/design/document.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { centerOf, containsBox } from "#src/core/design/geometry/box.ts";
import type { Box } from "#src/core/design/geometry/edge-routing.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { findBestFitArea } from "./fit-area.ts";

// This is the only file that reads React Flow's internal state, which confines changes for a major version upgrade.

/** Viewport API for coordinate conversion, panning, and zooming. */
export interface FlowView {
  toCanvas(client: Position): Position;
  toClient(position: Position): Position;
  /** Returns the visible area that no toolbar or overlay covers, in canvas units. */
  visibleArea(): Box;
  center(): Position;
  /** Returns the bounds of the canvas element, in client pixels. */
  frame(): Box;
  /** Returns the canvas size and the boxes of the overlays that cover it, in pixels relative to the canvas. */
  measureOverlays(): { readonly frame: Size; readonly covered: readonly Box[] };
  zoom(): number;
  /** Returns the viewport transform: pixels = canvas units × zoom + offset. */
  viewport(): Viewport;
  /** Returns the viewport that a running fit is heading for, or else the current one. */
  destination(): Viewport;
  /** Restores a saved viewport without animation. */
  setViewport(viewport: Viewport): void;
  zoomBy(factor: number): void;
  /** Zooms around a point in client pixels, without animation. The content at that point moves to `to`. */
  zoomAt(client: Position, factor: number, to?: Position): void;
  zoomTo(zoom: number): void;
  /** Zooms to fit a box in the uncovered area, up to 200%. `isInstant` skips the animation. */
  fit(box: Box, options?: FitOptions): void;
  /** Pans just enough to make a box fully visible. */
  reveal(box: Box, isInstant?: boolean): void;
  /** Pans to a box, or zooms to fit it if it's larger than the visible area. */
  revealOrFit(box: Box): void;
  /**
   * Brings an offscreen box into view together with `rest`, zooming out to 50% at most. If both don't fit, centers on
   * the box.
   */
  revealWithContext(box: Box, rest: Box, isInstant?: boolean): void;
}

export interface FitOptions {
  readonly isInstant?: boolean;
  readonly maxZoom?: number;
}

interface ZoomBounds {
  readonly min: number;
  readonly max: number;
}

export const zoomBounds: ZoomBounds = { min: 0.08, max: 2.5 };

/** Margin around a revealed box, in pixels. */
const margin = 16;

/** Maximum zoom level for zoom to fit. */
const maxFitZoom = 2;

/** Elements that cover the canvas set this attribute, so that content isn't scrolled underneath them. */
const overlaySelector = "[data-over-drawing]";

function covered(frame: DOMRect): readonly Box[] {
  return [...document.querySelectorAll(overlaySelector)].flatMap((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    const isOver =
      width > 0 && height > 0 && x < frame.right && y < frame.bottom && x + width > frame.x && y + height > frame.y;
    return isOver ? [{ x: x - frame.x, y: y - frame.y, width, height }] : [];
  });
}

const animationMs = 180;
/** Minimum zoom level for `revealWithContext`. Names are still readable at this level. */
const minContextZoom = 0.5;

function animationOptions(isInstant = false): { readonly duration: number } {
  return { duration: isInstant || matchMedia("(prefers-reduced-motion: reduce)").matches ? 0 : animationMs };
}

/** Returns the viewport that centers a box, in canvas units, in an area, in pixels. */
export function centeredViewport(area: Box, box: Box, zoom: number): Viewport {
  return {
    x: area.x + (area.width - box.width * zoom) / 2 - box.x * zoom,
    y: area.y + (area.height - box.height * zoom) / 2 - box.y * zoom,
    zoom,
  };
}

export function useFlowView(frame: () => DOMRect | null): FlowView {
  // Keep React Flow's first API object. It returns an equivalent new one after it initializes, which would recreate
  // everything that depends on the view.
  const [flow] = useState(useReactFlow());
  return useMemo(() => {
    const size = () => frame() ?? new DOMRect(0, 0, 1, 1);
    const fitAreaFor = (content: Size, maxZoom: number) => findBestFitArea(size(), covered(size()), content, maxZoom);
    /** Returns the largest uncovered area, in pixels relative to the canvas. */
    const uncoveredArea = () => fitAreaFor({ width: 1, height: 1 }, 1).box;
    // Zoom to fit can go below the minimum, so that it always shows everything.
    const limit = (zoom: number) => clamp(zoom, Math.min(zoomBounds.min, flow.getZoom()), zoomBounds.max);
    let heading: Viewport | null = null;
    const centerIn = (area: Box, box: Box, zoom: number, isInstant?: boolean): void => {
      const viewport = centeredViewport(area, box, zoom);
      const arrive = (): void => {
        if (heading === viewport) heading = null;
      };
      heading = viewport;
      void flow.setViewport(viewport, animationOptions(isInstant)).then(arrive);
    };
    const view: FlowView = {
      toCanvas: (client) => flow.screenToFlowPosition({ ...client }),
      toClient: (position) => flow.flowToScreenPosition({ ...position }),
      visibleArea() {
        const { x: left, y: top } = size();
        const { x, y, width, height } = uncoveredArea();
        const zoom = flow.getZoom();
        const topLeft = flow.screenToFlowPosition({ x: left + x, y: top + y });
        return { ...topLeft, width: width / zoom, height: height / zoom };
      },
      center: () => centerOf(view.visibleArea()),
      frame: size,
      measureOverlays: () => ({ frame: size(), covered: covered(size()) }),
      zoom: flow.getZoom,
      viewport: flow.getViewport,
      destination: () => heading ?? flow.getViewport(),
      setViewport: (viewport) => void flow.setViewport({ ...viewport }),
      zoomBy: (factor) => void flow.zoomTo(limit(flow.getZoom() * factor), animationOptions()),
      zoomTo: (zoom) => void flow.zoomTo(limit(zoom), animationOptions()),
      zoomAt(client, factor, to = client) {
        const { x, y, zoom } = flow.getViewport();
        const { left, top } = size();
        const next = limit(zoom * factor);
        const anchor = { x: client.x - left, y: client.y - top };
        void flow.setViewport({
          x: to.x - left - ((anchor.x - x) * next) / zoom,
          y: to.y - top - ((anchor.y - y) * next) / zoom,
          zoom: next,
        });
      },
      fit(box, { isInstant = false, maxZoom = maxFitZoom } = {}) {
        const uncoveredArea = fitAreaFor(box, maxZoom);
        const zoom = uncoveredArea.zoom > 0 ? uncoveredArea.zoom : zoomBounds.min;
        centerIn(uncoveredArea.box, box, zoom, isInstant);
      },
      reveal(box, isInstant) {
        const free = uncoveredArea();
        const { x, y, zoom } = flow.getViewport();
        const shiftWithinMargin = (start: number, length: number, low: number, size: number) =>
          shiftInto(start, length, low + margin, low + size - margin);
        const dx = shiftWithinMargin(box.x * zoom + x, box.width * zoom, free.x, free.width);
        const dy = shiftWithinMargin(box.y * zoom + y, box.height * zoom, free.y, free.height);
        if (dx !== 0 || dy !== 0) void flow.setViewport({ x: x + dx, y: y + dy, zoom }, animationOptions(isInstant));
      },
      revealOrFit(box) {
        const { width, height } = uncoveredArea();
        const zoom = flow.getZoom();
        const fits = box.width * zoom <= width - 2 * margin && box.height * zoom <= height - 2 * margin;
        if (fits) view.reveal(box);
        else view.fit(box);
      },
      revealWithContext(box, rest, isInstant) {
        if (containsBox(view.visibleArea(), box)) return;
        const zoom = flow.getZoom();
        const minZoom = Math.min(zoom, minContextZoom);
        const target = fitAreaFor(rest, zoom).zoom >= minZoom ? rest : box;
        const free = fitAreaFor(target, zoom);
        centerIn(free.box, target, Math.max(minZoom, free.zoom), isInstant);
      },
    };
    return view;
  }, [flow, frame]);
}

function shiftInto(start: number, length: number, low: number, high: number): number {
  if (start < low) return low - start;
  if (start + length > high) return Math.max(low - start, high - start - length);
  return 0;
}

const elementOf = (state: ReactFlowState) => state.domNode;

/** Returns the React Flow element that matches a selector, or null before it mounts. */
export function useLayer(selector: string): Element | null {
  const flow = useOptionsStore(elementOf);
  return useMemo(() => flow?.querySelector(selector) ?? null, [flow, selector]);
}

const zoomPercent = (state: ViewportStore) => Math.round(state.transform[2] * 100);

export function useZoomPercent(): number {
  return useViewportStore(zoomPercent);
}

const stepsPerDoubling = 4;

/** Returns the size of one screen pixel in canvas units, at least 1, rounded up in steps of about 20%. */
export function unitsPerPixel(zoom: number): number {
  return Math.max(1, 2 ** (Math.ceil(-stepsPerDoubling * Math.log2(zoom) - 1e-9) / stepsPerDoubling));
}

const unitsPerPixelOf = ({ transform: [, , zoom] }: ViewportStore) => unitsPerPixel(zoom);

export function useUnitsPerPixel(): number {
  return useViewportStore(unitsPerPixelOf);
}

export function useOnMove(listener: () => void): void {
  const store = useReactFlowStoreApi().viewportStore;
  useLayoutEffect(
    () => store.subscribe(({ transform }, before) => transform !== before.transform && listener()),
    [store, listener],
  );
}

/** Calls the listener with the current zoom level, and again whenever it changes. */
export function useOnZoom(listener: (zoom: number) => void): void {
  const store = useReactFlowStoreApi().viewportStore;
  useLayoutEffect(() => {
    let lastZoom = store.getState().transform[2];
    listener(lastZoom);
    return store.subscribe(({ transform: [, , zoom] }) => {
      if (zoom === lastZoom) return;
      lastZoom = zoom;
      listener(zoom);
    });
  }, [store, listener]);
}

/** Called when a drag on empty canvas starts. It returns a function that gets each new area, in canvas units. */
export type AreaDragListener = (isExtending: boolean) => (area: Box) => void;

export function useOnAreaDrag(listener: AreaDragListener): void {
  const { optionsStore, selectionStore, viewportStore } = useReactFlowStoreApi();
  useLayoutEffect(() => {
    let onMove: ((area: Box) => void) | undefined;
    return selectionStore.subscribe(({ userSelectionRect: rect }, before) => {
      // The pointer going down sets an empty area, which only a drag changes.
      if (rect === null || before.userSelectionRect === null) return;
      const { userSelectionActive, multiSelectionActive } = optionsStore.getState();
      if (!userSelectionActive) onMove = listener(multiSelectionActive);
      const [x, y, zoom] = viewportStore.getState().transform;
      const topLeft = { x: (rect.x - x) / zoom, y: (rect.y - y) / zoom };
      onMove?.({ ...topLeft, width: rect.width / zoom, height: rect.height / zoom });
    });
  }, [optionsStore, selectionStore, viewportStore, listener]);
}
