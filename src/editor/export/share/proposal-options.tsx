import type { ReactNode } from "react";
import type { Design } from "#src/core/design/document.ts";
import { listCopiedProposals } from "#src/core/design/proposals/copied-proposals.ts";
import { currentDesignName } from "#src/core/design/proposals/proposal.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import { includesProposalsSlice, setIncludesProposals, useSharedDesign } from "#src/editor/shared/shared-design.ts";
import type { ShareTabId } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { listCommentedProposals } from "#src/io/text-syntax/proposals/commented-proposals.ts";
import styles from "./share.module.css";

const tabsWithChoice: readonly ShareTabId[] = ["link", "picture", "report", "file"];

/** Chooses the proposal to show, and says which proposals the recipient gets. */
export function ProposalOptions({ tab }: { readonly tab: ShareTabId }): ReactNode {
  const session = useSessionCommands();
  const proposals = useSession(({ stored }) => stored.proposals);
  const openId = useSession(({ proposalId }) => proposalId);
  const includesAll = useUi(includesProposalsSlice);
  const hasCopies = useSession(
    ({ stored }) => listCopiedProposals(stored).length + listCommentedProposals(stored).length > 0,
  );
  const shared = useSharedDesign();
  if (proposals.size === 0 && !hasCopies) return null;
  const hasChoice = tabsWithChoice.includes(tab);
  if (!hasChoice && tab !== "tools") return <p>People who join can see every proposal.</p>;
  const hasOthers = hasCopies || proposals.size > (openId === null ? 0 : 1);
  return (
    <div className={styles["options"]}>
      {proposals.size > 0 && (
        <SelectField
          label="Show"
          value={openId ?? ""}
          options={optionsById(proposals.values(), ({ name }) => name, currentDesignName)}
          onChange={(id) => session.openProposal(id || null)}
        />
      )}
      {hasChoice && hasOthers && (
        <SwitchField
          label={openId === null ? "Include proposals" : "Include other proposals"}
          checked={includesAll}
          onChange={(isOn) => setIncludesProposals(session, isOn)}
        />
      )}
      <p className={styles["included"]} aria-live="polite">
        {hasChoice ? describeIncluded(shared) : "Other tools get only this design, without proposals."}
      </p>
    </div>
  );
}

function describeIncluded(shared: Design): string {
  const listed = Array.from(shared.proposals.values(), ({ name }) => name);
  const names = [...listed, ...listCommentedProposals(shared)];
  const copiedNames = listCopiedProposals(shared);
  const sentences = [
    names.length > 0 && `Includes ${formatShortList(names)}.`,
    copiedNames.length > 0 && `Decisions include notes on ${formatShortList(copiedNames)}.`,
  ];
  return joinNonEmpty(sentences, " ") || "No proposals are included.";
}
