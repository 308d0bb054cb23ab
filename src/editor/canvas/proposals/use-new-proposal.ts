import { useMemo } from "react";
import { withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import { type Action, requireContent, requireEditable } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { scalingBlockerSlice } from "#src/editor/ui-store/scaling-slices.ts";
import { defineNullableSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useRegisteredActions } from "#src/editor/ui-store/use-session.ts";

/** The ID of the proposal whose tab is a name field. */
export const renamedProposalSlice = defineNullableSlice<string>();

/** Registers the one action that a design without proposals needs. */
export function useNewProposal(session: Session): void {
  useRegisteredActions(useMemo(() => [newProposalAction(session)], [session]));
}

function newProposalAction(session: Session): Action {
  const ui = uiStore(session);
  return {
    id: "new-proposal",
    name: "New proposal",
    group: "design",
    keywords: ["option", "alternative", "proposed", "future state", "to-be", "branch", "variant"],
    disabledReason(state) {
      if (ui.get(presentationSlice) !== null) return "End the presentation first.";
      // Whatever rules out plans, such as an interview, also rules out proposals.
      const isBlocked = ui.get(scalingBlockerSlice) !== null;
      return requireEditable(state) ?? (isBlocked ? "Proposals aren't available here." : requireContent(state));
    },
    run() {
      const { stored } = session.getState();
      const isAdded = session.keepAsProposal(`Proposal ${stored.proposals.size + 1}`, withoutProposals(stored));
      if (isAdded) ui.set(renamedProposalSlice, session.getState().proposalId);
    },
  };
}
