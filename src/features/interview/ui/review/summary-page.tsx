import { ListChecks, MapPin, X } from "lucide-react";
import { type ReactElement, type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { descending, findById, idsOf } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { countConfirmations } from "#src/features/interview/model/evaluation/confirmations.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import type { NextStep } from "#src/features/interview/model/rubric/next-steps.ts";
import { isUnanswered, type ReviewItem } from "#src/features/interview/model/rubric/review-item.ts";
import type { InterviewSummary } from "#src/features/interview/model/rubric/summarize-interview.ts";
import { CorrectionButton } from "../design-step/correction-button.tsx";
import { useReviewState } from "../interview-context.ts";
import { NoteList } from "../scoring/notes.tsx";
import { DiagramImage } from "./diagram-image.tsx";
import { ItemsByStep, stepKeyOf } from "./items-by-step.tsx";
import { LevelCard, type SelectionProps } from "./level-card.tsx";
import styles from "./review-page.module.css";

/** The content of the panel beside the summary: items, or else the diagram with outlined nodes. */
interface Selection {
  readonly id: string;
  readonly title: string;
  /** Captured when selected, so that answering an item doesn't move or remove it. */
  readonly itemIds: readonly string[] | null;
  readonly at: readonly string[];
}

const checklistsId = "checklists";

const nextStepId = ({ items }: NextStep): string => `next ${items[0]?.id}`;

function listSelections({ criteria, areas, nextSteps, items }: InterviewSummary): readonly Selection[] {
  const ofItems = (id: string, title: string, some: readonly ReviewItem[]): Selection => ({
    id,
    title,
    itemIds: idsOf(some.toSorted(descending((item) => Number(item.isMet === false)))),
    at: [],
  });
  const inSameSteps = (some: readonly ReviewItem[]) =>
    items.filter((item) => some.some((other) => stepKeyOf(other) === stepKeyOf(item)));
  const checklists = items.filter(({ source }) => source !== "computed");
  return [
    ...criteria.map((criterion) => ofItems(criterion.id, criterion.title, criterion.items)),
    ...areas.map((area) => ofItems(area.area, area.title, area.items)),
    ...nextSteps.map((step) =>
      step.at.length > 0 || step.items.every(({ kind }) => kind === "condition")
        ? { id: nextStepId(step), title: "Final design", itemIds: null, at: step.at }
        : ofItems(nextStepId(step), step.where, inSameSteps(step.items)),
    ),
    ofItems(checklistsId, "Model answers and checklists", checklists),
  ];
}

export function SummaryPage({
  summary,
  progress,
}: {
  readonly progress: ReactNode;
  readonly summary: InterviewSummary;
}): ReactElement {
  const recording = useReviewState((state) => state.recording);
  const notes = useReviewState((state) => state.round.notes);
  // Checklist answers change the recording but not the design, and must not render the diagram again.
  const endMs = useReviewState((state) => state.endMs);
  // biome-ignore lint/correctness/useExhaustiveDependencies: Only a new end time or route can change the final design.
  const design = useMemo(() => lastDesign(recording), [endMs, countConfirmations(recording)]);
  const [selection, setSelection] = useState<Selection | null>(null);
  const panelHeading = useRef<HTMLHeadingElement>(null);
  const opener = useRef<Element | null>(null);
  const itemIds = selection?.itemIds ?? null;
  useEffect(() => {
    if (itemIds !== null) panelHeading.current?.focus();
  }, [itemIds]);
  const selectionProps: SelectionProps = {
    selectedId: selection?.id ?? null,
    onSelect(id) {
      opener.current = document.activeElement;
      setSelection(id === selection?.id ? null : (findById(listSelections(summary), id) ?? null));
    },
  };
  function close(): void {
    setSelection(null);
    if (opener.current instanceof HTMLElement) opener.current.focus();
  }
  const title = selection?.title ?? "Final design";
  return (
    <div className={styles["summary"]}>
      <div className={styles["column"]}>
        <LevelCard summary={summary} {...selectionProps} />
        <NextSteps summary={summary} {...selectionProps} />
        {progress}
        {notes.length > 0 && (
          <section className={styles["panel"]} aria-label="Notes">
            <header>
              <h2>Notes</h2>
            </header>
            <div className={styles["noteList"]}>
              <NoteList
                recording={recording}
                notes={notes}
                onGoTo={(_, at) => setSelection({ id: "note", title: "Final design", itemIds: null, at })}
              />
            </div>
          </section>
        )}
      </div>
      <section className={styles["panel"]} aria-label="Details">
        <header>
          <h2 ref={panelHeading} tabIndex={-1}>
            {title}
          </h2>
          {itemIds === null && (
            <CorrectionButton roles={summary.roles} check={{ isMet: null, at: selection?.at ?? [] }} />
          )}
          {itemIds !== null && <IconButton size="small" label="Close details" icon={<X />} onClick={close} />}
        </header>
        {itemIds !== null && (
          <ItemsByStep
            key={selection?.id}
            showsAnswers={selection?.id === checklistsId}
            items={itemIds.flatMap((id) => findById(summary.items, id) ?? [])}
          />
        )}
        <div className={styles["diagram"]} hidden={itemIds !== null}>
          <DiagramImage design={design} label="Final design" selected={selection?.at ?? []} />
        </div>
      </section>
    </div>
  );
}

function NextSteps({
  summary: { nextSteps, items },
  selectedId,
  onSelect,
}: SelectionProps & { readonly summary: InterviewSummary }): ReactElement {
  const unfinished = new Set(items.filter(isUnanswered).map(stepKeyOf)).size;
  return (
    <section className={styles["next"]} aria-label="Next steps">
      <header>
        <h2>Next steps</h2>
        <Button
          size="small"
          icon={<ListChecks />}
          pressed={selectedId === checklistsId}
          onClick={() => onSelect(checklistsId)}
        >
          {unfinished === 0 ? "Model answers" : `Model answers and ${formatQuantity(unfinished, "checklist")}`}
        </Button>
      </header>
      {nextSteps.length === 0 && (
        <p>Every assessed check is met. Compare the design with the reference, or try another question.</p>
      )}
      <ol>
        {nextSteps.map((step) => (
          <li key={nextStepId(step)}>
            <button
              type="button"
              aria-pressed={selectedId === nextStepId(step)}
              onClick={() => onSelect(nextStepId(step))}
            >
              <b>{step.change}</b> <span>{step.why}</span>{" "}
              <small>
                <MapPin role="img" aria-label="Where:" /> <u>{step.where}</u> · {step.purpose}
              </small>
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}
