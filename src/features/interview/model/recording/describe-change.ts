import type { Change, TableChange } from "#src/core/design/change.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { endpointName, entityName, nodeName, recordName } from "#src/core/design/names.ts";
import { summarizeNames } from "#src/core/util/group-similar-rows.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { sameJson } from "#src/core/util/same-json.ts";

/**
 * Describes the most significant edit in a change for the timeline, such as "Added Link cache". `design` is the state
 * after the change.
 */
export function describeInterviewChange(change: Change, design: Design): string {
  const nodes = change.nodes?.records ?? [];
  const added = nodes.flatMap(({ before, after }) => (before === undefined ? (after ?? []) : []));
  if (added.length > 0) return `Added ${summarizeNames(added.map(recordName))}`;
  const removed = nodes.flatMap(({ before, after }) => (after === undefined ? (before ?? []) : []));
  if (removed.length > 0) return `Removed ${summarizeNames(removed.map(recordName))}`;
  const edgeText = describeFirstRecord(
    change.edges,
    ({ source, target }) => `the connection from ${nodeName(design, source)} to ${nodeName(design, target)}`,
  );
  if (edgeText !== null) return edgeText;
  const [{ before, after } = {}] = nodes;
  if (before !== undefined && after !== undefined) return describeNodeChange(before, after);
  if (change.journeys !== undefined) return "Changed a journey";
  return (
    describeFirstRecord(change.entities, (entity) => `the entity ${entityName(entity)}`) ??
    describeFirstRecord(change.endpoints, endpointName) ??
    describeFirstRecord(change.views, (view) => `the view ${recordName(view)}`) ??
    (change.annotations === undefined ? "Changed the design" : "Edited a note or sketch")
  );
}

function describeFirstRecord<Item>(
  table: TableChange<Item> | undefined,
  describe: (item: Item) => string,
): string | null {
  const [{ before, after } = {}] = table?.records ?? [];
  const item = after ?? before;
  if (item === undefined) return null;
  return `${before === undefined ? "Added" : after === undefined ? "Removed" : "Changed"} ${describe(item)}`;
}

function describeNodeChange(before: DesignNode, after: DesignNode): string {
  const name = recordName(after);
  const instances = after.settings?.["instances"];
  if (before.name !== after.name) return `Renamed a component to ${name}`;
  if (typeof instances === "number" && instances !== before.settings?.["instances"])
    return `Scaled ${name} to ${formatQuantity(instances, "instance")}`;
  if (before.reason !== after.reason) return `Edited the rationale for ${name}`;
  return sameJson({ ...before, position: null }, { ...after, position: null }) ? `Moved ${name}` : `Changed ${name}`;
}
