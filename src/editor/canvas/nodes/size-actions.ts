import { defaultCardSize, hasOwnSize, resizeItem } from "#src/analysis/editing/drawing/resize-item.ts";
import { annotationLabels } from "#src/core/design/annotations.ts";
import { nodeName } from "#src/core/design/names.ts";
import { canvasItem, isLocked } from "#src/core/design/queries.ts";
import { required } from "#src/core/util/required.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { describeItems } from "#src/editor/session/describe-items.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { selectedCaller } from "#src/editor/shared/components/node-creation.ts";
import { expandedNodeSlice } from "#src/editor/shared/shard-view.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { gridStep } from "../alignment.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { type Direction, stepOf } from "../directional-navigation.ts";
import { descriptionKey, startEditing } from "../text/start-editing.ts";

export function unlockedSelection({ diagram, selectedNodes }: SessionState): readonly string[] {
  return [...selectedNodes].filter((id) => !isLocked(diagram, id));
}

/** Returns the reason that no selected item can be resized, or null if one can. */
export function resizeBlocker(session: Session): string | null {
  const state = session.getState();
  const { diagram, selectedNodes, saveState } = state;
  if (saveState.state === "read-only") return saveState.message;
  if (selectedNodes.size === 0) return "Select an item first.";
  const ids = unlockedSelection(state);
  if (ids.length === 0) return "Unlock it first.";
  // The canvas then shows other positions than the design has.
  if (uiStore(session).get(expandedNodeSlice) !== null) return "Collapse the shards first.";
  return ids.some((id) => hasOwnSize(canvasItem(diagram, id))) ? null : "This item can't be resized.";
}

export function resizeLabel(session: Session, id: string): string {
  const design = session.getDiagram();
  const annotation = design.annotations.get(id);
  return `Resize ${annotation ? annotationLabels[annotation.type] : nodeName(design, id)}`;
}

function selectedId(session: Session): string {
  const [id = ""] = session.getState().selectedNodes;
  return id;
}

/** Right and down enlarge each selected item by one grid step, and left and up shrink it. */
export function resizeByKey({ session, canvas }: CanvasTools, direction: Direction): void {
  const blocker = resizeBlocker(session);
  if (blocker !== null) {
    session.notify("info", blocker);
    return;
  }
  if (session.getState().selectedNodes.size > 1) {
    void growSelection(session, direction);
    return;
  }
  const design = session.getDiagram();
  const id = selectedId(session);
  const { width, height } = required(canvas.getState().boxes.get(id), "the selected item's box");
  const { x, y } = stepOf(direction);
  const isImage = design.annotations.get(id)?.type === "image";
  const step = isImage ? { x: x + y, y: ((x + y) * height) / width } : { x, y };
  const size = { width: width + step.x * gridStep, height: height + step.y * gridStep };
  session.runOrNotify(resizeLabel(session, id), resizeItem, { id, size }, `resize ${id}`);
}

async function growSelection(session: Session, direction: Direction): Promise<void> {
  const ids = unlockedSelection(session.getState());
  const { growItems, resizeItems } = await import("#src/analysis/editing/drawing/resize-items.ts");
  const { x, y } = stepOf(direction);
  const design = session.getDiagram();
  const boxes = growItems(design, ids, { x: x * gridStep, y: y * gridStep });
  session.runOrNotify(`Resize ${describeItems(design, ids)}`, resizeItems, boxes, `resize ${ids.join(" ")}`);
}

export function sizeActions(tools: CanvasTools): readonly Action[] {
  const { session } = tools;
  const requireCard: Action["disabledReason"] = (state) =>
    selectedCaller(state) === null ? "Select one component first." : resizeBlocker(session);
  return [
    {
      id: "resize",
      name: "Resize by 8 px",
      group: "arrange",
      browserShortcuts: ["Alt+Shift+arrow"],
      keywords: ["width", "height"],
      disabledReason: () => resizeBlocker(session),
      run: () => resizeByKey(tools, "right"),
    },
    {
      id: "reset-size",
      name: "Reset size",
      group: "arrange",
      disabledReason: (state) =>
        requireCard(state) ?? (selectedCaller(state)?.size ? null : "It has the default size."),
      run: () => {
        const node = required(selectedCaller(session.getState()), "the selected component");
        session.runOrNotify("Reset size", resizeItem, { id: node.id, size: defaultCardSize(node) });
      },
    },
    {
      id: "edit-description",
      name: "Edit description",
      group: "edit",
      keywords: ["subtitle", "details"],
      disabledReason: requireCard,
      run: () => startEditing(tools, selectedId(session), descriptionKey(selectedId(session))),
    },
  ];
}
