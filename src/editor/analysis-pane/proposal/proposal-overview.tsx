import { type ReactElement, type ReactNode, useEffect } from "react";
import { maxComparedOptions } from "#src/analysis/comparison/option-comparison.ts";
import { describeEffectOnOthers } from "#src/analysis/proposals/describe-effect-on-others.ts";
import { acceptProposal, dismissSkippedChanges, setProposalNote } from "#src/analysis/proposals/proposal-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { formatLocalDate } from "#src/core/util/format-local-date.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { ActionLabel } from "#src/editor/shared/action-label.tsx";
import { chosenProposalsSlice, comparedIds, proposalQuery } from "#src/editor/shared/comparison/comparison-query.ts";
import { comparisonFocusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useLoad, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import hiddenStyles from "#src/editor/widgets/visually-hidden.module.css";
import { PaneLink } from "../pane-text.tsx";
import { OptionComparisonView } from "./option-comparison-view.tsx";
import styles from "./proposal.module.css";
import { useComparison } from "./use-comparison.tsx";

interface ProposalOverviewProps {
  readonly id: string;
  /** The usual overview of the proposal's design. */
  readonly children: ReactNode;
}

/** Compares the open proposal with the current design and the other proposals, above its usual overview. */
export function ProposalOverview({ id, children }: ProposalOverviewProps): ReactNode {
  const stored = useSession((state) => state.stored);
  const hidesMetrics = useSession(({ redaction }) => redaction !== null);
  const proposal = stored.proposals.get(id);
  if (proposal === undefined || hidesMetrics) return children;
  const isEmpty = Object.keys(proposal.change).length === 0;
  return (
    <>
      <section className={styles["proposal"]} aria-label="Proposal comparison">
        <SkippedChanges id={id} />
        {isEmpty ? <EmptyProposal name={proposal.name} /> : <Results stored={stored} proposal={proposal} />}
        <Why proposal={proposal} />
      </section>
      <h3 className={styles["divider"]}>{isolateRtl(`${proposal.name} in detail`)}</h3>
      <div key={id} className={styles["results"]}>
        {children}
      </div>
    </>
  );
}

function EmptyProposal({ name }: { readonly name: string }): ReactElement {
  return (
    <header className={styles["headline"]}>
      <h3>{isolateRtl(`“${name}” has no changes yet.`)}</h3>
      <p>Edit the diagram or its text as usual. Your edits stay in this proposal, and their effect appears here.</p>
    </header>
  );
}

function Results({ stored, proposal }: { readonly stored: Design; readonly proposal: Proposal }): ReactElement {
  const { id } = proposal;
  const session = useSessionCommands();
  const load = useLoad();
  const ids = comparedIds(stored, id, useUi(chosenProposalsSlice));
  const { comparison, isCurrent, status } = useComparison(proposalQuery("comparison", { stored, load }, ids));
  const option = itemById(comparison?.options ?? [], id);
  const showChange = (elementIds: readonly string[]): void =>
    uiStore(session).set(comparisonFocusSlice, [...elementIds]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the highlight ends with the next edit or switch.
  useEffect(() => () => uiStore(session).set(comparisonFocusSlice, []), [session, stored, id]);
  return (
    <>
      {/* The progress replaces the headline, so that an outdated conclusion is never shown. */}
      <header className={styles["headline"]} aria-live="polite">
        {isCurrent && option ? (
          <>
            <h3>{isolateRtl(option.headline.summary)}.</h3> <p>{isolateRtl(option.headline.detail)}</p>
          </>
        ) : (
          <>
            <h3 className={hiddenStyles["hidden"]}>Comparison</h3>
            {status}
          </>
        )}
      </header>
      <Actions proposal={proposal} />
      {stored.proposals.size > maxComparedOptions && <ProposalChoice stored={stored} openId={id} ids={ids} />}
      {comparison && option && (
        <div className={styles["results"]} inert={!isCurrent}>
          <OptionComparisonView comparison={comparison} openId={id} onShowChange={showChange} />
        </div>
      )}
    </>
  );
}

interface ProposalChoiceProps {
  readonly stored: Design;
  readonly openId: string;
  readonly ids: readonly string[];
}

/** Each select picks one of the columns beside the open proposal. */
function ProposalChoice({ stored, openId, ids }: ProposalChoiceProps): ReactElement {
  const session = useSessionCommands();
  const chosen = useUi(chosenProposalsSlice);
  // A choice stays in its own select, although the columns follow the order of the switcher.
  const others = [...new Set([...chosen, ...ids])].filter((id) => id !== openId && ids.includes(id));
  return (
    <div className={styles["choice"]}>
      {others.map((shownId, index) => (
        <SelectField
          // biome-ignore lint/suspicious/noArrayIndexKey: a select keeps the focus when its value changes.
          key={index}
          label={index === 0 ? "Compare with" : "And with"}
          value={shownId}
          options={[...stored.proposals.values()]
            .filter(({ id }) => id === shownId || !ids.includes(id))
            .map(({ id, name }) => ({ value: id, label: name }))}
          onChange={(id) => uiStore(session).set(chosenProposalsSlice, others.with(index, id))}
        />
      ))}
    </div>
  );
}

function SkippedChanges({ id }: { readonly id: string }): ReactNode {
  const session = useSessionCommands();
  const skipped = useSession((state) => state.skipped);
  const isReadOnly = useIsReadOnly();
  if (skipped.length === 0) return null;
  function dismiss(): void {
    focusTab();
    const error = session.runOnStored("Dismiss changes", dismissSkippedChanges, { id });
    if (error !== null) session.notify("problem", error);
  }
  return (
    <div className={styles["skipped"]}>
      <h3>Changes that no longer apply</h3>
      <ul aria-label="Changes that no longer apply">
        {[...new Set(skipped)].map((sentence) => (
          <li key={sentence}>{isolateRtl(sentence)}</li>
        ))}
      </ul>
      {isReadOnly ? null : <PaneLink onClick={dismiss}>Dismiss</PaneLink>}
    </div>
  );
}

/** Call this if the focused control is about to be removed. */
function focusTab(): void {
  document.querySelector<HTMLElement>('[aria-label="Analysis"] [role="tab"][aria-selected="true"]')?.focus();
}

function Actions({ proposal: { id, name } }: { readonly proposal: Proposal }): ReactElement {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  function accept(): void {
    focusTab();
    const date = formatLocalDate(Date.now());
    const effect = describeEffectOnOthers(session.getStored(), id);
    const error = session.runOnStored(`Accept ${name}`, acceptProposal, { id, date });
    const text = `Accepted “${name}”. It's now the current design. ${effect}`.trimEnd();
    if (error === null) session.notify("info", text, { label: "Undo", run: session.undo });
    else session.notify("problem", error);
  }
  return (
    <div className={styles["actions"]}>
      {isReadOnly ? null : (
        <Button variant="primary" size="small" onClick={accept}>
          Accept proposal
        </Button>
      )}
      <ActionLabel id="export-comparison" variant="default" />
    </div>
  );
}

function Why({ proposal: { id, note = "" } }: { readonly proposal: Proposal }): ReactNode {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  if (isReadOnly && note === "") return null;
  return (
    <div className={styles["why"]}>
      <h4>Why</h4>
      {isReadOnly ? (
        <p>{isolateRtl(note)}</p>
      ) : (
        <FieldScope value={`proposal ${id}`}>
          <TextField
            key={id}
            label="Why"
            hideLabel
            multiline
            value={note}
            placeholder="Your reasons, which the numbers don't show"
            onCommit={(text) => session.runOnStored("Edit proposal note", setProposalNote, { id, note: text })}
          />
        </FieldScope>
      )}
    </div>
  );
}
