import { outsideEndsOf } from "#src/analysis/appearance/views/view-members.ts";
import type { View } from "#src/core/design/views/view.ts";
import { excluding, indexById, lookUpAll } from "#src/core/util/collections.ts";
import { type Action, requireEditable } from "#src/editor/session/actions.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { displayedDesign } from "#src/editor/shared/displayed-groups.ts";
import { requireNodes } from "./use-view-actions.ts";
import { addToView, removeFromView, saveView, setViews } from "./view-commands.ts";

export type ViewPrompt = "name" | "member";

type Check = (state: SessionState) => string | false | null;

function edit(id: string, name: string, run: () => void, check?: Check, shortcuts: readonly string[] = []): Action {
  const disabledReason = (state: SessionState) => check?.(state) || requireEditable(state);
  return { id, name, run, shortcuts, disabledReason, group: "edit" };
}

/** Returns the actions that exist only in a view. The Delete key deletes from the design unless `hasSelectedNodes`. */
export function openViewActions(
  session: Session,
  view: View,
  views: readonly View[],
  hasSelectedNodes: boolean,
  prompt: (type: ViewPrompt) => void,
): readonly Action[] {
  const index = views.indexOf(view);
  const others = excluding(views, [view]);
  const requireSaved = () => index === -1 && "Save the view first.";
  const move = (side: string, to: number): Action =>
    edit(
      `move-view-${side}`,
      `Move view ${side}`,
      () => setViews(session, "Move view", indexById(others.toSpliced(to, 0, view))),
      () => requireSaved() || (!views[to] && "The view can't move any farther."),
    );
  const selected = () => [...session.getState().selectedNodes];
  const outsideEnds = () => lookUpAll(outsideEndsOf(displayedDesign(session)), selected()).flat();
  const deleteKeys = ["Delete", "Backspace"];
  return [
    edit(
      "save-view",
      "Save view",
      () => saveView(session, "Add view", view),
      () => index !== -1 && "The view is already saved.",
    ),
    edit("rename-view", "Rename view", () => prompt("name")),
    move("left", index - 1),
    move("right", index + 1),
    edit("delete-view", "Delete view", () => setViews(session, "Delete view", indexById(others)), requireSaved),
    edit("add-to-view", "Add to view…", () => prompt("member")),
    {
      ...edit("add-neighbors", "Add neighbors to view", () => addToView(session, outsideEnds())),
      disabledReason: () => (outsideEnds().length > 0 ? null : "Select a component that has hidden connections."),
    },
    edit("remove-from-view", "Remove from view", () => removeFromView(session, selected()), requireNodes, deleteKeys),
    edit(
      "delete-from-design",
      "Delete from design",
      session.removeSelection,
      (state) => state.selectedEdges.size === 0 && requireNodes(state),
      hasSelectedNodes ? [] : deleteKeys,
    ),
  ];
}
