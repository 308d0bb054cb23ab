import { useMemo } from "react";
import type * as subjects from "#src/analysis/appearance/views/create-view.ts";
import { isGroup } from "#src/analysis/appearance/views/view-diagram.ts";
import { savedQuestionTitle } from "#src/analysis/what-if/saved-questions.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { idsOf, lookUpAll, unique } from "#src/core/util/collections.ts";
import type { Action } from "#src/editor/session/actions.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { isViewUnsaved } from "#src/editor/session/view-state.ts";
import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { useSelectedRow } from "#src/editor/shared/journeys/selected-row.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useRegisteredActions, useSession } from "#src/editor/ui-store/use-session.ts";
import type { MenuEntry } from "#src/editor/widgets/menu.tsx";
import type { CanvasTools } from "../canvas-context.ts";

/** The subjects load on demand. */
type ChooseSubject = (from: typeof subjects, design: Design, selected: readonly DesignNode[]) => subjects.ViewSubject;

/** The ID of the view that closing an unsaved view returns to. */
const originSlice = defineSlice(() => "");

export function requireNodes({ design, selectedNodes }: SessionState): string | null {
  return lookUpAll(design.nodes, [...selectedNodes]).length === 0 ? "Select a component first." : null;
}

export function newViewEntries(actions: readonly Action[], state: SessionState): readonly MenuEntry[] {
  const named = actions.flatMap((action) =>
    action.id.startsWith("new-view") ? { ...action, name: action.shortName ?? action.name } : [],
  );
  return actionEntries(idsOf(named), named, state);
}

/** Registers the actions that create views, which a design without views also needs. */
export function useViewActions(tools: CanvasTools): void {
  const journeys = useSession(({ design }) => design.journeys);
  const scenarios = useSession(({ design }) => design.scenarios);
  const selectedId = useSelectedRow();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the actions read both tables from the session.
  useRegisteredActions(useMemo(() => viewActions(tools, selectedId), [tools, selectedId, journeys, scenarios]));
}

const aroundSelection: ChooseSubject = (from, design, selected) => {
  const [first, second] = selected;
  return first && !second && isGroup(first)
    ? from.groupSubject(design, first.id)
    : from.neighborsSubject(design, idsOf(selected));
};

function viewActions(tools: CanvasTools, selectedId: string | null): readonly Action[] {
  const { session } = tools;
  const ui = uiStore(session);
  const current = session.getDesign();
  const selected = selectedId !== null && current.journeys.has(journeyIdOf(selectedId)) ? [selectedId] : [];
  const journeyIds = unique([...current.journeys.keys(), ...selected]);
  const opener = (id: string, name: string, choose: ChooseSubject, check?: Action["disabledReason"]): Action => ({
    id,
    name,
    group: "view",
    ...(id.startsWith("focus") && {
      shortcuts: ["Shift+3"],
      keywords: ["focus", "isolate", "neighbors", "drill down"],
    }),
    disabledReason: (state) => (ui.get(presentationSlice) ? "End the presentation first." : (check?.(state) ?? null)),
    async run() {
      const { openSubject } = await import("./view-commands.ts");
      const from = await import("#src/analysis/appearance/views/create-view.ts");
      const state = session.getState();
      const { design, diagram, selectedNodes } = state;
      if (!isViewUnsaved(state)) ui.set(originSlice, diagram.shown?.view.id ?? "");
      openSubject(tools, choose(from, design, lookUpAll(design.nodes, [...selectedNodes])), id.startsWith("new-view"));
    },
  });
  const creator: typeof opener = (id, shortName, choose, check) => ({
    ...opener(id, `New view: ${shortName}`, choose, check),
    shortName,
  });
  return [
    opener("focus-selection", "Open as view", aroundSelection, requireNodes),
    opener(
      "focus-journey",
      "Open journey as view",
      (from, design) => from.journeySubject(design, selectedId ?? ""),
      () => (selected.length > 0 ? null : "Select a journey first."),
    ),
    creator(
      "new-view-selection",
      "Selection",
      (from, design, nodes) => from.selectionSubject(design, idsOf(nodes)),
      requireNodes,
    ),
    creator("new-view-neighbors", "Selection and neighbors", aroundSelection, requireNodes),
    ...journeyIds.map((id) =>
      creator(`new-view-journey ${id}`, `Journey: ${journeyLabel(current, id)}`, (from, design) =>
        from.journeySubject(design, id),
      ),
    ),
    ...Array.from(current.scenarios, ([id, scenario]) =>
      creator(`new-view-question ${id}`, savedQuestionTitle(current, scenario), (from, design) =>
        from.questionSubject(design, scenario),
      ),
    ),
    creator("new-view", "Empty", (from, design) => from.selectionSubject(design, [])),
    {
      id: "exit-focus",
      name: "Close unsaved view",
      group: "view",
      shortcuts: ["Escape"],
      keywords: ["exit focus"],
      disabledReason: (state) => (isViewUnsaved(state) ? null : "No unsaved view is open."),
      run: () => session.openView(session.getDesign().views.get(ui.get(originSlice))),
    },
  ];
}

/** Returns the keyboard focus from a tab's menu or name field. */
export function focusViewTab(): void {
  requestAnimationFrame(() => document.querySelector<HTMLElement>("[aria-label=Views] [aria-selected=true]")?.focus());
}
