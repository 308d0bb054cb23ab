import { useMemo } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { connectNodes } from "#src/core/design/commands/edge-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { addConnectedNode, newEdge } from "#src/editor/shared/components/node-creation.ts";
import { NodeSuggestionList } from "#src/editor/shared/components/node-suggestion-list.tsx";
import { type NodeSuggestion, suggestNextNodes } from "#src/editor/shared/components/node-suggestions.ts";
import { setPreview } from "#src/editor/ui-store/canvas-slices.ts";
import { type CanvasTools, useCanvas, useCanvasTools } from "../canvas-context.ts";
import type { NextNodeRequest } from "../canvas-state.ts";
import { nameOf } from "../canvas-store.ts";
import { connect } from "../edges/connect-gesture.ts";
import { focusItem } from "../focus.ts";
import { createConnectedNode, placeConnectedNode } from "../placement/place-node.ts";
import { revealWithDiagram } from "../reveal-items.ts";
import { AnchoredPopover } from "./anchored-popover.tsx";
import { insertChoice, previewInsertion } from "./insert-node.ts";

/** Suggests the next downstream node. The list opens below a preview of the node that Enter would add. */
export function NextNodePicker() {
  const step = useCanvas((state) => state.next);
  return step === null ? null : <OpenNextNodePicker step={step} />;
}

function OpenNextNodePicker({ step }: { readonly step: NextNodeRequest }) {
  const tools = useCanvasTools();
  const { canvas, session } = tools;
  const { from } = step;
  const { design } = session.store.getState();
  const anchorBox = useMemo(() => revealGhostBox(tools, step), [tools, step]);
  const close = () => canvas.setState({ next: null });

  function addChoice({ selection }: NodeSuggestion): void {
    close();
    if (step.insertEdgeId !== undefined) insertChoice(tools, step.insertEdgeId, step.placement, selection);
    else if ("existingId" in selection) connect(session, { from }, selection.existingId);
    else placeConnectedNode(tools, from, selection.component, step.placement, selection.name);
  }

  return (
    <AnchoredPopover
      label={`Add a component after ${nameOf(design, from)}`}
      box={anchorBox}
      onClose={() => {
        close();
        focusItem(from);
      }}
    >
      <NodeSuggestionList
        heading={`Suggested after ${nameOf(design, from)}`}
        find={(query) => suggestNextNodes(design, from, query)}
        onHighlight={(choice) => setPreview(session, choice === null ? null : previewChoice(tools, step, choice))}
        onSelect={addChoice}
      />
    </AnchoredPopover>
  );
}

/** Returns the box of the new node and scrolls it into view. */
function revealGhostBox(tools: CanvasTools, { from, placement }: NextNodeRequest): Box {
  const node = createConnectedNode(tools, from, { kind: "service" }, placement);
  const parent = tools.canvas.getState().boxes.get(node?.parent ?? "");
  const position = node?.position ?? { x: 0, y: 0 };
  const box = { x: position.x + (parent?.x ?? 0), y: position.y + (parent?.y ?? 0), ...nodeSize };
  if (typeof placement === "string") revealWithDiagram(tools, box, true);
  else tools.view.reveal(box, true);
  return box;
}

function previewChoice(
  tools: CanvasTools,
  { from, placement, insertEdgeId }: NextNodeRequest,
  { selection }: NodeSuggestion,
): Design | null {
  const { design } = tools.session.store.getState();
  if (insertEdgeId !== undefined) return previewInsertion(tools, insertEdgeId, placement, selection);
  if ("existingId" in selection) {
    const connected = connectNodes(design, { edge: newEdge(design, from, selection.existingId), kinds: kindDirectory });
    return connected.ok ? connected.value : null;
  }
  const node = createConnectedNode(tools, from, selection.component, placement, selection.name);
  const added = node === null ? null : addConnectedNode(design, { node, source: from });
  return added?.ok === true ? added.value : null;
}
