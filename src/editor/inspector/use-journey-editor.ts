import { updateJourney } from "#src/core/design/commands/journey-commands.ts";
import type { Journey } from "#src/core/design/document.ts";
import { journeyPhrase } from "#src/core/design/names.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { useRejectedEdit } from "./use-rejected-edit.ts";

/** A partial update of a journey. An undefined value removes the field. */
type JourneyPatch = { readonly [Key in keyof Journey]?: Journey[Key] | undefined };

export interface JourneyEditor {
  /** The journey to display, which includes a rejected choice until the user corrects or reverts it. */
  readonly journey: Journey;
  readonly rejection: string | null;
  /** Applies a choice. `field` names it in the undo label. */
  readonly change: (field: string, patch: JourneyPatch) => void;
  /** Applies a typed value. Returns an error message for the input to show, or null on success. */
  readonly write: (field: string, patch: JourneyPatch) => string | null;
  readonly revert: () => void;
}

export function useJourneyEditor(stored: Journey): JourneyEditor {
  const { run, getDesign } = useSessionCommands();
  const { rejectedEdit, attempt, revert } = useRejectedEdit<Journey>(stored);
  const journey = rejectedEdit?.value ?? stored;
  const labelOf = (field: string): string => `Change ${field} of ${journeyPhrase(getDesign(), stored.id)}`;
  return {
    journey,
    rejection: rejectedEdit?.reason ?? null,
    change(field, patch) {
      const next = patched(journey, patch);
      attempt(next, () => run(labelOf(field), updateJourney, { journey: next }, `${stored.id} ${field}`));
    },
    write: (field, patch) => run(labelOf(field), updateJourney, { journey: patched(journey, patch) }),
    revert,
  };
}

function patched(journey: Journey, patch: JourneyPatch): Journey {
  const fields = Object.entries({ ...journey, ...patch }).filter(([, value]) => value !== undefined);
  return { ...Object.fromEntries(fields), id: journey.id, source: patch.source ?? journey.source };
}
