import { CircleCheck, CircleMinus, GitCompareArrows, Lock, TriangleAlert } from "lucide-react";
import { type ReactNode, useId, useState } from "react";
import { capitalize, formatCount } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { GuessMark } from "#src/editor/shared/guess-mark.tsx";
import { Badge } from "#src/editor/widgets/badge.tsx";
import type { BuiltImport } from "#src/io/import/build-import.ts";
import type { ChangeRow, ChoiceRow, ImportChoices, PreviewRow, ToggleRow } from "#src/io/import/import-preview.ts";
import type { SourceLocation } from "#src/io/import/imported-graph.ts";
import { formatLocation } from "./import-text.ts";
import styles from "./preview-lists.module.css";
import { ChoiceMenu, Row, Toggle } from "./preview-rows.tsx";
import { hasUsefulLines, itemOfComponent, warningId } from "./selected-item.ts";

interface PreviewListsProps {
  readonly built: BuiltImport;
  /** These can be newer than `built`, so controls show them at once. */
  readonly answers: ImportChoices["answers"];
  readonly mainPath: string | undefined;
  readonly selectedId: string | null;
  readonly onSelect: (itemId: string | null) => void;
  readonly onAnswer: (rowId: string, value: boolean | string) => void;
}

const changeTypes = ["added", "changed", "removed"] as const;

export function PreviewLists({ built, answers, mainPath, selectedId, onSelect, onAnswer }: PreviewListsProps) {
  const { design, preview } = built;
  const { changes, guessed, warnings } = preview;
  const skipped: readonly (PreviewRow | ToggleRow)[] = [...preview.skipped, ...preview.skippedLimits];
  const found = preview.found.filter(({ isGuess }) => !isGuess);
  const hasLines = hasUsefulLines(preview);
  const selectable = (id: string, at: SourceLocation | undefined) => ({
    location: at === undefined || !hasLines ? null : formatLocation(at, mainPath),
    isSelected: id === selectedId,
    onSelect: () => onSelect(id === selectedId ? null : id),
  });
  const isOn = (row: ToggleRow): boolean => (answers?.[row.id] ?? row.isOn) === true;
  const toggle = (row: ToggleRow, words: readonly [string, string]) => (
    <Toggle label={row.title} words={words} isOn={isOn(row)} onChange={(value) => onAnswer(row.id, value)} />
  );
  const guessControl = (row: ToggleRow | ChoiceRow) =>
    row.type === "toggle" ? (
      toggle(row, ["Keep", "Drop"])
    ) : (
      <ChoiceMenu row={row} isHighlighted={row.id === selectedId} onChange={(option) => onAnswer(row.id, option)} />
    );
  const isSelected = ({ id }: { readonly id: string }): boolean => id === selectedId;
  return (
    <>
      {changes !== undefined && (
        <Section
          icon={<GitCompareArrows />}
          title="Changes"
          note={summarizeChanges(changes)}
          items={changes}
          limit={8}
          isSelected={isSelected}
        >
          {(row) => (
            <Row
              key={row.id}
              title={
                <>
                  <span className={styles["change"]} data-change={row.change}>
                    {capitalize(row.change)}
                  </span>{" "}
                  {row.title}
                </>
              }
              reason={row.reason}
              {...selectable(row.id, row.at)}
            >
              {toggle(row, ["Apply", "Skip"])}
            </Row>
          )}
        </Section>
      )}
      <Section
        icon={<CircleCheck />}
        title="Found"
        note={preview.connectionSummary}
        items={found}
        limit={14}
        isSelected={(component) => isSelected(itemOfComponent(component))}
        className={styles["components"]}
      >
        {(component) => {
          const [{ id }, node] = [itemOfComponent(component), design.nodes.get(component.nodeId)];
          const { instances, autoscaling } = component;
          const count = autoscaling
            ? `${autoscaling.min}–${autoscaling.max} instances`
            : instances && formatQuantity(instances, "instance");
          return (
            <li key={id}>
              <button type="button" aria-current={id === selectedId} onClick={selectable(id, undefined).onSelect}>
                <ComponentTile kind={node?.kind ?? ""} node={node} size={19} />
                <span className={styles["name"]}>{component.name}</span>{" "}
                {count && <span className={styles["reason"]}>{count}</span>}
              </button>
            </li>
          );
        }}
      </Section>
      {warnings.length > 0 && (
        <Section
          icon={<TriangleAlert className={styles["warning"]} />}
          title="Warnings"
          note=""
          items={warnings}
          limit={3}
        >
          {({ message, at }, index) => (
            <Row key={warningId(index)} reason={message} isCompact {...selectable(warningId(index), at)} />
          )}
        </Section>
      )}
      {guessed.length > 0 && (
        <Section
          icon={<GuessMark />}
          title="Guessed"
          note="You can change these later"
          items={guessed}
          limit={6}
          isSelected={isSelected}
        >
          {(row) => (
            <Row key={row.id} title={row.title} reason={row.reason} {...selectable(row.id, row.at)}>
              {guessControl(row)}
            </Row>
          )}
        </Section>
      )}
      {skipped.length > 0 && (
        <Section
          icon={<CircleMinus />}
          title="Skipped"
          note="Not in the design"
          items={skipped}
          limit={6}
          isSelected={isSelected}
        >
          {(row) => (
            <Row
              key={row.id}
              title={row.title}
              reason={row.reason}
              isCompact={"isOn" in row}
              {...selectable(row.id, row.at)}
            >
              {"isOn" in row && (
                <button
                  type="button"
                  className={styles["link"]}
                  aria-label={`${isOn(row) ? "Leave out" : "Include"} ${row.title}`}
                  onClick={() => onAnswer(row.id, !isOn(row))}
                >
                  {isOn(row) ? "Leave out" : "Include"}
                </button>
              )}
            </Row>
          )}
        </Section>
      )}
      <p className={styles["privacy"]}>
        <Lock size={13} />
        Read in this browser. Passwords and keys are not stored.
      </p>
    </>
  );
}

