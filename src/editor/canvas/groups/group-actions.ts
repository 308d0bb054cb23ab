import { findSiblings } from "#src/core/design/collapse/find-siblings.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import type { Action } from "#src/editor/session/actions.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { displayedDesign } from "#src/editor/shared/displayed-groups.ts";
import { isContainerKind } from "../canvas-store.ts";
import { loadGroups } from "./lazy-groups.tsx";

export function requestToggle(session: Session, ids: readonly string[], isCollapsed: boolean): void {
  void loadGroups(session).then(({ toggleGroups }) => toggleGroups(session, ids, isCollapsed));
}

export function groupActions(session: Session): readonly Action[] {
  return [...toggleActions(session), collapseSimilarAction(session)];
}

/** Collapses the siblings of the selected components, or all siblings if nothing is selected. */
function collapseSimilarAction(session: Session): Action {
  const setsIn = ({ diagram, selectedNodes }: SessionState) =>
    findSiblings(visibleSubset(diagram)).filter(
      (set) => selectedNodes.size === 0 || set.some(({ id }) => selectedNodes.has(id)),
    );
  return {
    id: "collapse-similar",
    name: "Collapse similar components",
    group: "view",
    keywords: ["siblings", "same neighbors", "simplify"],
    disabledReason(state) {
      if (state.saveState.state === "read-only") return "This design is read-only.";
      if (setsIn(state).length > 0) return null;
      return state.selectedNodes.size === 0
        ? "No three components have the same type and neighbors."
        : "No two other components have the same type and neighbors as the selection.";
    },
    run: () => void loadGroups(session).then(({ collapseSets }) => collapseSets(session, setsIn(session.getState()))),
  };
}

function toggleActions(session: Session): readonly Action[] {
  return [true, false].flatMap((isCollapsed): readonly Action[] => {
    const [verb, state] = isCollapsed ? ["Collapse", "expanded"] : ["Expand", "collapsed"];
    const toggleable = (ids?: Iterable<string>): readonly string[] => {
      const { nodes } = visibleSubset(displayedDesign(session));
      return [...(ids ?? nodes.keys())].filter((id) => {
        const node = nodes.get(id);
        return node !== undefined && (node.collapsed === true) !== isCollapsed && isContainerKind(node.kind);
      });
    };
    const common = { group: "view", keywords: ["fold", "unfold", "namespace", "container"] } as const;
    return [
      {
        ...common,
        id: `${verb.toLowerCase()}-group`,
        name: `${verb} group`,
        shortcuts: ["Shift+E"],
        disabledReason: ({ selectedNodes }) =>
          toggleable(selectedNodes).length === 0 ? `Select a group that's ${state}.` : null,
        run: () => requestToggle(session, toggleable(session.getState().selectedNodes), isCollapsed),
      },
      {
        ...common,
        id: `${verb.toLowerCase()}-groups`,
        name: `${verb} all groups`,
        disabledReason: () => (toggleable().length === 0 ? `No group is ${state}.` : null),
        run: () => requestToggle(session, toggleable(), isCollapsed),
      },
    ];
  });
}
