import { ArrowRight } from "lucide-react";
import { useMemo, useRef, useState } from "react";
import { acceptGuesses } from "#src/core/assumptions/decide-guess.ts";
import { type Guess, guessId, verdictNote } from "#src/core/assumptions/guess.ts";
import { findSingleRate } from "#src/core/assumptions/rate-guesses.ts";
import { setRate } from "#src/core/design/commands/journey-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { GuessChip } from "#src/editor/shared/guess-chip.tsx";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { CompactNumberField } from "#src/editor/widgets/fields/compact-number-field.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { InlineField } from "../inline-field.tsx";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import { usePagedRows } from "../use-paged-rows.tsx";
import styles from "./assumptions.module.css";
import { focusSectionHeading } from "./focus-section-heading.ts";
import type { Assumptions } from "./use-assumptions.ts";

type GuessListProps = Pick<Assumptions, "design" | "guesses" | "verdictChanges">;

export function GuessList({ design, guesses, verdictChanges }: GuessListProps) {
  const { rows, more } = usePagedRows(guesses, 8);
  if (guesses.length === 0) return null;
  return (
    <>
      <ul className={styles["guesses"]}>
        {rows.map((guess) => {
          const id = guessId(guess);
          return <GuessRow key={id} design={design} guess={guess} changesVerdict={verdictChanges[id] === true} />;
        })}
      </ul>
      {more}
    </>
  );
}

interface GuessProps {
  readonly design: Design;
  readonly guess: Guess;
}

/** Pointing at the row or focusing it highlights the guess on the canvas. */
function GuessRow({ design, guess, changesVerdict }: GuessProps & { readonly changesVerdict: boolean }) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const row = useRef<HTMLLIElement>(null);
  const [isActive, setActive] = useState(false);
  const { type, record, subject, label } = guess;
  const source = type === "rate" ? design.journeys.get(record)?.source : undefined;
  useOutline(useMemo(() => (isActive ? [record, source ?? record] : undefined), [isActive, record, source]));
  function confirm(): void {
    if (session.runOrNotify(`Confirm guess for ${subject}`, acceptGuesses, { guesses: [guess] }))
      focusSectionHeading(row.current);
  }
  return (
    <li
      ref={row}
      onPointerEnter={() => setActive(true)}
      onPointerLeave={() => setActive(false)}
      onFocus={() => setActive(true)}
      onBlur={() => setActive(false)}
    >
      <span>
        <Subject design={design} guess={guess} />
        {changesVerdict ? <small> {verdictNote}</small> : null}
      </span>
      <GuessChip
        type={type}
        record={record}
        subject={subject}
        label={label}
        onDecided={() => focusSectionHeading(row.current)}
      />
      {isReadOnly ? null : (
        <PaneLink aria-label={`Confirm ${label} for ${subject}`} onClick={confirm}>
          Confirm
        </PaneLink>
      )}
      {type === "rate" ? <TotalRate design={design} guess={guess} /> : null}
    </li>
  );
}

function Subject({ design, guess: { type, record, subject } }: GuessProps) {
  const edge = type === "connection" ? design.edges.get(record) : undefined;
  if (edge === undefined) return isolateRtl(subject);
  return (
    <>
      <bdi>{nodeName(design, edge.source)}</bdi> <ArrowRight size={11} />
      <VisuallyHidden>to</VisuallyHidden> <bdi>{nodeName(design, edge.target)}</bdi>
    </>
  );
}

/** Edits the total of a guessed read and write split, and keeps the split. */
function TotalRate({ design, guess }: GuessProps) {
  const { run } = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const rate = findSingleRate(design, guess.record);
  if (rate === undefined || rate.writeJourney === null) return null;
  const { source } = rate.journey;
  return (
    <div className={styles["total"]}>
      <PaneNote>{guess.effect}</PaneNote>
      <InlineField scope={`total rate ${source}`}>
        <CompactNumberField
          label={`Total rate of ${guess.subject}`}
          unit="req/s"
          min={0}
          value={rate.total}
          disabled={isReadOnly}
          onCommit={(ratePerSecond) => run(`Set the rate of ${guess.subject}`, setRate, { source, ratePerSecond })}
        />
      </InlineField>
    </div>
  );
}
