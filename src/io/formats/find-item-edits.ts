import { filterKeys, hasKeys, keyBy } from "#src/core/util/collections.ts";
import { asRecord, asRecords, asString, type JsonRecord } from "../import/json-source.ts";
import type { Drawing } from "./drawing/drawing.ts";
import { assignIds, findElementsWithinBudget, withDisplayedName } from "./import-canvas.ts";

/** Each diagram has its own values for these. */
const layoutKeys: readonly string[] = ["size", "sourceSide", "targetSide", "labelAt"];

interface ItemEdits {
  readonly editsById: ReadonlyMap<string, JsonRecord>;
  readonly hasSkippedEdits: boolean;
}

/** Returns the text, styles, and links that the user changed on the components and connections of an exported page. */
export function findItemEdits(drawing: Drawing): ItemEdits {
  const editsById = new Map<string, JsonRecord>();
  const elements = findElementsWithinBudget({ ...drawing, hasOwners: true });
  if (elements === undefined) return { editsById, hasSkippedEdits: true };
  const items = [...elements.shapes.filter(({ isNote }) => !isNote), ...elements.arrows];
  const ids = assignIds(items);
  const drawnByKey = keyBy([...drawing.shapes, ...drawing.lines], ({ key }) => key);
  for (const item of items) {
    const stored = asRecord(drawnByKey.get(item.key)?.record);
    // A copy of a shape has the original's record.
    if (ids.get(item.key) !== stored["id"]) continue;
    const { name, description } = withDisplayedName(item, "kind" in stored && !("shape" in stored) ? stored["id"] : "");
    const edits = {
      ...filterKeys({ ...item.edits }, (key) => !layoutKeys.includes(key)),
      ...(name !== stored["name"] && { name }),
      ...(description !== stored["description"] && { description }),
    };
    if (!hasKeys(edits)) continue;
    // A line to a group stands for several connections.
    for (const { id } of asRecords(stored["exportedEdges"] ?? [stored])) editsById.set(asString(id), edits);
  }
  return { editsById, hasSkippedEdits: items.some(({ hasEditedDetails }) => hasEditedDetails) };
}