function summarizeChanges(changes: readonly ChangeRow[]): string {
  const counts = changeTypes.flatMap((type) => {
    const count = changes.filter(({ change }) => change === type).length;
    return count === 0 ? [] : [`${formatCount(count)} ${type}`];
  });
  return counts.join(", ") || "The design is up to date";
}

interface SectionProps<Item> {
  readonly icon: ReactNode;
  readonly title: string;
  readonly note: string;
  readonly items: readonly Item[];
  /** The number of items to show at first, so that every section is within reach. */
  readonly limit: number;
  /** The selected item is shown even if it's beyond the limit. */
  readonly isSelected?: (item: Item) => boolean;
  readonly className?: string | undefined;
  readonly children: (item: Item, index: number) => ReactNode;
}

const itemsPerClick = 200;

function Section<Item>({ icon, title, note, items, limit, isSelected, className, children }: SectionProps<Item>) {
  const titleId = useId();
  const [extra, setExtra] = useState(0);
  // A button that reveals a single row would take as much space as the row.
  const count = items.length <= limit + extra + 1 ? items.length : limit + extra;
  const hidden = items.length - count;
  return (
    <section className={styles["section"]} aria-labelledby={titleId}>
      <div className={styles["heading"]}>
        {icon}
        <h3 id={titleId}>{title}</h3>
        <Badge>{formatCount(items.length)}</Badge>
        <span className={styles["note"]}>{note}</span>
      </div>
      <ul className={className}>
        {items.map((item, index) => (index < count || isSelected?.(item) === true ? children(item, index) : null))}
      </ul>
      {items.length > limit + 1 && (
        <button
          type="button"
          className={styles["link"]}
          onClick={() => setExtra(hidden === 0 ? 0 : extra + itemsPerClick)}
        >
          {hidden === 0 ? "Show fewer" : `Show ${Math.min(hidden, itemsPerClick)} more`}
        </button>
      )}
    </section>
  );
}
