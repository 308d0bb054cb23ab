import { acceptGuesses } from "#src/core/assumptions/decide-guess.ts";
import { type Guess, guessId, isMinor } from "#src/core/assumptions/guess.ts";
import { allowGuesses, hasOptedOutRecords } from "#src/core/design/commands/allow-guesses.ts";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneDetails, PaneLink, PaneNote } from "../pane-text.tsx";
import styles from "./assumptions.module.css";
import { focusSectionHeading } from "./focus-section-heading.ts";
import { GuessList } from "./guess-list.tsx";
import type { Assumptions } from "./use-assumptions.ts";

export function GuessesSection({ design, guesses, verdictChanges }: Assumptions) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const isFolded = (guess: Guess): boolean => isMinor(guess) && verdictChanges[guessId(guess)] !== true;
  const settings = guesses.filter(isFolded);
  const listed = guesses.filter((guess) => !isFolded(guess));
  const isInferenceOff = hasOptedOutRecords(design);
  const confirmAll = (
    <PaneLink
      onClick={({ currentTarget }) => {
        if (session.runOrNotify("Confirm all guesses", acceptGuesses, { guesses })) focusSectionHeading(currentTarget);
      }}
    >
      Confirm all
    </PaneLink>
  );
  return (
    <PaneSection id="guesses" count={guesses.length} aside={guesses.length === 0 || isReadOnly ? null : confirmAll}>
      {guesses.length === 0 && !isInferenceOff ? <PaneNote>No values are guessed.</PaneNote> : null}
      <GuessList design={design} guesses={listed} verdictChanges={verdictChanges} />
      {settings.length === 0 ? null : (
        <PaneDetails summary={`Presets and component settings (${settings.length})`}>
          <GuessList design={design} guesses={settings} verdictChanges={verdictChanges} />
        </PaneDetails>
      )}
      {isInferenceOff ? (
        <div className={styles["offer"]}>
          <PaneNote>
            Guessing is off for all or part of this design. Turning it on keeps the values that you set.
          </PaneNote>
          <Button
            size="small"
            disabled={isReadOnly}
            onClick={({ currentTarget }) => {
              if (session.runOrNotify("Infer traffic", allowGuesses, null)) focusSectionHeading(currentTarget);
            }}
          >
            Infer traffic
          </Button>
        </div>
      ) : null}
    </PaneSection>
  );
}
