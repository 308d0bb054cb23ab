import { useMemo } from "react";
import { openRisksOfCard } from "#src/analysis/risks/open-risks.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { type Action, requireEditable } from "#src/editor/session/actions.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { isCallable, pendingComponent, selectedCaller } from "#src/editor/shared/components/node-creation.ts";
import { showLogos } from "#src/editor/shared/components/use-logo.ts";
import { showFindingsOf } from "#src/editor/ui-store/pane-slices.ts";
import { showAllNumbers } from "#src/editor/ui-store/preferences.ts";
import { useRegisteredActions } from "#src/editor/ui-store/use-session.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import { groupActions } from "../groups/group-actions.ts";
import { copyToClipboard, cutToClipboard, pasteFromClipboard, pasteTextFromClipboard } from "../insert/clipboard.ts";
import { sizeActions } from "../nodes/size-actions.ts";
import { placeConnectedNode, placeNodeInView } from "../placement/place-node.ts";
import { chooseNextDirection } from "../placement/placement-area.ts";
import { allItemIds, boundsOfItems, fitToItems } from "../reveal-items.ts";
import { startEditing } from "../text/start-editing.ts";
import { grid, snapping, wheelZooms } from "./canvas-preferences.ts";
import { edgeActions } from "./edge-actions.ts";
import { focusedCanvasActions, requireCaller, requireNode } from "./focused-canvas-actions.ts";
import { toolActions } from "./tool-actions.ts";

const requireSelection = ({ selectedNodes, selectedEdges }: SessionState) =>
  selectedNodes.size + selectedEdges.size === 0 ? "Nothing is selected." : null;

/** Any single item can be renamed, except a freehand drawing. */
const requireRenamable = ({ diagram, selectedNodes, selectedEdges }: SessionState) => {
  const [only, ...others] = [...selectedNodes, ...selectedEdges];
  const isDrawing = diagram.annotations.get(only ?? "")?.type === "freehand";
  return only === undefined || others.length > 0 || isDrawing
    ? "Select one component, connection, or note first."
    : null;
};
const requireChosenComponent = ({ tool }: SessionState) =>
  pendingComponent(tool) === null ? "Choose a component in the component palette first." : null;

/** Registers the canvas actions for menus, the command palette, and keyboard shortcuts. */
export function useCanvasActions(tools: CanvasTools): void {
  const actions = useMemo(() => canvasActions(tools), [tools]);
  useRegisteredActions(actions);
}

