import { formatHandlers, handledByOf } from "#src/analysis/paths/handled-by.ts";
import { journeyLabel, journeyPhrase } from "#src/core/design/names.ts";
import { describeMovedJourneys } from "#src/editor/shared/journeys/moved-journeys.ts";
import { useDesign, useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { setHandledBy } from "#src/features/interview/model/routes/set-handled-by.ts";
import styles from "./handled-by-field.module.css";

/** Chooses the service that handles a journey. Renders nothing if its client can reach only one. */
export function HandledByField({ journeyId }: { readonly journeyId: string }) {
  const session = useSessionCommands();
  const design = useDesign();
  const isReadOnly = useIsReadOnly();
  const handledBy = handledByOf(design, journeyId);
  if (handledBy === null) return null;
  const { choices, current, isGuess, isPerCall } = handledBy;
  const name = journeyLabel(design, journeyId);
  // A guess is an option of its own, so that picking the same service confirms it.
  const value = isGuess || current.length > 1 ? "" : (current[0]?.id ?? "");
  const summary = `${isGuess ? "Guess: " : ""}${formatHandlers(handledBy)}`;
  const options = optionsById(choices, ({ label }) => label);

  function choose(handlerId: string): void {
    session.runOrNotify(`Set the service of ${journeyPhrase(design, journeyId)}`, setHandledBy, {
      journeyId,
      handlerId,
    });
    const moved = describeMovedJourneys(design, session.getDesign(), journeyId);
    if (moved !== "") session.notify("info", moved);
  }

  return (
    <div className={styles["field"]} data-guess={isGuess || undefined} title={summary}>
      <span aria-hidden={!isPerCall}>Handled by</span>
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
    </div>
  );
}
