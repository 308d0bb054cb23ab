import { useMemo } from "react";
import { requireEditable } from "#src/editor/session/actions.ts";
import { selectedItems } from "#src/editor/session/style-actions.ts";
import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { useActions, useSession } from "#src/editor/ui-store/use-session.ts";
import { MenuAtPoint } from "#src/editor/widgets/menu.tsx";
import { useCanvas, useCanvasTools } from "./canvas-context.ts";
import { focusItem } from "./focus.ts";
import { KindPicker } from "./insert/kind-picker.tsx";
import { NextNodePicker } from "./insert/next-node-picker.tsx";
import { TargetPicker } from "./insert/target-picker.tsx";
import { styleMenus } from "./selection-bar/style-controls.tsx";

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
  "fit-selection",
  "expand-shards",
  "collapse-similar",
  "collapse-group",
  "expand-group",
  "show-findings",
  "number-steps",
  "add-step-legend",
  "-",
  "what-if-it-fails",
  "compare-with",
  "break-recover",
  "suppose-nothing",
  "drill",
  "-",
  "delete",
];
const edgeActions = [
  "toggle-journey-connection",
  "rename",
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
  "delete",
];
const canvasActions = [
  "paste",
  "select-all",
  "-",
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

export function CanvasMenus() {
  return (
    <>
      <ContextMenu />
      <TargetPicker />
      <NextNodePicker />
      <KindPicker />
    </>
  );
}

function ContextMenu() {
  const tools = useCanvasTools();
  const menu = useCanvas((state) => state.menu);
  const actions = useActions();
  // Subscribe to the session state only while the menu is open.
  const state = useSession((current) => (menu === null ? null : current));
  const items = useMemo(() => {
    if (menu === null || state === null) return [];
    const ids = menu.on.type === "node" ? nodeActions : menu.on.type === "edge" ? edgeActions : canvasActions;
    const commands = actionEntries(ids, actions, state, () => true);
    const isAnnotation = menu.on.type === "node" && state.design.annotations.has(menu.on.id);
    const hasStyles = isAnnotation && requireEditable(state) === null;
    return hasStyles ? [...styleMenus(tools.session, selectedItems(state)), ...commands] : commands;
  }, [tools, menu, state, actions]);
  return (
    <MenuAtPoint
      point={menu?.point ?? null}
      label="Context menu"
      items={items}
      onClose={() => {
        tools.canvas.setState({ menu: null });
        if (menu !== null && (menu.on.type === "node" || menu.on.type === "edge")) focusItem(menu.on.id);
      }}
    />
  );
}
