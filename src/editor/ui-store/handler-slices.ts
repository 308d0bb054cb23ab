import type { ComponentChoice } from "#src/core/component-api/component-search.ts";
import type { Position } from "#src/core/design/document.ts";
import type { PlacementArea } from "#src/core/design/place-new-nodes.ts";
import { defineNullableSlice } from "./ui-store.ts";

// Each slice holds a function that one pane publishes with `usePublish`. It is null while that pane is unmounted.

/** Opens the quick add field and replaces its text. Null keeps the current text. */
export const openQuickAddSlice = defineNullableSlice<(text: string | null) => void>();

/** Receives a component that is dragged from the palette. Positions are in client pixels. */
export interface ComponentDropTarget {
  preview(component: ComponentChoice, client: Position): void;
  clearPreview(): void;
  /** Returns false if the position is outside the canvas. */
  drop(component: ComponentChoice, client: Position): boolean;
}

export const componentDropSlice = defineNullableSlice<ComponentDropTarget>();

/** Returns the center and shape of the visible canvas, which determine where new components go. */
export const placementAreaSlice = defineNullableSlice<() => PlacementArea>();

export interface SlideControls {
  /** Shows the first slide of a view, or of the main diagram for null. */
  showView(viewId: string | null): void;
  /** Continues the presentation in the window. */
  leaveFullScreen(): void;
}

export const slideControlsSlice = defineNullableSlice<SlideControls>();
