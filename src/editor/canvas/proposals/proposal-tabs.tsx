import { Ellipsis, Plus } from "lucide-react";
import { type ReactNode, useEffect, useMemo } from "react";
import { removeProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { currentDesignName, type Proposal } from "#src/core/design/proposals/proposal.ts";
import { type Action, requireEditable } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { ActionLabel } from "#src/editor/shared/action-label.tsx";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import {
  useActions,
  useIsReadOnly,
  useRegisteredActions,
  useSession,
  useSessionCommands,
} from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Menu, MenuEntries } from "#src/editor/widgets/menu.tsx";
import { Toolbar } from "#src/editor/widgets/toolbar.tsx";
import { HiddenStatus } from "#src/editor/widgets/visually-hidden.tsx";
import { renameProposalWithBlock } from "#src/io/text-syntax/proposals/rename-proposal-with-block.ts";
import { scrollToTab, TabNameField } from "../views/tab-name-field.tsx";
import styles from "../views/views.module.css";
import { renamedProposalSlice } from "./use-new-proposal.ts";

/** Switches between the current design and its proposals. */
export function ProposalTabs(): ReactNode {
  const session = useSessionCommands();
  const proposals = useSession(({ stored }) => stored.proposals);
  const openId = useSession(({ proposalId }) => proposalId);
  const renamedId = useUi(renamedProposalSlice);
  const isReadOnly = useIsReadOnly();
  const open = proposals.get(openId ?? "");
  useRegisteredActions(useMemo(() => proposalActions(session, [...proposals.values()]), [session, proposals]));
  // The tabs can cover cards when they appear, and a proposal can have cards that are out of view.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each switch needs a fit.
  useEffect(() => refitDiagram(session), [session, openId]);

  function renderTab(proposal?: Proposal): ReactNode {
    const id = proposal?.id ?? null;
    if (proposal && id === renamedId) return <NameField key={id} proposal={proposal} />;
    const rename = (): void => {
      session.openProposal(id);
      if (!isReadOnly) startRenaming(session);
    };
    return (
      <Button
        key={id}
        ref={id === openId ? scrollToTab : null}
        role="tab"
        aria-selected={id === openId}
        onClick={() => session.openProposal(id)}
        onDoubleClick={rename}
        onKeyDown={(event) => {
          if (event.key !== "F2") return;
          consumeEvent(event);
          rename();
        }}
      >
        {proposal?.name ?? currentDesignName}
      </Button>
    );
  }

  const subject = open ? `proposal ${open.name}` : "the current design";
  return (
    <div className={styles["tabs"]}>
      <Toolbar role="tablist" aria-label="Proposals" translate="no" onMouseDown={undefined}>
        {renderTab()}
        {Array.from(proposals.values(), renderTab)}
      </Toolbar>
      {open && !isReadOnly && (
        <Menu trigger={<IconButton label="Proposal options" icon={<Ellipsis />} />} items={<OptionEntries />} />
      )}
      <ActionLabel id="new-proposal" icon={<Plus />} aria-label="New proposal">
        <span>Proposal</span>
      </ActionLabel>
      <HiddenStatus>{`${isReadOnly ? "Showing" : "Editing"} ${subject}`}</HiddenStatus>
    </div>
  );
}

function OptionEntries(): ReactNode {
  const state = useSession((current) => current);
  const ids = ["rename-proposal", "duplicate-proposal", "-", "delete-proposal"];
  return <MenuEntries entries={actionEntries(ids, useActions(), state)} />;
}

function NameField({ proposal: { id, name } }: { readonly proposal: Proposal }): ReactNode {
  const session = useSessionCommands();
  function close(newName: string): void {
    uiStore(session).set(renamedProposalSlice, null);
    if (newName === "" || newName === name) return;
    const problem = session.runOnStored("Rename proposal", renameProposalWithBlock, { id, name: newName });
    if (problem) session.notify("problem", problem);
  }
  return <TabNameField label="Proposal name" name={name} onClose={close} onDone={focusOpenTab} />;
}

function focusOpenTab(): void {
  requestAnimationFrame(() =>
    document.querySelector<HTMLElement>("[aria-label=Proposals] [aria-selected=true]")?.focus(),
  );
}

function startRenaming(session: Session): void {
  uiStore(session).set(renamedProposalSlice, session.getState().proposalId);
}

function proposalActions(session: Session, proposals: readonly Proposal[]): readonly Action[] {
  const opener = (id: string | null, name: string): Action => ({
    id: `open-proposal ${id ?? ""}`,
    name,
    group: "view",
    disabledReason: ({ proposalId }) => (proposalId === id ? "It's already open." : null),
    run: () => session.openProposal(id),
  });
  const edit = (id: string, name: string, run: (open: Proposal) => void): Action => ({
    id,
    name,
    group: "design",
    disabledReason: (state) => requireEditable(state) ?? (state.proposalId === null ? "Open a proposal first." : null),
    run() {
      const open = proposals.find((proposal) => proposal.id === session.getState().proposalId);
      if (open !== undefined) run(open);
    },
  });
  return [
    opener(null, "Open current design"),
    ...proposals.map(({ id, name }) => opener(id, `Open proposal: ${name}`)),
    edit("rename-proposal", "Rename proposal", () => startRenaming(session)),
    edit("duplicate-proposal", "Duplicate proposal", ({ name, note }) => {
      if (session.keepAsProposal(name, session.getDesign(), note)) startRenaming(session);
    }),
    edit("delete-proposal", "Delete proposal", ({ id, name }) => {
      const problem = session.runOnStored("Delete proposal", removeProposal, { id });
      if (problem === null) session.notify("info", `Deleted “${name}”.`, { label: "Undo", run: session.undo });
      else session.notify("problem", problem);
      focusOpenTab();
    }),
  ];
}
