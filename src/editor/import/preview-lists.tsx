import { CircleCheck, CircleHelp, CircleMinus, GitCompareArrows, Lock, TriangleAlert } from "lucide-react";
import { type ReactNode, useId, useState } from "react";
import { capitalize, formatCount } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { Badge } from "#src/editor/widgets/badge.tsx";
import type { BuiltImport } from "#src/io/import/build-import.ts";
import type {
  ChangeRow,
  ChoiceRow,
  FoundComponent,
  ImportChoices,
  PreviewRow,
  ToggleRow,
} from "#src/io/import/import-preview.ts";
import type { SourceLocation } from "#src/io/import/imported-graph.ts";
import { formatLocation } from "./import-text.ts";
import styles from "./preview-lists.module.css";
import { ChoiceMenu, Row, Toggle } from "./preview-rows.tsx";

interface PreviewListsProps {
  readonly built: BuiltImport;
  /** These can be newer than `built`, so controls show them at once. */
  readonly answers: ImportChoices["answers"];
  readonly mainPath: string | undefined;
  readonly onAnswer: (rowId: string, value: boolean | string) => void;
}

const changeTypes = ["added", "changed", "removed"] as const;

export function PreviewLists({ built, answers, mainPath, onAnswer }: PreviewListsProps) {
  const { design, preview } = built;
  const { changes, guessed, warnings } = preview;
  const skipped: readonly (PreviewRow | ToggleRow)[] = [...preview.skipped, ...preview.skippedLimits];
  const found = preview.found.filter(({ isGuess }) => !isGuess);
  const hasLines = hasUsefulLines(found);
  const locate = (at: SourceLocation | undefined) =>
    at === undefined || !hasLines ? null : formatLocation(at, mainPath);
  const isOn = (row: ToggleRow): boolean => (answers?.[row.id] ?? row.isOn) === true;
  const toggle = (row: ToggleRow, words: readonly [string, string]) => (
    <Toggle label={row.title} words={words} isOn={isOn(row)} onChange={(value) => onAnswer(row.id, value)} />
  );
  const guessControl = (row: ToggleRow | ChoiceRow) =>
    row.type === "toggle" ? (
      toggle(row, ["Keep", "Drop"])
    ) : (
      <ChoiceMenu row={row} onChange={(option) => onAnswer(row.id, option)} />
    );
  return (
    <>
      {changes !== undefined && (
        <Section icon={<GitCompareArrows />} title="Changes" note={summarizeChanges(changes)} items={changes} limit={8}>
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
              location={locate(row.at)}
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
        className={styles["components"]}
      >
        {({ nodeId, name, at, instances, autoscaling }) => {
          const node = design.nodes.get(nodeId);
          const count = autoscaling
            ? `${autoscaling.min}–${autoscaling.max} instances`
            : instances && formatQuantity(instances, "instance");
          return (
            <li key={nodeId}>
              <ComponentTile kind={node?.kind ?? ""} node={node} size={19} />
              <span className={styles["name"]}>{name}</span>{" "}
              <span className={styles["reason"]}>{[count, locate(at)].filter(Boolean).join(", ")}</span>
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
          {({ message, at }, index) => <Row key={index} reason={message} isCompact location={locate(at)} />}
        </Section>
      )}
      {guessed.length > 0 && (
        <Section icon={<CircleHelp />} title="Guessed" note="You can change these later" items={guessed} limit={6}>
          {(row) => (
            <Row key={row.id} title={row.title} reason={row.reason} location={locate(row.at)}>
              {guessControl(row)}
            </Row>
          )}
        </Section>
      )}
      {skipped.length > 0 && (
        <Section icon={<CircleMinus />} title="Skipped" note="Not in the design" items={skipped} limit={6}>
          {(row) => (
            <Row key={row.id} title={row.title} reason={row.reason} isCompact={"isOn" in row} location={locate(row.at)}>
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

/** Returns false for a minified or compressed file, in which every component is on the same line. */
function hasUsefulLines(found: readonly FoundComponent[]): boolean {
  const lines = found.flatMap(({ at }) => (at === undefined ? [] : [`${at.line} ${at.file}`]));
  return lines.length < 2 || new Set(lines).size > 1;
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
  readonly className?: string | undefined;
  readonly children: (item: Item, index: number) => ReactNode;
}

const itemsPerClick = 200;

function Section<Item>({ icon, title, note, items, limit, className, children }: SectionProps<Item>) {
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
      <ul className={className}>{items.slice(0, count).map(children)}</ul>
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
