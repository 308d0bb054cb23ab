import type { SequenceRow } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import { resetRoute } from "#src/analysis/editing/journeys/call-commands.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import { type Action, requireEditable } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import { startTracing } from "#src/editor/shared/journeys/trace-state.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { openTextPane } from "#src/editor/ui-store/text-pane-state.ts";

/** Returns the actions on a journey and its selected call. Their keys work only while the sequence has the focus. */
export function sequenceActions(session: Session, journeyId: string, row?: SequenceRow): readonly Action[] {
  const name = journeyPhrase(session.getDesign(), journeyId);
  return [
    {
      id: "call-add",
      name: `Trace path of ${name}`,
      group: "sequence",
      browserShortcuts: ["A", "Shift+A"],
      keywords: ["add call"],
      disabledReason: requireEditable,
      run: () => startTracing(session, journeyId),
    },
    {
      id: "call-text",
      name: "Edit calls as text",
      group: "sequence",
      browserShortcuts: ["Enter", "F2", "P", "O", "Alt+ArrowUp", "Alt+ArrowDown", "Delete", "Backspace"],
      keywords: ["label call", "run in parallel", "options", "move call", "remove call"],
      disabledReason: requireEditable,
      run: () => openTextPane(session),
    },
    ...(row === undefined ? [] : settingsActions(session, row)),
    {
      id: "call-reset",
      name: "Reset journey route",
      group: "sequence",
      disabledReason: (state) => {
        const hasRoute = state.design.journeys.get(journeyId)?.route !== undefined;
        return requireEditable(state) ?? (hasRoute ? null : "This route already follows the connections and guesses.");
      },
      run: () => session.runOrNotify(`Reset the route of ${name}`, resetRoute, { journeyId }),
    },
  ];
}

function settingsActions(session: Session, { call, hops }: SequenceRow): readonly Action[] {
  const { target } = hops.at(-1) ?? call;
  return [
    {
      id: "call-connection",
      name: "Connection settings",
      group: "sequence",
      browserShortcuts: ["C"],
      disabledReason: () => (call.edge === "" ? "This step isn't a call." : null),
      run: () => showSettings(session, "edges", call.edge),
    },
    {
      id: "call-component",
      name: `Settings of ${nodeName(session.getDesign(), target)}`,
      group: "sequence",
      browserShortcuts: ["Shift+C"],
      run: () => showSettings(session, "nodes", target),
    },
  ];
}

export function runOrExplain(session: Session, { disabledReason, run }: Action): void {
  const reason = disabledReason?.(session.getState());
  if (!reason) run();
  else session.notify("info", reason);
}
