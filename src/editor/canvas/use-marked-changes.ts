import type { MarkedChanges } from "#src/analysis/comparison/marks/marked-changes.ts";
import { comparisonSlice, proposalChangesSlice, undimmedComparisonSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";

/** Selects from the changes that the canvas marks. A comparison or a preview takes priority over the open proposal. */
export function useMarkedChanges<Value>(select: (changes: MarkedChanges) => Value): Value | undefined {
  const selectIfSet = (changes: MarkedChanges | null): Value | undefined => (changes ? select(changes) : undefined);
  const compared = useUi(comparisonSlice, selectIfSet);
  const previewed = useUi(undimmedComparisonSlice, selectIfSet);
  const proposed = useUi(proposalChangesSlice, selectIfSet);
  return compared ?? previewed ?? proposed;
}
