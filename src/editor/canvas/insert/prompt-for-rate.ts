import { kindDirectory } from "#library/catalog.ts";
import { connectNodes } from "#src/core/design/commands/edge-commands.ts";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import type { Command, DesignNode, Position } from "#src/core/design/document.ts";
import { topLeftOf } from "#src/core/design/geometry/box.ts";
import { ancestorsOf } from "#src/core/design/queries.ts";
import { withoutShapes } from "#src/core/design/style/shapes.ts";
import { createNode, newComponentSize, newEdge } from "#src/editor/shared/components/node-creation.ts";
import { findClient } from "#src/editor/shared/journeys/journey-actions.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { findFreePositionNextTo } from "../directional-navigation.ts";
import { findFreeCenter } from "../placement/drop-positions.ts";
import { boundsOfItems, revealWithDiagram } from "../reveal-items.ts";
import { findEntryComponent } from "./entry-component.ts";

/** The space that the rate prompt needs below its client, in canvas units. */
const promptHeight = 126;

/** Focuses the request rate prompt of the design's client. Adds a client first if there is none. */
export function promptForRate(tools: CanvasTools): void {
  const { canvas, session } = tools;
  const client = findClient(session.getDiagram()) ?? addClient(tools);
  if (client === null) return;
  session.setMetricsVisibility("auto");
  session.select([client], []);
  canvas.setState({ ratePromptId: client });
  const box = boundsOfItems(tools, [client]);
  if (box !== null) revealWithDiagram(tools, { ...box, height: box.height + promptHeight }, true);
}

/** Adds a client in front of the entry component. Returns its ID, or null if the edit is rejected. */
function addClient(tools: CanvasTools): string | null {
  const design = tools.session.getDiagram();
  const entry = findEntryComponent(withoutShapes(design));
  const client = createNode(design, { kind: "client" }, findClientPosition(tools, entry), null);
  return tools.session.runOrNotify(`Add ${client.name}`, addCaller, { client, entry }) ? client.id : null;
}

/** Returns a free position to the left of the entry component, outside any group that contains it. */
function findClientPosition(tools: CanvasTools, entry: string | null): Position {
  const { boxes } = tools.canvas.getState();
  const entryBox = boxes.get(entry ?? "");
  const design = tools.session.getDiagram();
  const size = newComponentSize(design);
  if (entry === null || entryBox === undefined) return topLeftOf(findFreeCenter(tools, size), size);
  const { x } = boundsOfItems(tools, ancestorsOf(design, entry)) ?? entryBox;
  const obstacles = [...boxes].flatMap(([id, box]) => (design.annotations.get(id)?.type === "frame" ? [] : [box]));
  return findFreePositionNextTo(obstacles, { ...entryBox, x }, "left", size);
}

const addCaller: Command<{ readonly client: DesignNode; readonly entry: string | null }> = (
  design,
  { client, entry },
) => {
  const added = addNode(design, { node: client, kinds: kindDirectory });
  if (!added.ok || entry === null) return added;
  return connectNodes(added.value, { edge: newEdge(added.value, client.id, entry), kinds: kindDirectory });
};
