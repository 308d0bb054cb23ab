import { kindDirectory } from "#library/catalog.ts";
import { type Alignment, alignItems, distributeItems } from "#src/core/design/commands/align-items.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { type Layer, lockItems, reorderItems } from "#src/core/design/commands/style-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { canvasItems, isLocked } from "#src/core/design/queries.ts";
import { idsOf } from "#src/core/util/collections.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { describeItems } from "#src/editor/session/describe-items.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";

const sides: readonly (readonly [side: Alignment, name: string, ...shortcuts: string[]])[] = [
  ["left", "Align left", "Ctrl+Shift+ArrowLeft"],
  ["centre", "Align horizontal centers"],
  ["right", "Align right", "Ctrl+Shift+ArrowRight"],
  ["top", "Align top", "Ctrl+Shift+ArrowUp"],
  ["middle", "Align vertical centers"],
  ["bottom", "Align bottom", "Ctrl+Shift+ArrowDown"],
];

const axes = [
  ["x", "Distribute horizontally", "Alt+Shift+H"],
  ["y", "Distribute vertically", "Alt+Shift+V"],
] as const;

const layers: readonly (readonly [to: Layer, name: string, shortcut: string])[] = [
  ["forward", "Bring forward", "Ctrl+]"],
  ["backward", "Send backward", "Ctrl+["],
  ["front", "Bring to front", "Ctrl+Shift+]"],
  ["back", "Send to back", "Ctrl+Shift+["],
];

const requireSelected =
  (count: number, reason: string) =>
  ({ selectedNodes, saveState }: SessionState): string | null =>
    saveState.state === "read-only" ? saveState.message : selectedNodes.size < count ? reason : null;

const requireAny = requireSelected(1, "No component is selected.");

const isContainer = (design: Design, id: string): boolean =>
  kindDirectory.isContainer(design.nodes.get(id)?.kind ?? "");

const isEachLocked = ({ diagram, selectedNodes }: SessionState): boolean =>
  [...selectedNodes].every((id) => isLocked(diagram, id));

export function arrangeActions(session: Session, onWrap: () => void): readonly Action[] {
  const state = session.getState;
  const selection = (): { readonly ids: readonly string[]; readonly description: string } => {
    const { diagram, selectedNodes } = state();
    const ids = [...selectedNodes];
    return { ids, description: describeItems(diagram, ids) };
  };
  return [
    {
      id: "wrap",
      name: "Group",
      group: "arrange",
      shortcuts: ["Ctrl+G"],
      keywords: ["group", "region", "zone", "network", "boundary", "wrap"],
      disabledReason: requireAny,
      run: onWrap,
    },
    {
      id: "unwrap",
      name: "Ungroup",
      group: "arrange",
      shortcuts: ["Ctrl+Shift+G"],
      keywords: ["ungroup", "unwrap"],
      disabledReason: (current) =>
        requireAny(current) ??
        ([...current.selectedNodes].every((id) => isContainer(current.diagram, id)) ? null : "Select a group first.") ??
        ([...current.selectedNodes].some((id) => current.diagram.nodes.get(id)?.collapsed)
          ? "Expand the group first."
          : null) ??
        ([...current.selectedNodes].some((id) => isLocked(current.diagram, id)) ? "Unlock the group first." : null),
      run() {
        const { ids } = selection();
        const { diagram } = state();
        const children = canvasItems(diagram).filter((item) => ids.includes(item.parent ?? ""));
        const names = nodeNames(diagram, ids).join(", ");
        if (session.runOrNotify(`Ungroup ${names}`, removeItems, { ids, children: "lift" }))
          session.select(idsOf(children), []);
      },
    },
    ...sides.map(
      ([side, name, ...shortcuts]): Action => ({
        id: `align-${side}`,
        name,
        group: "arrange",
        shortcuts,
        disabledReason: requireSelected(2, "Select at least two components."),
        run: () => session.runOrNotify(name, alignItems, { ids: selection().ids, side, kinds: kindDirectory }),
      }),
    ),
    ...axes.map(
      ([axis, name, shortcut]): Action => ({
        id: `distribute-${axis}`,
        name,
        group: "arrange",
        shortcuts: [shortcut],
        keywords: ["space", "even", "gap"],
        disabledReason: requireSelected(3, "Select at least three components."),
        run: () => session.runOrNotify(name, distributeItems, { ids: selection().ids, axis, kinds: kindDirectory }),
      }),
    ),
    ...layers.map(
      ([to, name, shortcut]): Action => ({
        id: `layer-${to}`,
        name,
        group: "arrange",
        shortcuts: [shortcut],
        disabledReason: requireAny,
        run: () => session.runOrNotify(name, reorderItems, { ids: selection().ids, to }),
      }),
    ),
    {
      id: "lock",
      name: "Lock or unlock",
      group: "arrange",
      shortcuts: ["Ctrl+Shift+L"],
      keywords: ["fix", "pin", "protect"],
      disabledReason: ({ design, saveState }) =>
        saveState.state === "read-only" ? saveState.message : design.nodes.size === 0 ? "The design is empty." : null,
      run() {
        const { ids, description } = selection();
        // With nothing selected, run auto layout, which was this shortcut's original action.
        if (ids.length === 0) {
          void session.autoLayout();
          return;
        }
        const isLocked = !isEachLocked(state());
        session.runOrNotify(`${isLocked ? "Lock" : "Unlock"} ${description}`, lockItems, { ids, isLocked });
      },
    },
  ];
}
