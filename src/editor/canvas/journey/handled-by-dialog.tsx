import { useMemo } from "react";
import type { Design } from "#src/core/design/document.ts";
import { handledByOf } from "#src/core/editing/journeys/handled-by.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { HandledByField, isHandledByOpenSlice } from "#src/editor/shared/journeys/handled-by-field.tsx";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useRegisteredActions, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Dialog } from "#src/editor/widgets/dialog.tsx";

const hasChoice = (design: Design): boolean =>
  [...design.journeys.keys()].some((id) => handledByOf(design, id) !== null);

/** Lists the Handled by fields of all journeys, and registers the action that opens the list. */
export function HandledByDialog() {
  const ui = uiStore(useSessionCommands());
  const isOpen = useUi(isHandledByOpenSlice);
  const journeys = useSession(({ design }) => (isOpen ? design.journeys : null));
  const actions = useMemo(
    (): readonly Action[] => [
      {
        id: "handled-by",
        name: "Choose services for journeys",
        group: "edit",
        keywords: ["handled by", "route", "gateway", "guess"],
        disabledReason: ({ design }) => (hasChoice(design) ? null : "No journey has a choice of services."),
        run: () => ui.set(isHandledByOpenSlice, true),
      },
    ],
    [ui],
  );
  useRegisteredActions(actions);
  if (journeys === null) return null;
  return (
    <Dialog
      open
      title="Handled by"
      description="Choose the service that handles each journey."
      onClose={() => ui.set(isHandledByOpenSlice, false)}
    >
      {[...journeys.keys()].map((id) => (
        <HandledByField key={id} journeyId={id} isInList />
      ))}
    </Dialog>
  );
}
