import { type ReactNode, useRef, useState } from "react";
import { acceptGuesses } from "#src/core/assumptions/decide-guess.ts";
import { type Guess, guessId, isMinor, verdictNote } from "#src/core/assumptions/guess.ts";
import type { VerdictChanges } from "#src/core/assumptions/list-guesses.ts";
import { findSingleRate } from "#src/core/assumptions/rate-guesses.ts";
import { setRate } from "#src/core/design/commands/set-rate.ts";
import type { Design } from "#src/core/design/document.ts";
import { GuessChip } from "#src/editor/shared/guess-chip.tsx";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FieldScope } from "#src/editor/widgets/field-store.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { NumberField } from "#src/editor/widgets/number-field.tsx";
import { AssumptionSection } from "./assumption-section.tsx";
import styles from "./assumptions.module.css";
import places from "../tabs.module.css";
import { usePagedRows } from "./use-paged-rows.tsx";

interface GuessListProps {
  readonly design: Design;
  readonly guesses: readonly Guess[];
  readonly changes: VerdictChanges;
  readonly children: ReactNode;
}

export function GuessList({ design, guesses, changes, children }: GuessListProps) {
  const session = useSessionCommands();
  const heading = useRef<HTMLHeadingElement>(null);
  const [showsMinor, setShowsMinor] = useState(false);
  const onDecided = (): void => heading.current?.focus({ preventScroll: true });
  const isGrouped = (guess: Guess): boolean => isMinor(guess) && changes[guessId(guess)] !== true;
  const minor = guesses.filter(isGrouped);
  const shared = { design, changes, onDecided };
  function confirmAll(): void {
    if (session.runOrNotify("Confirm all guesses", acceptGuesses, { guesses })) onDecided();
  }
  return (
    <AssumptionSection
      title="Guessed traffic"
      count={guesses.length}
      headingRef={heading}
      action={{ label: "Confirm all", run: confirmAll }}
    >
      {guesses.length === 0 && children === null ? <p>No values are guessed.</p> : null}
      <Rows guesses={guesses.filter((guess) => !isGrouped(guess))} {...shared} />
      {minor.length === 0 ? null : (
        <details className={styles["minor"]} onToggle={({ currentTarget }) => setShowsMinor(currentTarget.open)}>
          <summary>Presets and component settings ({minor.length})</summary>
          {showsMinor ? <Rows guesses={minor} {...shared} /> : null}
        </details>
      )}
      {children}
    </AssumptionSection>
  );
}

interface RowsProps extends Omit<GuessListProps, "children"> {
  readonly onDecided: () => void;
}

function Rows({ design, guesses, changes, onDecided }: RowsProps) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const { rows, more } = usePagedRows(guesses);
  if (guesses.length === 0) return null;
  return (
    <>
      <ul className={styles["guesses"]}>
        {rows.map((guess) => {
          const { type, record, subject, label } = guess;
          return (
            <li key={guessId(guess)}>
              <span>
                {isolateRtl(subject)}
                {changes[guessId(guess)] === true ? <small>{verdictNote}</small> : null}
              </span>
              <GuessChip type={type} record={record} subject={subject} label={label} onDecided={onDecided} />
              {isReadOnly ? null : (
                <button
                  type="button"
                  className={places["link"]}
                  aria-label={`Confirm ${label} for ${subject}`}
                  onClick={() => {
                    if (session.runOrNotify(`Confirm guess for ${subject}`, acceptGuesses, { guesses: [guess] }))
                      onDecided();
                  }}
                >
                  Confirm
                </button>
              )}
              {type === "rate" ? <TotalRate design={design} guess={guess} /> : null}
            </li>
          );
        })}
      </ul>
      {more}
    </>
  );
}

function TotalRate({ design, guess }: { readonly design: Design; readonly guess: Guess }) {
  const { run } = useSessionCommands();
  const rate = findSingleRate(design, guess.record);
  if (rate === undefined) return null;
  const { source } = rate.journey;
  return (
    <div className={styles["total"]}>
      <p>{guess.effect}</p>
      <FieldScope value={`total rate ${source}`}>
        <NumberField
          label={`Total rate of ${guess.subject}`}
          hideLabel
          unit="/s"
          min={0}
          value={rate.total}
          onCommit={(ratePerSecond) => run(`Set the rate of ${guess.subject}`, setRate, { source, ratePerSecond })}
        />
      </FieldScope>
    </div>
  );
}
