import { Check, CircleDashed, CircleHelp, Pencil } from "lucide-react";
import { useEffect, useMemo, useState } from "react";
import {
  type ChecklistItem,
  checklistGroups,
  checklistOf,
  checklistTitles,
  countOpenQuestions,
} from "#src/analysis/what-if/drill/checklist.ts";
import type { DrillContext } from "#src/analysis/what-if/drill/outage-facts.ts";
import type { WhatIf } from "#src/analysis/what-if/what-if.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatCount } from "#src/core/util/format.ts";
import { formatCountOf } from "#src/core/util/plurals.ts";
import { Badge } from "#src/editor/widgets/badge.tsx";
import { ChoiceList } from "./choice-list.tsx";
import styles from "./drill.module.css";
import type { DrillPageProps } from "./drill-dialog.tsx";
import { EditableAnswer } from "./editable-answer.tsx";

const stateDisplay: Readonly<Record<ChecklistItem["state"], { readonly Icon: typeof Check; readonly label: string }>> =
  {
    known: { Icon: Check, label: "Known" },
    assumed: { Icon: CircleDashed, label: "Assumed" },
    open: { Icon: CircleHelp, label: "Open" },
    own: { Icon: Pencil, label: "Answered" },
  };

/** Shows the same 16 questions for every component. A question is open if the design doesn't answer it. */
export function ChecklistPage({ context, whatIf, view, onViewChange }: DrillPageProps) {
  const { design } = context;
  const nodeIds = useMemo(
    () => whatIf.consequences.filter(({ loss }) => loss.scope === "part").map(({ loss }) => loss.target),
    [whatIf],
  );
  const totalOpen = useTotalOpenQuestions(context, whatIf, nodeIds);
  const selectedId = nodeIds.find((id) => id === view.node) ?? nodeIds[0] ?? "";
  const items = checklistOf(context, whatIf, selectedId);
  const node = design.nodes.get(selectedId);
  if (items === null || node === undefined)
    return <p className={styles["note"]}>No components can fail yet. Connect a component to a client.</p>;
  const name = nodeName(design, selectedId);
  const open = countOpenQuestions(items);
  return (
    <div className={styles["columns"]}>
      <ChoiceList
        label="Components"
        items={nodeIds}
        selected={selectedId}
        nameOf={(id) => nodeName(design, id)}
        describe={(id) => ({ key: id, ...summarizeChecklist(checklistOf(context, whatIf, id) ?? []) })}
        onSelect={(id) => onViewChange({ ...view, node: id, extent: null })}
      />
      <section className={styles["content"]} aria-label={`Checklist for ${name}`}>
        <h3>
          {name}: {open === 0 ? "no open questions" : formatCountOf(open, "open question")}
        </h3>
        <p className={styles["note"]}>
          {totalOpen === null
            ? "Counting open questions in the design…"
            : `Open questions in the design: ${formatCount(totalOpen)} of ${formatCount(nodeIds.length * items.length)}.`}
        </p>
        {checklistGroups.map(({ title, questions }) => (
          <div key={title} className={styles["group"]}>
            <h4>{title}</h4>
            <ul className={styles["answers"]}>
              {items
                .filter(({ question }) => questions.includes(question))
                .map(({ question, state, text, worked }) => (
                  <EditableAnswer
                    key={`${selectedId} ${question}`}
                    node={node}
                    question={{ of: "checklist", question }}
                    label={checklistTitles[question]}
                    note={<StateLabel state={state} />}
                    computed={worked.text}
                    userAnswer={state === "own" ? text : null}
                  />
                ))}
            </ul>
          </div>
        ))}
      </section>
    </div>
  );
}

function summarizeChecklist(items: readonly ChecklistItem[]) {
  const open = countOpenQuestions(items);
  return {
    detail: `${formatCount(items.length - open)} of ${formatCount(items.length)} answered`,
    badge: open === 0 ? null : <Badge>{open} open</Badge>,
  };
}

/** The time budget per slice, short enough to avoid dropping a frame. */
const sliceMs = 8;

/** Counts the open questions of all components in time slices. Returns null until the count is complete. */
function useTotalOpenQuestions(context: DrillContext, whatIf: WhatIf, nodeIds: readonly string[]): number | null {
  const [total, setTotal] = useState<number | null>(null);
  useEffect(() => {
    let open = 0;
    let index = 0;
    let timer = setTimeout(count);
    function count(): void {
      const deadline = performance.now() + sliceMs;
      while (index < nodeIds.length && performance.now() < deadline)
        open += countOpenQuestions(checklistOf(context, whatIf, nodeIds[index++] ?? "") ?? []);
      if (index < nodeIds.length) timer = setTimeout(count);
      else setTotal(open);
    }
    return () => clearTimeout(timer);
  }, [context, whatIf, nodeIds]);
  return total;
}

function StateLabel({ state }: { readonly state: ChecklistItem["state"] }) {
  const { Icon, label } = stateDisplay[state];
  return (
    <span className={styles["state"]} data-state={state}>
      <Icon size={12} aria-hidden="true" />
      {label}
    </span>
  );
}
