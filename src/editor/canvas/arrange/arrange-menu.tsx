import { useMemo, useState } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { groupPurpose } from "#src/analysis/appearance/is-group.ts";
import { groupItems } from "#src/core/design/commands/group-commands.ts";
import { pasteStyle } from "#src/core/design/commands/style-commands.ts";
import type { Position } from "#src/core/design/document.ts";
import { centerOf } from "#src/core/design/geometry/box.ts";
import { nextId } from "#src/core/design/ids.ts";
import type { StyledItem } from "#src/core/design/style/item-style.ts";
import { idsOf } from "#src/core/util/collections.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { describeItems } from "#src/editor/session/describe-items.ts";
import type { Session } from "#src/editor/session/session.ts";
import { withShapeGrowth } from "#src/editor/session/shape-growth.ts";
import { selectedItems } from "#src/editor/session/style-actions.ts";
import { renderKindIcon } from "#src/editor/shared/kind-assets.ts";
import { useRegisteredActions } from "#src/editor/ui-store/use-session.ts";
import { MenuAtPoint, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import { type CanvasTools, useCanvas, useCanvasTools } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import { boundsOfItems } from "../reveal-items.ts";
import { startEditing } from "../text/start-editing.ts";
import { arrangeActions } from "./arrange-actions.ts";

interface GroupOption {
  readonly title: string;
  readonly letter: string;
  readonly kind: string;
  readonly isPlain?: boolean;
}

const groupOptions: readonly GroupOption[] = [
  { title: "Group", letter: "G", kind: "boundary", isPlain: true },
  { title: "Region", letter: "R", kind: "region" },
  { title: "Zone", letter: "Z", kind: "availability-zone" },
  { title: "Network", letter: "N", kind: "network" },
  { title: "Boundary", letter: "B", kind: "boundary" },
];

/** The most recent choice comes first, so that Ctrl+G followed by Enter repeats it. */
let orderedOptions = groupOptions;

/** Registers the group, align, reorder, lock, and copy properties actions, and renders the "Group as" menu. */
export function ArrangeMenu() {
  const tools = useCanvasTools();
  const [point, setPoint] = useState<Position | null>(null);
  const actions = useMemo(
    () => [
      ...arrangeActions(tools.session, () => {
        const { selectedNodes } = tools.session.getState();
        const box = boundsOfItems(tools, selectedNodes);
        const button = document.querySelector('[data-action="wrap"]');
        if (button !== null) {
          const { left, bottom } = button.getBoundingClientRect();
          setPoint({ x: left, y: bottom + 4 });
        } else if (box !== null) setPoint(tools.view.toClient(centerOf(box)));
      }),
      ...copyPropertiesActions(tools.session),
    ],
    [tools],
  );
  useRegisteredActions(actions);
  // Two open menus would take focus from each other, which closes both.
  const isContextMenuOpen = useCanvas(({ menu }) => menu !== null);
  if (point === null || isContextMenuOpen) return null;
  return (
    <MenuAtPoint
      point={point}
      label="Group as"
      items={orderedOptions.map((option) => entryOf(tools, option))}
      onClose={() => setPoint(null)}
    />
  );
}

function entryOf(tools: CanvasTools, option: GroupOption): MenuEntry {
  const { title, letter, kind } = option;
  return {
    id: title,
    label: title,
    letter,
    icon: renderKindIcon(kind),
    onSelect: () => wrapSelection(tools, option),
  };
}

function wrapSelection(tools: CanvasTools, option: GroupOption): void {
  const { session } = tools;
  const { diagram, selectedNodes } = session.getState();
  const ids = [...selectedNodes];
  const { title, kind, isPlain } = option;
  orderedOptions = [option, ...groupOptions.filter((other) => other !== option)];
  const container = {
    id: nextId(diagram, title),
    kind,
    name: title,
    ...(isPlain ? { settings: { purpose: groupPurpose } } : {}),
  };
  const label = `Add ${title.toLowerCase()} around ${describeItems(diagram, ids)}`;
  if (!session.runOrNotify(label, groupItems, { ids, container, kinds: kindDirectory })) return;
  session.select([container.id], []);
  // A plain group displays no name, so don't prompt for one.
  if (isPlain) focusItem(container.id);
  else startEditing(tools, container.id);
}

/** The most recently copied properties. They last until the page closes, so they can be pasted into another design. */
let copied: StyledItem | undefined;

const keywords = ["style", "colour", "color", "highlight", "settings", "format painter"];

/** Actions that copy an item's style and settings to other items. */
function copyPropertiesActions(session: Session): readonly Action[] {
  const state = session.getState;
  return [
    {
      id: "copy-look",
      name: "Copy properties",
      group: "edit",
      shortcuts: ["Ctrl+Alt+C"],
      keywords,
      disabledReason: (current) => (selectedItems(current).length === 1 ? null : "Select one item first."),
      run() {
        [copied] = selectedItems(state());
        session.notify("info", "Style and settings copied.");
      },
    },
    {
      id: "paste-look",
      name: "Paste properties",
      group: "edit",
      shortcuts: ["Ctrl+Alt+V"],
      keywords,
      disabledReason(current) {
        if (copied === undefined) return "Copy an item's properties first.";
        return selectedItems(current).length === 0 ? "Nothing is selected." : null;
      },
      run() {
        if (copied === undefined) return;
        const ids = idsOf(selectedItems(state()));
        const label = `Paste properties to ${describeItems(state().diagram, ids)}`;
        session.runOrNotify(label, withShapeGrowth(pasteStyle), { ids, from: copied, kinds: kindDirectory });
      },
    },
  ];
}
