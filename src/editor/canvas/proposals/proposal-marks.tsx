import { type ReactNode, useLayoutEffect, useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { markChanges } from "#src/analysis/comparison/marks/marked-changes.ts";
import { withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import { proposalChangesSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Publishes the open proposal's changes while it's mounted, so that the canvas marks them. */
export function ProposalMarks(): ReactNode {
  const ui = uiStore(useSessionCommands());
  const stored = useSession((state) => state.stored);
  const design = useDesign();
  const changes = useMemo(() => markChanges(withoutProposals(stored), design, catalog), [stored, design]);
  useLayoutEffect(() => ui.set(proposalChangesSlice, changes), [ui, changes]);
  useLayoutEffect(() => () => ui.set(proposalChangesSlice, null), [ui]);
  return null;
}
