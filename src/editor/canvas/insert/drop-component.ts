import type { ComponentChoice } from "#src/core/component-api/component-search.ts";
import type { Position } from "#src/core/design/document.ts";
import { overlaps } from "#src/core/design/geometry/box.ts";
import { addToDatabase, databaseAddition } from "#src/editor/shared/components/add-to-database.ts";
import type { CanvasTools } from "../canvas-context.ts";
import type { CanvasState } from "../canvas-state.ts";
import { placeNode } from "../placement/place-node.ts";
import { insertNewNode } from "./insert-node.ts";

/** Adds a component from the palette at a point (canvas units): to a database, into a connection, or on its own. */
export function dropComponent(tools: CanvasTools, choice: ComponentChoice, point: Position): void {
  if (dropOnDatabase(tools, choice.kind, point) || insertNewNode(tools, choice, point)) return;
  placeNode(tools, choice, point);
}

/** Adds a shard or replica to the database at a point. Returns false if there's none, or for other component types. */
export function dropOnDatabase(tools: CanvasTools, kind: string, point: Position): boolean {
  const drop = findDatabaseDrop(tools, kind, point);
  if (drop === null) return false;
  tools.session.setTool("select");
  return addToDatabase(tools.session, drop.id, kind);
}

/** Highlights the database, connection, or container that would receive a dropped component. */
export function previewDrop(tools: CanvasTools, kind: string, point: Position): void {
  if (previewDatabaseDrop(tools, kind, point)) tools.canvas.setState({ dropTarget: null, insertInto: null });
  else tools.canvas.dragOver(point);
}

/** Returns true if the component would become part of the database at the point. */
export function previewDatabaseDrop(tools: CanvasTools, kind: string, point: Position): boolean {
  const drop = findDatabaseDrop(tools, kind, point);
  const shown = tools.canvas.getState().databaseDrop;
  if (drop?.id !== shown?.id || drop?.label !== shown?.label) tools.canvas.setState({ databaseDrop: drop });
  return drop !== null;
}

export function clearDropPreview({ canvas }: CanvasTools): void {
  canvas.setState({ dropTarget: null, insertInto: null, databaseDrop: null });
}

function findDatabaseDrop(tools: CanvasTools, kind: string, point: Position): CanvasState["databaseDrop"] {
  const design = tools.session.getDesign();
  const pixel = { ...point, width: 1, height: 1 };
  for (const [id, box] of tools.canvas.getState().boxes) {
    const addition = overlaps(box, pixel) ? databaseAddition(design, id, kind) : null;
    if (addition !== null) return { id, label: addition.label };
  }
  return null;
}
