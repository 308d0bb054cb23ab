import type { ReactNode } from "react";
import type { Design } from "#src/core/design/document.ts";
import { listCopiedProposals } from "#src/core/design/proposals/copied-proposals.ts";
import { currentDesignName } from "#src/core/design/proposals/proposal.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import { sharedDesign } from "#src/editor/shared/shared-design.ts";
import type { ShareTabId } from "#src/editor/ui-store/pane-slices.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { ExtraSwitch, useIncludes } from "./extra-switch.tsx";
import styles from "./share.module.css";

const tabsThatShowOne: readonly ShareTabId[] = ["link", "picture", "report", "tools"];

/** Chooses the proposal to show, and says which proposals the recipient gets. */
export function ProposalOptions({ tab }: { readonly tab: ShareTabId }): ReactNode {
  const session = useSessionCommands();
  const stored = useSession((state) => state.stored);
  const openId = useSession(({ proposalId }) => proposalId);
  const embedsDesign = useIncludes("design");
  const { proposals } = stored;
  const hasCopies = listCopiedProposals(stored).length > 0;
  if (proposals.size === 0 && !hasCopies) return null;
  if (tab === "file") return <p>The file has every proposal.</p>;
  if (!tabsThatShowOne.includes(tab)) return <p>People who join can see every proposal.</p>;
  const canIncludeOthers = tab === "link" || tab === "report" || (tab === "picture" && embedsDesign);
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
      {canIncludeOthers && hasOthers && (
        <ExtraSwitch extra="proposals" label={openId === null ? "Include proposals" : "Include other proposals"} />
      )}
      {canIncludeOthers && (
        <p className={styles["included"]} aria-live="polite">
          {describeIncluded(sharedDesign(session))}
        </p>
      )}
    </div>
  );
}

function describeIncluded(shared: Design): string {
  const names = Array.from(shared.proposals.values(), ({ name }) => name);
  const copiedNames = listCopiedProposals(shared);
  const sentences = [
    names.length > 0 && `Includes ${formatShortList([currentDesignName, ...names])}.`,
    copiedNames.length > 0 && `Decisions include notes on ${formatShortList(copiedNames)}.`,
  ];
  return joinNonEmpty(sentences, " ") || "No proposals are included.";
}
