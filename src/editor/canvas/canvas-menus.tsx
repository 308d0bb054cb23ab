import { requireEditable } from "#src/editor/session/actions.ts";
import { selectedItems } from "#src/editor/session/style-actions.ts";
import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { useActions, useSession } from "#src/editor/ui-store/use-session.ts";
import { MenuAtPoint, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import { useCanvas, useCanvasTools } from "./canvas-context.ts";
import type { CanvasState } from "./canvas-state.ts";
import { focusItem } from "./focus.ts";
import { KindPicker } from "./insert/kind-picker.tsx";
import { NextNodePicker } from "./insert/next-node-picker.tsx";
import { TargetPicker } from "./insert/target-picker.tsx";
import { styleMenus } from "./selection-bar/style-controls.tsx";
import { focusViewTab, newViewEntries } from "./views/use-view-actions.ts";

const nodeActions = [
  "-",
  "connect",
  "rename",
  "edit-description",
  "reset-size",
  "free-route",
  "move-into",
  "wrap",
  "unwrap",
  "lock",
  "-",
  "cut",
  "copy",
  "paste",
  "duplicate",
  "-",
  "focus-selection",
  "add-neighbors",
  "fit-selection",
  "expand-shards",
  "collapse-similar",
  "collapse-group",
  "expand-group",
  "show-findings",
  "number-steps",
  "copy-step-numbers",
  "add-step-legend",
  "-",
  "what-if-it-fails",
  "compare-with",
  "break-recover",
  "suppose-nothing",
  "drill",
  "-",
  "remove-from-view",
  "delete-from-design",
  "delete",
];
const edgeActions = [
  "rename",
  "set-connection-rate",
  "turn-edge",
  "drawn-only",
  "join-call",
  "part-call",
  "free-route",
  "number-steps",
  "add-step-legend",
  "-",
  "fit-selection",
  "-",
  "what-if-it-fails",
  "break-recover",
  "suppose-nothing",
  "-",
  "delete-from-design",
  "delete",
];
const canvasActions = [
  "paste",
  "select-all",
  "new-proposal",
  "-",
  "add-to-view",
  "exit-focus",
  "fit",
  "zoom-natural",
  "wheel",
  "-",
  "watch-simulation",
  "break-recover",
  "suppose-nothing",
  "-",
  "arrange-right",
  "arrange-down",
  "collapse-similar",
  "collapse-groups",
  "expand-groups",
  "number-steps",
  "add-step-legend",
];
const viewActions = ["rename-view", "add-to-view", "move-view-left", "move-view-right", "delete-view"];
const actionsByTarget = { node: nodeActions, edge: edgeActions, canvas: canvasActions, view: viewActions };

export function CanvasMenus() {
  const menu = useCanvas((state) => state.menu);
  return (
    <>
      {menu && <ContextMenu {...menu} />}
      <TargetPicker />
      <NextNodePicker />
      <KindPicker />
    </>
  );
}

/** Mounted only while the menu is open, because it subscribes to the whole session state. */
function ContextMenu({ point, on }: NonNullable<CanvasState["menu"]>) {
  const tools = useCanvasTools();
  const actions = useActions();
  const state = useSession((current) => current);
  const commands = actionEntries(actionsByTarget[on.type], actions, state, () => true).flatMap((entry): MenuEntry[] =>
    ["focus-selection", "select-all"].includes(entry.id)
      ? [entry, { kind: "submenu", id: "new-view", label: "New view", items: newViewEntries(actions, state) }]
      : [entry],
  );
  const isAnnotation = on.type === "node" && state.diagram.annotations.has(on.id);
  const hasStyles = isAnnotation && requireEditable(state) === null;
  const items = hasStyles ? [...styleMenus(tools.session, selectedItems(state)), ...commands] : commands;
  return (
    <MenuAtPoint
      point={point}
      label="Context menu"
      items={items}
      onClose={() => {
        tools.canvas.setState({ menu: null });
        if ("id" in on) focusItem(on.id);
        if (on.type === "view") focusViewTab();
      }}
    />
  );
}
