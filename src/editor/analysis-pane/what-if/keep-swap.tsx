import type { ReactElement, ReactNode } from "react";
import { swapProduct } from "#src/analysis/planning/swap/swap-product.ts";
import { withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import { questionTitle } from "#src/analysis/what-if/saved-questions.ts";
import type { WhatIfQuestion } from "#src/core/results/what-if-answer.ts";
import { keepEdit } from "#src/editor/shared/comparison/keep-as-proposal.tsx";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { PaneNote } from "../pane-text.tsx";
import styles from "../proposal/proposal.module.css";

interface KeepSwapProps {
  readonly swap: Extract<WhatIfQuestion, { readonly type: "swap" }>;
  /** The button that applies the swap. */
  readonly children: ReactNode;
}

/** A kept swap is an alternative to the open proposal, so it starts from the current design if that can be swapped. */
export function KeepSwap({ swap, children }: KeepSwapProps): ReactElement {
  const session = useSessionCommands();
  const design = useDesign();
  const stored = useSession((state) => state.stored);
  const open = useSession(({ proposalId }) => stored.proposals.get(proposalId ?? ""));
  const current = withoutProposals(stored);
  const swapped = open && swapProduct(current, swap);
  const isAlternative = swapped?.ok === true && swapped.value !== current;
  const base = isAlternative ? current : design;
  const origin = isAlternative ? "starts from the current design, without its changes" : "includes its changes";
  return (
    <>
      <div className={styles["actions"]}>
        {children}
        <Button size="small" onClick={() => keepEdit(session, questionTitle(base, swap), swapProduct, swap, base)}>
          Keep as proposal
        </Button>
      </div>
      {open && <PaneNote>{isolateRtl(`Applying adds the swap to “${open.name}”. A new proposal ${origin}.`)}</PaneNote>}
    </>
  );
}
