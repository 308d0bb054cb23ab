import { kindDirectory as kinds } from "#library/catalog.ts";
import { shiftItems } from "#src/core/design/commands/shift-items.ts";
import type { Design, Position } from "#src/core/design/document.ts";
import { isLocked } from "#src/core/design/queries.ts";
import { findById } from "#src/core/util/collections.ts";
import { gridStep } from "../alignment.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { isCard, isContainerKind, nameOf } from "../canvas-store.ts";
import { outermost } from "../containers.ts";
import { type Direction, findNeighborInDirection, stepOf } from "../directional-navigation.ts";
import { storedPositionAfterMove } from "../edges/arrow-nodes.ts";
import { focusItem } from "../focus.ts";
import { findDraggedFrameContents } from "../frame-contents.ts";
import { openInsertPicker } from "../insert/insert-node.ts";
import { resizeByKey } from "../nodes/size-actions.ts";

/**
 * Handles an arrow key. Alone it nudges the selection, with Ctrl it adds a node in that direction, and with Alt it
 * selects the neighboring node. Alt+Shift resizes. Ctrl+Right on a selected edge inserts a node.
 * Returns false if the key isn't handled.
 */
export function handleArrowKey(
  tools: CanvasTools,
  event: Pick<KeyboardEvent, "ctrlKey" | "metaKey" | "altKey" | "shiftKey">,
  direction: Direction,
): boolean {
  const { diagram, selectedNodes } = tools.session.getState();
  const [first] = selectedNodes;
  const isCommand = event.ctrlKey || event.metaKey;
  if (first === undefined) return isCommand && !event.shiftKey && direction === "right" && openInsertPicker(tools);
  if (isCommand && event.shiftKey) return false;
  if (isCommand) {
    const caller = diagram.nodes.get(first);
    if (caller === undefined || isContainerKind(caller.kind)) tools.session.notify("info", "Select a component first.");
    else tools.canvas.setState({ next: { from: first, placement: direction } });
  } else if (event.altKey && event.shiftKey) resizeByKey(tools, direction);
  else if (event.altKey) selectNeighbor(tools, first, direction);
  else nudge(tools, direction, event.shiftKey ? gridStep : 1);
  return true;
}

function selectNeighbor({ canvas, session, view }: CanvasTools, from: string, direction: Direction): void {
  const { boxes, groups } = canvas.getState();
  const { design } = groups;
  const candidates = new Map(
    [...boxes].filter(([id]) => {
      const node = design.nodes.get(id);
      return id === from || (node !== undefined && isCard(node));
    }),
  );
  const next = findNeighborInDirection(design, candidates, from, direction);
  const box = boxes.get(next ?? "");
  if (next === null || box === undefined) return;
  session.select([next], []);
  view.reveal(box);
  focusItem(next);
}

interface Nudge {
  readonly selection: ReadonlySet<string>;
  readonly frameContents: readonly string[];
}

/** The nudge that gave each diagram. Through a run of nudges, a frame keeps its contents and ignores what it passes. */
const lastNudges = new WeakMap<Design, Nudge>();

function nudge({ session, canvas }: CanvasTools, direction: Direction, distance: number): void {
  const { diagram, selectedNodes } = session.getState();
  const step = stepOf(direction);
  const ids = outermost(diagram, selectedNodes).filter((id) => !isLocked(diagram, id));
  const last = lastNudges.get(diagram);
  const frameContents =
    last?.selection === selectedNodes
      ? last.frameContents
      : findDraggedFrameContents(diagram, canvas.getState().boxes, ids);
  const positions = new Map<string, Position>();
  for (const id of outermost(diagram, [...ids, ...frameContents])) {
    const node = findById(canvas.getState().nodes, id);
    if (node === undefined) continue;
    const { x, y } = node.position;
    positions.set(
      id,
      storedPositionAfterMove(node, node.position, { x: x + step.x * distance, y: y + step.y * distance }),
    );
  }
  const subject = ids.length === 1 ? nameOf(diagram, ids[0] ?? "") : `${ids.length} components`;
  session.runOrNotify(`Move ${subject}`, shiftItems, { positions, kinds }, `nudge ${ids.join(" ")}`);
  lastNudges.set(session.getDiagram(), { selection: selectedNodes, frameContents });
}
