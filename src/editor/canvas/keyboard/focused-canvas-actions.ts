import type { Action } from "#src/editor/session/actions.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { selectedCaller } from "#src/editor/shared/components/node-creation.ts";
import { plainKind } from "#src/editor/shared/components/node-suggestions.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { isContainerKind } from "../canvas-store.ts";
import { handleArrowKey } from "./arrow-keys.ts";

const noKeys = { ctrlKey: false, metaKey: false, altKey: false, shiftKey: false };

/** Actions whose keys work only while the canvas has focus, because lists and fields use the same keys. */
export function focusedCanvasActions(tools: CanvasTools): readonly Action[] {
  const { session } = tools;

  return [
    {
      id: "next-part",
      name: "Add next component",
      group: "edit",
      browserShortcuts: ["Ctrl+arrow"],
      keywords: ["connect", "after", "call"],
      disabledReason: requireCaller,
      run: () => void handleArrowKey(tools, { ...noKeys, ctrlKey: true }, "right"),
    },
    {
      id: "change-kind",
      name: "Change component type",
      group: "edit",
      browserShortcuts: ["Shift+Enter"],
      keywords: ["kind", "type", plainKind],
      disabledReason: requireCaller,
      run: () => {
        const node = selectedCaller(session.getState());
        if (node !== null) openKindPicker(tools, node.id);
      },
    },
    {
      id: "follow-arrow",
      name: "Select next connected component",
      group: "view",
      browserShortcuts: ["Alt+arrow"],
      keywords: ["walk", "select"],
      disabledReason: requireCaller,
      run: () => void handleArrowKey(tools, { ...noKeys, altKey: true }, "right"),
    },
    {
      id: "nudge",
      name: "Nudge by 1 px (8 px with Shift)",
      group: "arrange",
      browserShortcuts: ["arrow", "Shift+arrow"],
      disabledReason: requireNode,
      run: () => void handleArrowKey(tools, noKeys, "right"),
    },
  ];
}

/** Opens the kind picker for a node. Does nothing for containers and annotations. */
export function openKindPicker({ canvas, session }: CanvasTools, id: string): void {
  const node = session.getDiagram().nodes.get(id);
  if (node !== undefined && !isContainerKind(node.kind)) canvas.setState({ kindPickerNodeId: id });
}

export const requireNode = ({ selectedNodes }: SessionState) =>
  selectedNodes.size === 0 ? "No component is selected." : null;

export const requireCaller = (state: SessionState) =>
  selectedCaller(state) === null ? "Select one component first." : null;
