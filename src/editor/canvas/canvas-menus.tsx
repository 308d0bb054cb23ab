import { isLocked } from "#src/core/design/queries.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { useActions, useSession } from "#src/editor/ui-store/use-session.ts";
import { MenuAtPoint, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import { useCanvas, useCanvasTools } from "./canvas-context.ts";
import type { OpenMenu } from "./canvas-state.ts";
import { isContainerKind } from "./canvas-store.ts";
import { focusItem } from "./focus.ts";
import { KindPicker } from "./insert/kind-picker.tsx";
import { NextNodePicker } from "./insert/next-node-picker.tsx";
import { TargetPicker } from "./insert/target-picker.tsx";
import { focusViewTab, newViewEntries } from "./views/use-view-actions.ts";

/**
 * The menu of a component, an annotation, or several items. Like the next two, it shows at most eight entries, because
 * only those that apply appear. It ends with the action of the Delete key, which differs in a view.
 */
const nodeActions = [
  "what-if-it-fails",
  "compare-with",
  "-",
  "rename",
  "free-route",
  "focus-selection",
  "wrap",
  "-",
  "copy",
  "duplicate",
  "remove-from-view",
  "delete",
];
const containerActions = [
  "what-if-it-fails",
  "-",
  "rename",
  "focus-selection",
  "collapse-group",
  "expand-group",
  "unwrap",
  "-",
  "copy",
  "duplicate",
  "remove-from-view",
  "delete",
];
const edgeActions = [
  "what-if-it-fails",
  "set-connection-rate",
  "-",
  "rename",
  "turn-edge",
  "drawn-only",
  "free-route",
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

function actionIdsOf(on: OpenMenu["on"], { diagram, selectedNodes }: SessionState): readonly string[] {
  const node = on.type === "node" && selectedNodes.size === 1 ? diagram.nodes.get(on.id) : undefined;
  const ids = node !== undefined && isContainerKind(node.kind) ? containerActions : actionsByTarget[on.type];
  const offersUnlock = on.type === "node" && isLocked(diagram, on.id);
  return ids.map((id) => (offersUnlock && (id === "wrap" || id === "unwrap") ? "lock" : id));
}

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
function ContextMenu({ point, on }: OpenMenu) {
  const tools = useCanvasTools();
  const actions = useActions();
  const state = useSession((current) => current);
  const items = actionEntries(actionIdsOf(on, state), actions, state, () => true).flatMap((entry): MenuEntry[] =>
    entry.id === "select-all"
      ? [entry, { kind: "submenu", id: "new-view", label: "New view", items: newViewEntries(actions, state) }]
      : [entry],
  );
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
