import { useMemo } from "react";
import { kindDirectory } from "#library/catalog.ts";
import type { CommandResult } from "#src/core/design/commands/command-result.ts";
import { connectNodes } from "#src/core/design/commands/edge-commands.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { translate, zeroPoint } from "#src/core/design/geometry/box.ts";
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
import { insertChoice, planInsertion } from "./insert-node.ts";

/** Suggests the next downstream node. The list opens below a preview of the node that Enter would add. */
export function NextNodePicker() {
  const step = useCanvas((state) => state.next);
  return step === null ? null : <OpenNextNodePicker step={step} />;
}

function OpenNextNodePicker({ step }: { readonly step: NextNodeRequest }) {
  const tools = useCanvasTools();
  const { canvas, session } = tools;
  const { from } = step;
  const design = session.getDiagram();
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
        onHighlight={(choice) => {
          const result = choice && previewChoice(tools, step, choice);
          setPreview(session, result?.ok ? result.value : null);
        }}
        onSelect={addChoice}
      />
    </AnchoredPopover>
  );
}

/** Returns the box of the new node and scrolls it into view. */
function revealGhostBox(tools: CanvasTools, { from, placement }: NextNodeRequest): Box {
  const node = createConnectedNode(tools, from, { kind: "service" }, placement);
  const parent = tools.canvas.getState().boxes.get(node?.parent ?? "");
  const box = { ...translate(node?.position ?? zeroPoint, parent ?? zeroPoint), ...(node?.size ?? nodeSize) };
  if (typeof placement === "string") revealWithDiagram(tools, box, true);
  else tools.view.reveal(box, true);
  return box;
}

function previewChoice(
  tools: CanvasTools,
  { from, placement, insertEdgeId }: NextNodeRequest,
  { selection }: NodeSuggestion,
): CommandResult | null {
  const design = tools.session.getDiagram();
  if (insertEdgeId !== undefined)
    return planInsertion(tools, insertEdgeId, placement, selection)?.command(design, null) ?? null;
  if ("existingId" in selection)
    return connectNodes(design, { edge: newEdge(design, from, selection.existingId), kinds: kindDirectory });
  const node = createConnectedNode(tools, from, selection.component, placement, selection.name);
  return node && addConnectedNode(design, { node, source: from });
}
