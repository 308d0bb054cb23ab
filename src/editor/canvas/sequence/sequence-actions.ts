import type { SequenceRow } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import { removeCall, resetRoute } from "#src/analysis/editing/journeys/call-commands.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { areParallel, callersOf, callsOf, forEachOf, setParallel, siblingsOf } from "./row-commands.ts";
import { callName, type SequenceEditor, targetOf } from "./use-sequence-editor.ts";

/** The function that an action runs, or the reason that it's disabled. */
type Plan = (() => void) | string;

function action(id: string, name: string, keys: readonly string[], plan: Plan): Action {
  return {
    id: `call-${id}`,
    name,
    group: "sequence",
    browserShortcuts: keys,
    disabledReason: () => (typeof plan === "string" ? plan : null),
    run: () => typeof plan === "string" || plan(),
  };
}

/** Opens the target picker for a component and its identical copies. */
export function addCallFrom({ layout, setPopup }: SequenceEditor, callerId: string): void {
  const callerIds = layout.participants.find(({ nodeIds }) => nodeIds.includes(callerId))?.nodeIds ?? [callerId];
  setPopup({ type: "add", callerIds });
}

/** Returns the actions on the selected call. Their keys work only while the sequence has the focus. */
export function sequenceActions(editor: SequenceEditor, isReadOnly: boolean): readonly Action[] {
  const { session, design, journeyId, layout, selected: row, setPopup, edit } = editor;
  const journey = design.journeys.get(journeyId);
  const editable = (plan: Plan): Plan => (isReadOnly ? "This design is read-only." : plan);
  const reset = action(
    "reset",
    "Reset route",
    [],
    editable(
      editor.route === undefined
        ? "This route already follows the connections and guesses."
        : () => edit(`Reset the route of ${journeyName(design, journeyId)}`, resetRoute),
    ),
  );
  if (row === undefined)
    return [
      action(
        "add",
        "Add call",
        ["A"],
        editable(() => addCallFrom(editor, journey?.source ?? "")),
      ),
      reset,
    ];

  const { key, call } = row;
  const [caller, target] = [nodeName(design, call.caller), nodeName(design, targetOf(row))];
  const notACall = call.edge === "" ? "This step isn't a call." : null;
  const listed = (plan: Plan): Plan =>
    editable(
      call.callIndex === null
        ? (notACall ?? "To change replication or a fallback, open the connection's settings.")
        : plan,
    );
  const siblings = siblingsOf(layout.rows, row);
  const [previous, next] = [-1, 1].map((step) => siblings[siblings.indexOf(row) + step]);
  const move = (sibling: SequenceRow | undefined, end: string): Plan =>
    listed(sibling === undefined ? `This is already the ${end} call of ${caller}.` : () => editor.move(row, sibling));
  const [first, second] = previous === undefined ? [row, next] : [previous, row];
  const isParallel = second !== undefined && areParallel(design, journeyId, first, second);
  const parallel: Plan =
    second === undefined
      ? `${caller} makes no other call here.`
      : call.mode === "async"
        ? "Async calls already run in parallel."
        : () =>
            edit(
              `Run ${callName(design, first)} and ${callName(design, second)} ${isParallel ? "in sequence" : "in parallel"}`,
              setParallel(first, second, !isParallel),
            );
  return [
    action(
      "add",
      `Add call from ${caller}`,
      ["A"],
      editable(() => setPopup({ type: "add", key, callerIds: callersOf(row) })),
    ),
    action(
      "add-nested",
      `Add call from ${target}`,
      ["Shift+A"],
      editable(() => addCallFrom(editor, targetOf(row))),
    ),
    action(
      "label",
      "Label call",
      ["Enter", "F2"],
      listed(() => setPopup({ type: "label", key })),
    ),
    {
      ...action(
        "parallel",
        `Run in parallel with ${previous === undefined ? "next" : "previous"} call`,
        ["P"],
        listed(parallel),
      ),
      isOn: () => isParallel,
    },
    action(
      "options",
      "Options: count, operation, condition",
      ["O"],
      listed(() => setPopup({ type: "options", key })),
    ),
    action("up", "Move call up", ["Alt+ArrowUp"], move(previous, "first")),
    action("down", "Move call down", ["Alt+ArrowDown"], move(next, "last")),
    action(
      "remove",
      "Remove call",
      ["Delete", "Backspace"],
      listed(() => edit(`Remove ${callName(design, row)}`, forEachOf(removeCall, callsOf(row)))),
    ),
    action("connection", "Connection settings", ["C"], notACall ?? (() => showSettings(session, "edges", call.edge))),
    action("component", `Settings of ${target}`, ["Shift+C"], () => showSettings(session, "nodes", targetOf(row))),
    reset,
  ];
}

export function runOrExplain({ session }: SequenceEditor, { disabledReason, run }: Action): void {
  const reason = disabledReason?.(session.getState());
  if (!reason) run();
  else session.notify("info", reason);
}
