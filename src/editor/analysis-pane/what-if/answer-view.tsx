import { ChevronRight, Wrench } from "lucide-react";
import { type ReactNode, useState } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { lostGuaranteesTitle, riskListTitles } from "#src/analysis/comparison/comparison-text.ts";
import type { ComparedAnswer } from "#src/analysis/comparison/option-comparison.ts";
import { swapProduct } from "#src/analysis/planning/swap/swap-product.ts";
import { applyFix } from "#src/analysis/risks/apply-fix.ts";
import { questionTitle } from "#src/analysis/what-if/saved-questions.ts";
import type { Command } from "#src/core/design/document.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { AnswerFix, AnswerList, WhatIfAnswer, WhatIfQuestion } from "#src/core/results/what-if-answer.ts";
import { succeed } from "#src/core/util/result.ts";
import { BlockView } from "#src/editor/shared/block-view.tsx";
import { KeepButton, keepEdit } from "#src/editor/shared/comparison/keep-as-proposal.tsx";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { useAnswer, useMarks } from "#src/editor/shared/use-answer.ts";
import { focusQuestion, showQuestion } from "#src/editor/ui-store/open-question.ts";
import { useDesign, useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { caption } from "#src/io/report/document.ts";
import { answerTable } from "#src/io/report/tables/answer-tables.ts";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import { OptionComparisonView } from "../proposal/option-comparison-view.tsx";
import { PlanStatus } from "../scaling/plan-status.tsx";
import { ImpactChart } from "./impact-chart.tsx";
import { KeepSwap } from "./keep-swap.tsx";
import styles from "./what-if.module.css";

export function AnswerView({ question }: { readonly question: WhatIfQuestion }): ReactNode {
  const session = useSessionCommands();
  const { answer, status, setCanceled } = useAnswer(question);
  const { progress, failure } = useSession((state) => state.answer);
  const current = status === "ready" ? answer : null;
  const [beforeFix, setBeforeFix] = useState<WhatIfAnswer | null>(null);
  useMarks(current);
  return (
    <>
      <PlanStatus
        status={status}
        answer={current}
        text={status === "running" ? "Computing the answer…" : status === "failed" ? (failure ?? "") : "Canceled."}
        progress={progress}
        onCancel={() => setCanceled(true)}
        onRestart={() => setCanceled(false)}
      />
      {answer === null || status === "failed" ? null : (
        <div className={styles["answer"]} inert={current === null}>
          {answer.premise && <PaneNote>{isolateRtl(answer.premise)}</PaneNote>}
          <FixedPair before={beforeFix} after={answer} />
          {answer.comparison ? (
            <OptionComparisonView comparison={answer.comparison} />
          ) : (
            <BlockView blocks={answerTable(answer)} />
          )}
          <ImpactChart answer={answer} />
          {answer.impact === undefined ? null : <Fixes answer={answer} onApply={setBeforeFix} />}
          {ownLists(answer).map(({ title, items }) => (
            <div key={title}>
              <h4>{title}</h4>
              <ul className={styles["list"]} aria-label={title}>
                {items.map(({ text, question: next }) => (
                  <li key={text}>
                    {next === undefined ? (
                      isolateRtl(text)
                    ) : (
                      <button type="button" onClick={() => showQuestion(session, next)}>
                        <span>{isolateRtl(text)}</span>
                        <ChevronRight size={14} />
                      </button>
                    )}
                  </li>
                ))}
              </ul>
            </div>
          ))}
          {answer.impact === undefined ? <Fixes answer={answer} onApply={setBeforeFix} /> : null}
          <BlockView blocks={answer.notes.flatMap((note) => caption(note))} />
        </div>
      )}
    </>
  );
}

/** A comparison shows the risks and lost guarantees itself. */
function ownLists({ lists, comparison }: ComparedAnswer): readonly AnswerList[] {
  const shown: readonly string[] = comparison ? Object.values(riskListTitles) : [];
  const showsLosses = Boolean(comparison?.options[0]?.lostGuarantees.length);
  return lists.filter(({ title }) => (title === lostGuaranteesTitle ? !showsLosses : !shown.includes(title)));
}

/** After a fix, the search moves on to another pair, whose table would look as if the fix had failed. */
function FixedPair({ before, after }: Readonly<Record<"before" | "after", WhatIfAnswer | null>>): ReactNode {
  const session = useSessionCommands();
  const [effects, next] = [before, after].map((answer) => answer?.combinations?.pairs[0]?.effects);
  const keyOf = (pair: typeof effects) =>
    pair
      ?.map(({ target, amount }) => [target, amount])
      .sort()
      .join();
  if (effects === undefined || keyOf(effects) === keyOf(next)) return null;
  return (
    <PaneNote>
      The pair that you fixed is no longer the weakest. {next && "This answer is for the next one. "}
      <PaneLink onClick={() => showQuestion(session, { type: "failure", effects })}>Show the fixed pair</PaneLink>
    </PaneNote>
  );
}

/** A swap's fixes edit the swapped design, so each includes the swap. */
const applyAnswer: Command<{ readonly question: WhatIfQuestion; readonly fix: AnswerFix | null }> = (
  design,
  { question, fix },
) => {
  const base = question.type === "swap" ? swapProduct(design, question) : succeed(design);
  return base.ok && fix !== null ? applyFix(base.value, { fix, kinds: kindDirectory }) : base;
};

function Fixes({ answer, onApply }: { readonly answer: WhatIfAnswer; onApply(to: WhatIfAnswer): void }): ReactNode {
  const { question, fixes } = answer;
  const session = useSessionCommands();
  const design = useDesign();
  const isReadOnly = useIsReadOnly();
  const swapped = question.type === "swap" ? swapProduct(design, question) : null;
  const needsSwap = swapped?.ok === true && swapped.value !== design;
  const verb = needsSwap ? "Swap and apply" : "Apply";
  const proposalName = ({ title }: AnswerFix): string =>
    needsSwap ? `${questionTitle(design, question)} + ${title}` : title;
  function apply(fix: AnswerFix | null): void {
    const title = fix?.title ?? questionTitle(design, question);
    if (!session.runOrNotify(title, applyAnswer, { question, fix })) return;
    session.notify("info", `Applied: ${title}.`, { label: "Undo", run: session.undo });
    onApply(answer);
    focusQuestion();
  }
  return (
    <>
      {fixes.length === 0 ? null : (
        <div>
          <h4>Fixes</h4>
          <ul className={styles["fixes"]} aria-label="Fixes">
            {fixes.map((fix) => {
              const node = design.nodes.get(ownerId(fix.node ?? ""));
              return (
                <li key={fix.title}>
                  {node === undefined ? <Wrench size={18} /> : <ComponentTile kind={node.kind} node={node} size={22} />}
                  <p>
                    <b>{isolateRtl(fix.title)}</b> {isolateRtl(fix.detail)}
                  </p>
                  <KeepButton
                    title={fix.title}
                    onClick={() => keepEdit(session, proposalName(fix), applyAnswer, { question, fix })}
                  />
                  {isReadOnly ? null : (
                    <Button
                      size="small"
                      variant="primary"
                      aria-label={`${verb}: ${fix.title}`}
                      onClick={() => apply(fix)}
                    >
                      {verb}
                    </Button>
                  )}
                </li>
              );
            })}
          </ul>
        </div>
      )}
      {needsSwap && !isReadOnly && question.type === "swap" ? (
        <KeepSwap swap={question}>
          <Button size="small" variant="primary" onClick={() => apply(null)}>
            Apply swap
          </Button>
        </KeepSwap>
      ) : null}
    </>
  );
}
