import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { openedFindingSlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";

interface ExpandedFinding {
  /** The key of the expanded finding, or null if there isn't one. */
  readonly expandedKey: string | null;
  /** Expands the finding and selects its components on the canvas. */
  readonly open: (risk: Risk) => void;
  readonly close: () => void;
}

export function useExpandedFinding(): ExpandedFinding {
  const session = useSessionCommands();
  return {
    expandedKey: useUi(openedFindingSlice),
    open(risk) {
      uiStore(session).set(openedFindingSlice, findingKey(risk));
      session.select(risk.nodes, risk.edges);
    },
    close: () => uiStore(session).set(openedFindingSlice, null),
  };
}
