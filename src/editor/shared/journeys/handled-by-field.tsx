import { useRef } from "react";
import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import { setHandledBy } from "#src/core/editing/journeys/call-commands.ts";
import { formatHandlers, handledByOf, movedJourneys } from "#src/core/paths/handled-by.ts";
import { useDesign, useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import styles from "./handled-by-field.module.css";

/** Returns a sentence about the other journeys whose guessed service changed with an edit, or an empty string. */
export function describeMovedJourneys(before: Design, after: Design, editedId: string): string {
  const names = movedJourneys(before, after, editedId).map((id) => journeyName(after, id));
  return names.length === 0 ? "" : `This also changed the guessed route of ${names.join(", ")}.`;
}

interface HandledByFieldProps {
  readonly journeyId: string;
  /** Asks for a choice. */
  readonly isNew?: boolean;
  /** In a list of all journeys, the label is the journey's name, and changes to the others are already visible. */
  readonly isInList?: boolean;
  /** Leaves out the Confirm button, for a parent that has its own. */
  readonly hideConfirm?: boolean;
}

/** Chooses the service that handles a journey. Renders nothing if its client can reach only one. */
export function HandledByField({ journeyId, isNew = false, isInList = false, hideConfirm }: HandledByFieldProps) {
  const session = useSessionCommands();
  const design = useDesign();
  const isReadOnly = useIsReadOnly();
  const field = useRef<HTMLDivElement>(null);
  const handledBy = handledByOf(design, journeyId);
  if (handledBy === null) return null;
  const { choices, current, isGuess, isPerCall } = handledBy;
  const name = journeyName(design, journeyId);
  // A guess is an option of its own, so that picking the same service confirms it.
  const value = isGuess || current.length > 1 ? "" : (current[0]?.id ?? "");
  const summary = `${isGuess ? "Guess: " : ""}${formatHandlers(handledBy)}`;
  const options = optionsById(choices, ({ label }) => label);

  function choose(handlerId: string | null): void {
    field.current?.querySelector("select")?.focus();
    session.runOrNotify(`Set the service of ${name}`, setHandledBy, { journeyId, handlerId });
    const moved = isInList ? "" : describeMovedJourneys(design, session.getDesign(), journeyId);
    if (moved !== "") session.notify("info", moved);
  }

  return (
    <div ref={field} className={styles["field"]} data-guess={isGuess || undefined} title={summary}>
      {isNew && !isPerCall ? <p>Which service handles this journey?</p> : null}
      <span aria-hidden={!isPerCall}>{isInList ? name : "Handled by"}</span>
      {isPerCall ? (
        <div>{summary}</div>
      ) : (
        <SelectField
          label={`${name} is handled by`}
          hideLabel
          value={value}
          options={value === "" ? [{ value, label: summary }, ...options] : options}
          disabled={isReadOnly}
          onChange={choose}
        />
      )}
      {isGuess && !isReadOnly && !hideConfirm ? (
        <Button size="small" aria-label={`Confirm the service of ${name}`} onClick={() => choose(null)}>
          Confirm
        </Button>
      ) : null}
    </div>
  );
}
