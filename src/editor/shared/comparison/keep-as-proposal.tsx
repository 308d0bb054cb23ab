import { GitBranchPlus } from "lucide-react";
import type { ReactNode } from "react";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import type { Session } from "#src/editor/session/session.ts";
import { closeQuestion } from "#src/editor/ui-store/open-question.ts";
import { useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";

/**
 * Keeps a command's result as a new proposal, and shows its comparison. The traffic and the load slider stay.
 * @param base defaults to the open design, so that the proposal gives the result that was previewed
 */
export function keepEdit<Args>(
  session: Session,
  title: string,
  command: Command<Args>,
  args: Args,
  base: Design = session.getDesign(),
): boolean {
  const { stored, proposalId, design } = session.getState();
  const edited = command(base, args);
  if (!edited.ok) {
    session.notify("problem", edited.problem.message);
    return false;
  }
  const parent = base === design ? stored.proposals.get(proposalId ?? "") : undefined;
  const name = parent === undefined ? title : `${parent.name} + ${title}`;
  if (!session.keepAsProposal(name, finishEdit(base, edited.value))) return false;
  // The button is about to be removed.
  document.querySelector<HTMLElement>('[aria-label="Analysis"] [role="tab"]')?.focus();
  closeQuestion(session);
  session.select([], []);
  session.showPage("overview");
  const text = parent
    ? `Kept as a new proposal that includes “${parent.name}”.`
    : "Kept as a proposal. The current design is unchanged.";
  session.notify("info", text, { label: "Undo", run: session.undo });
  return true;
}

interface KeepButtonProps {
  /** The fix's title. */
  readonly title: string;
  readonly disabled?: boolean;
  readonly onClick: () => void;
}

/** A quiet alternative to a fix's Apply button. */
export function KeepButton({ title, disabled = false, onClick }: KeepButtonProps): ReactNode {
  if (useIsReadOnly()) return null;
  const label = `Keep as proposal: ${title}`;
  return <IconButton label={label} size="small" icon={<GitBranchPlus />} disabled={disabled} onClick={onClick} />;
}
