import type { ReactNode } from "react";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { findById } from "#src/core/util/collections.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import styles from "./present.module.css";
import { useSlideComparison } from "./use-slide-comparison.ts";

interface ProposalSummaryProps {
  readonly proposal: Proposal;
  readonly hasMetrics: boolean;
}

/** Gives the author's reasons for a proposal, and what it achieves at the slider's load. */
export function ProposalSummary({ proposal: { id, note }, hasMetrics }: ProposalSummaryProps): ReactNode {
  return (
    <>
      {note && (
        <p className={styles["why"]}>
          <b>Why:</b> {isolateRtl(note)}
        </p>
      )}
      {hasMetrics && <ProposalHeadline id={id} />}
    </>
  );
}

function ProposalHeadline({ id }: { readonly id: string }): ReactNode {
  const comparison = useSlideComparison();
  if (comparison === null) return null;
  const headline = findById(comparison?.options, id)?.headline;
  return (
    <p className={styles["headline"]}>
      {headline ? `${headline.summary}. ${headline.detail}` : "Comparing with the current design…"}
    </p>
  );
}