function canvasActions(tools: CanvasTools): readonly Action[] {
  const { canvas, session, view } = tools;
  const state = session.getState;
  const firstSelectedNode = () => [...state().selectedNodes][0] ?? null;
  return [
    {
      id: "zoom-in",
      name: "Zoom in",
      group: "view",
      shortcuts: ["Ctrl+=", "Ctrl+Plus"],
      run: () => view.zoomBy(1.25),
    },
    {
      id: "zoom-out",
      name: "Zoom out",
      group: "view",
      shortcuts: ["Ctrl+-"],
      run: () => view.zoomBy(0.8),
    },
    {
      id: "zoom-natural",
      name: "Zoom to 100%",
      group: "view",
      shortcuts: ["Ctrl+0"],
      run: () => view.zoomTo(1),
    },
    {
      id: "wheel",
      name: "Zoom with mouse wheel",
      group: "view",
      keywords: ["mouse", "scroll", "zoom with the wheel"],
      isOn: wheelZooms.isOn,
      run: wheelZooms.toggle,
    },
    {
      id: "grid",
      name: "Show grid",
      group: "view",
      shortcuts: ["Ctrl+'"],
      keywords: ["grid", "background"],
      isOn: grid.isOn,
      run: grid.toggle,
    },
    {
      id: "show-all-numbers",
      name: "Show all numbers",
      group: "view",
      keywords: ["rates", "utilization", "labels", "quiet"],
      isOn: showAllNumbers.isOn,
      run: showAllNumbers.toggle,
    },
    {
      id: "logos",
      name: "Show logos",
      group: "view",
      keywords: ["logo", "icon", "brand", "trademark"],
      isOn: showLogos.isOn,
      run: showLogos.toggle,
    },
    {
      id: "snapping",
      name: "Snap to objects",
      group: "arrange",
      shortcuts: ["Alt+S"],
      keywords: ["snap", "snapping", "grid", "guides", "align"],
      isOn: snapping.isOn,
      run: snapping.toggle,
    },
    {
      id: "fit",
      name: "Zoom to fit",
      group: "view",
      shortcuts: ["Shift+1"],
      keywords: ["fit", "zoom", "overview"],
      disabledReason: () => (allItemIds(tools).length === 0 ? "The design is empty." : null),
      run: () => fitToItems(tools, allItemIds(tools)),
    },
    {
      id: "fit-selection",
      name: "Zoom to selection",
      group: "view",
      shortcuts: ["Shift+2"],
      keywords: ["fit", "zoom"],
      disabledReason: requireSelection,
      run: () => {
        // Limit the zoom to 100% so that a single node keeps its surroundings in view.
        fitToItems(tools, selectedBoxIds(state()), { maxZoom: 1 });
        // Move keyboard focus to the node if it's the only one selected.
        const { selectedNodes } = state();
        const only = selectedNodes.size === 1 ? firstSelectedNode() : null;
        if (only !== null) focusItem(only);
      },
    },
    {
      id: "connect",
      name: "Connect to component",
      group: "edit",
      keywords: ["edge", "arrow", "line", "call"],
      disabledReason: requireCaller,
      run: () => {
        const from = firstSelectedNode();
        if (from !== null) canvas.setState({ picker: { type: "target", from } });
      },
    },
    {
      id: "move-into",
      name: "Move to group",
      group: "edit",
      shortcuts: ["Ctrl+Shift+M"],
      keywords: ["region", "zone", "network", "boundary", "parent", "move"],
      disabledReason: requireNode,
      run: () => canvas.setState({ picker: { type: "container" } }),
    },
    {
      id: "rename",
      name: "Rename",
      group: "edit",
      shortcuts: ["F2"],
      browserShortcuts: ["Enter"],
      keywords: ["rename", "name", "label"],
      disabledReason: (current) => requireRenamable(current) ?? requireEditable(current),
      run() {
        const [id] = [...state().selectedNodes, ...state().selectedEdges];
        if (id !== undefined) startEditing(tools, id);
      },
    },
    ...edgeActions(tools),
    {
      id: "show-findings",
      name: "Show risks for component",
      group: "panes",
      shortcuts: ["Shift+F"],
      keywords: ["risks", "problems", "badge"],
      disabledReason: (current) => {
        const [only, ...others] = current.selectedNodes;
        if (only === undefined || others.length > 0 || !current.design.nodes.has(only))
          return "Select one component first.";
        const risks = openRisksOfCard(current.report?.risks, canvas.getState().groups, only);
        return risks.length > 0 ? null : "This component has no risks.";
      },
      run: () => showFindingsOf(session, firstSelectedNode()),
    },
    {
      id: "copy",
      name: "Copy",
      group: "edit",
      browserShortcuts: ["Ctrl+C"],
      disabledReason: requireNode,
      run: () => void copyToClipboard(session),
    },
    {
      id: "cut",
      name: "Cut",
      group: "edit",
      browserShortcuts: ["Ctrl+X"],
      disabledReason: requireNode,
      run: () => void cutToClipboard(session),
    },
    {
      id: "paste",
      name: "Paste",
      group: "edit",
      browserShortcuts: ["Ctrl+V"],
      run: () => void pasteFromClipboard(tools),
    },
    {
      id: "paste-words",
      name: "Paste as plain text",
      group: "edit",
      browserShortcuts: ["Ctrl+Shift+V"],
      keywords: ["note", "text"],
      run: () => void pasteTextFromClipboard(tools),
    },
    ...focusedCanvasActions(tools),
    ...sizeActions(tools),
    ...toolActions(tools),
    ...groupActions(session),
    {
      id: "place-armed",
      name: "Add chosen component at center",
      group: "tools",
      disabledReason: requireChosenComponent,
      run: () => {
        const nodeSpec = pendingComponent(state().tool);
        if (nodeSpec !== null) placeNodeInView(tools, nodeSpec);
      },
    },
    {
      id: "place-armed-after",
      name: "Add chosen component after selection",
      group: "tools",
      disabledReason: requireChosenComponent,
      run: () => {
        const nodeSpec = pendingComponent(state().tool);
        if (nodeSpec === null) return;
        const caller = selectedCaller(state());
        if (caller === null || !isCallable(nodeSpec.kind)) {
          placeNodeInView(tools, nodeSpec);
          return;
        }
        session.setTool("select");
        placeConnectedNode(tools, caller.id, nodeSpec, chooseNextDirection(tools, caller.id));
      },
    },
    {
      id: "go-to-selection",
      name: "Scroll to selection",
      group: "view",
      disabledReason: requireSelection,
      run: () => {
        const box = boundsOfItems(tools, selectedBoxIds(state()));
        if (box !== null) view.reveal(box);
      },
    },
  ];
}

function selectedBoxIds({ diagram, selectedNodes, selectedEdges }: SessionState): readonly string[] {
  const ends = lookUpAll(diagram.edges, [...selectedEdges]).flatMap(({ source, target }) => [source, target]);
  return [...selectedNodes, ...ends];
}
