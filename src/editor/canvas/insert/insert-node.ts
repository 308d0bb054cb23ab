import { kindDirectory } from "#library/catalog.ts";
import type { ComponentChoice } from "#src/core/component-api/component-search.ts";
import { insertInEdge } from "#src/core/design/commands/rewire-commands.ts";
import type { Command, Position } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { numberingOriginals } from "#src/editor/session/number-originals.ts";
import { isCallable, newCenterAt, newComponentSize } from "#src/editor/shared/components/node-creation.ts";
import type { NodeSuggestion } from "#src/editor/shared/components/node-suggestions.ts";
import { type CanvasTools, getSelectedEdge } from "../canvas-context.ts";
import {
  addBetween,
  findEdgeAt,
  findFreeCenterInColumn,
  formatInsertionLabel,
  secondHalfId,
} from "../edges/edge-insertion.ts";
import { getObstacleBoxes } from "../placement/drop-positions.ts";
import { createConnectedNode, type NextPlacement } from "../placement/place-node.ts";
import { startEditing } from "../text/start-editing.ts";

/**
 * Inserts a new node into the edge under a point (canvas units) and starts renaming it. Returns false if there's no
 * edge or the node can't receive calls.
 */
export function insertNewNode(tools: CanvasTools, nodeSpec: ComponentChoice, center: Position): boolean {
  const id = isCallable(nodeSpec.kind) ? findEdgeAt(tools.canvas.getState().routes, center) : null;
  return id !== null && insertChoice(tools, id, { center: findCenterOnLine(tools, center) }, { component: nodeSpec });
}

function findCenterOnLine(tools: CanvasTools, point: Position): Position {
  const design = tools.session.getDiagram();
  return findFreeCenterInColumn(getObstacleBoxes(tools), newCenterAt(design, point), newComponentSize(design));
}

/** Opens the picker for inserting a node into the selected edge. Returns false if no edge is selected. */
export function openInsertPicker(tools: CanvasTools): boolean {
  const { canvas, session } = tools;
  const edge = getSelectedEdge(session.getState());
  const route = canvas.getState().routes.get(edge?.id ?? "");
  if (edge === null || route === undefined) return false;
  const center = findCenterOnLine(tools, route.label);
  canvas.setState({ next: { from: edge.source, placement: { center }, insertEdgeId: edge.id } });
  return true;
}

/** Inserts the chosen node into an edge as one undo step. Returns false if the edit is rejected. */
export function insertChoice(
  tools: CanvasTools,
  id: string,
  placement: NextPlacement,
  choice: NodeSuggestion["selection"],
): boolean {
  const { session } = tools;
  const insertion = planInsertion(tools, id, placement, choice);
  if (insertion === null || !session.runOrNotify(insertion.label, insertion.command, null)) return false;
  if ("existingId" in choice) return true;
  session.setTool("select");
  session.select([insertion.nodeId], []);
  startEditing(tools, insertion.nodeId);
  return true;
}

/** Returns a preview of the design with the chosen node inserted, or null if the insertion is invalid. */
export function planInsertion(
  tools: CanvasTools,
  id: string,
  placement: NextPlacement,
  choice: NodeSuggestion["selection"],
): Insertion | null {
  const design = tools.session.getDiagram();
  const node =
    "existingId" in choice
      ? design.nodes.get(choice.existingId)
      : createConnectedNode(tools, design.edges.get(id)?.source ?? "", choice.component, placement, choice.name);
  if (!node) return null;
  const args = { id, secondId: secondHalfId(design, id, node.id), kinds: kindDirectory };
  return {
    nodeId: node.id,
    label: formatInsertionLabel(design, recordName(node), id),
    command: (current) =>
      "existingId" in choice
        ? insertInEdge(current, { ...args, node: node.id })
        : numberingOriginals(addBetween)(current, { ...args, node }),
  };
}

interface Insertion {
  readonly nodeId: string;
  readonly label: string;
  readonly command: Command<null>;
}
