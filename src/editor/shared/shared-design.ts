import { useMemo } from "react";
import type { Design } from "#src/core/design/document.ts";
import { withoutCopiedProposals } from "#src/core/design/proposals/copied-proposals.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { defineSlice, uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";
import { withoutCommentedProposals } from "#src/io/text-syntax/proposals/commented-proposals.ts";

const storageKeyOf = (session: Session): string => `plimsoll.proposals.${session.getState().designId}`;

/** False if the user has turned off the proposals in Share. */
export const includesProposalsSlice = defineSlice((session) => readStoredText(storageKeyOf(session)) !== "omitted");

/** The choice outlasts a reload, so that the next link doesn't reveal proposals that the user left out. */
export function setIncludesProposals(session: Session, includesAll: boolean): void {
  writeStoredText(storageKeyOf(session), includesAll ? null : "omitted");
  uiStore(session).set(includesProposalsSlice, includesAll);
}

/** The open proposal always stays, because it's what the link or export shows. */
function withSharedProposals(open: Pick<SessionState, "stored" | "proposalId">, includesAll: boolean): Design {
  const { stored, proposalId } = open;
  if (includesAll) return stored;
  const proposals = new Map([...stored.proposals].filter(([id]) => id === proposalId));
  return withoutCommentedProposals(withoutCopiedProposals({ ...stored, proposals }));
}

/** Returns the design that a link, a file, or an export contains. */
export function sharedDesign(session: Session): Design {
  return withSharedProposals(session.getState(), uiStore(session).get(includesProposalsSlice));
}

export function useSharedDesign(): Design {
  const stored = useSession((state) => state.stored);
  const proposalId = useSession((state) => state.proposalId);
  const includesAll = useUi(includesProposalsSlice);
  return useMemo(() => withSharedProposals({ stored, proposalId }, includesAll), [stored, proposalId, includesAll]);
}
