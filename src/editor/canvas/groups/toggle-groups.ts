import { kindDirectory } from "#library/catalog.ts";
import { collapseSiblings } from "#src/core/design/collapse/collapse-siblings.ts";
import type { SiblingSet } from "#src/core/design/collapse/find-siblings.ts";
import { type ArrangementMemory, setCollapsed } from "#src/core/design/collapse/set-collapsed.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatCount } from "#src/core/util/format.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { unsavedGroupsSlice } from "#src/editor/shared/displayed-groups.ts";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";

const { isContainer } = kindDirectory;

const memorySlice = defineSlice<ArrangementMemory>(() => new Map());

/** Whether each group that the viewer of a read-only design has toggled is collapsed. */
const choicesSlice = defineSlice<Map<string, boolean>>((session) => {
  const choices = new Map<string, boolean>();
  session.store.subscribe(({ saveState, diagram }, before) => {
    const isSameView = diagram.shown?.view.id === before.diagram.shown?.view.id;
    if ((saveState.state === "read-only" && isSameView) || choices.size === 0) return;
    choices.clear();
    uiStore(session).set(unsavedGroupsSlice, null);
  });
  return choices;
});

/** Collapses or expands groups, and keeps the diagram in view. */
export function toggleGroups(session: Session, ids: readonly string[], isCollapsed: boolean): void {
  setGroupsCollapsed(session, ids, isCollapsed);
  refitDiagram(session);
}

/** Replaces each set of siblings with one card, as one undo step. */
export function collapseSets(session: Session, sets: readonly SiblingSet[]): void {
  const subject = `${formatCount(sets.flat().length)} similar components`;
  if (!session.runOrNotify(`Collapse ${subject}`, collapseSiblings, { sets, kinds: kindDirectory })) return;
  refitDiagram(session);
  // Members that shared their rows and columns with other components leave gaps that only a new layout closes.
  session.notify("info", `Collapsed ${subject}.`, { label: "Auto layout", run: () => void session.autoLayout() });
}

/** Collapses or expands groups as one undo step. In a read-only design, it changes only this view. */
export function setGroupsCollapsed(session: Session, ids: readonly string[], isCollapsed: boolean): void {
  const { design, saveState } = session.getState();
  const ui = uiStore(session);
  const common = { isContainer, memory: ui.get(memorySlice) };
  if (saveState.state !== "read-only") {
    const subject = ids.length === 1 ? nodeName(design, ids[0] ?? "") : `${formatCount(ids.length)} groups`;
    const toggle = (current: Design) => succeed(setCollapsed(current, { ...common, ids, isCollapsed }));
    session.runOrNotify(`${isCollapsed ? "Collapse" : "Expand"} ${subject}`, toggle, null);
    return;
  }
  const choices = ui.get(choicesSlice);
  for (const id of ids) choices.set(id, isCollapsed);
  const apply = (current: Design, choice: boolean): Design => {
    const chosen = [...choices.keys()].filter((id) => choices.get(id) === choice);
    return setCollapsed(current, { ...common, ids: chosen, isCollapsed: choice });
  };
  // A read-only design can still change, such as in a room, so the choices apply to each new version.
  const results = new WeakMap<Design, Design>();
  ui.set(unsavedGroupsSlice, (saved) => {
    return results.getOrInsertComputed(saved, () => apply(apply(saved, false), true));
  });
}
