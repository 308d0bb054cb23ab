import type { Action } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import { displayedDesign } from "#src/editor/shared/displayed-groups.ts";
import { isContainerKind } from "../canvas-store.ts";
import { loadGroups } from "./lazy-groups.tsx";

export function requestToggle(session: Session, ids: readonly string[], isCollapsed: boolean): void {
  void loadGroups(session).then(({ toggleGroups }) => toggleGroups(session, ids, isCollapsed));
}

export function groupActions(session: Session): readonly Action[] {
  return [true, false].flatMap((isCollapsed): readonly Action[] => {
    const [verb, state] = isCollapsed ? ["Collapse", "expanded"] : ["Expand", "collapsed"];
    const toggleable = (ids?: Iterable<string>): readonly string[] => {
      const { nodes } = displayedDesign(session);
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
        run: () => requestToggle(session, toggleable(session.store.getState().selectedNodes), isCollapsed),
      },
      {
        ...common,
        id: `${verb.toLowerCase()}-groups`,
        name: `${verb} all groups`,
        shortcuts: [],
        disabledReason: () => (toggleable().length === 0 ? `No group is ${state}.` : null),
        run: () => requestToggle(session, toggleable(), isCollapsed),
      },
    ];
  });
}
