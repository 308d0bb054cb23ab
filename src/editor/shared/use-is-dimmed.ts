import { comparisonSlice, presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";

/** True if the canvas compares two versions and the item is the same in both. */
export function useIsUnchanged(id: string): boolean {
  return useUi(comparisonSlice, (comparison) => comparison !== null && !comparison.markers.has(id));
}

/** True if the item is dimmed because it's unchanged in a comparison or isn't on the current slide. */
export function useIsDimmed(id: string): boolean {
  const isUnchanged = useIsUnchanged(id);
  const isOffSlide = useUi(presentationSlice, (presentation) => presentation?.visibleIds?.has(id) === false);
  return isUnchanged || isOffSlide;
}
