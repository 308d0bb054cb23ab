import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { canonicalize } from "#src/core/design/file/canonical.ts";
import { isOnCanvas, nextId } from "#src/core/design/ids.ts";
import { type ProposedChange, type ProposedTable, proposedTables } from "#src/core/design/proposals/proposal.ts";
import { canvasTables } from "#src/core/design/queries.ts";
import { replaceIds } from "#src/core/design/removed/replace-ids.ts";
import { idsOf, indexById } from "#src/core/util/collections.ts";
import { type AnyRecord, addedIn, recordsIn, tableIn, withTableChange } from "./proposed-records.ts";

/** Each table comes after those that it refers to. */
const matchingOrder: readonly ProposedTable[] = [
  "nodes",
  "entities",
  "edges",
  "journeys",
  "annotations",
  "scenarios",
  "decisions",
  "endpoints",
  "views",
];

/** Records with the same identity are the same thing, added twice. */
function identityOf(table: ProposedTable, record: AnyRecord): string {
  const name = (record.name ?? record.id).toLowerCase();
  if (table === "nodes") return `${record.kind} ${name}`;
  if (table === "edges") return `${record.source} ${record.target}`;
  if (table === "journeys") return `${record.source} ${record.operation ?? "read"} ${name}`;
  if (table === "entities") return name;
  return JSON.stringify(canonicalize({ ...record, id: "" }, undefined));
}

/**
 * Stores a table's IDs if the change adds a second record of an identity, such as a parallel connection. The first then
 * can't be mistaken for one that the current design added later.
 */
export function withKnownIds(change: ProposedChange, current: Design, proposed: Design): ProposedChange {
  return proposedTables.reduce((result, table) => {
    const added = new Set(addedIn(change, table).map((record) => identityOf(table, record)));
    const records = added.size === 0 ? [] : [...tableIn(current, table).values()];
    if (!records.some((record) => added.has(identityOf(table, record)))) return result;
    return withTableChange(result, table, { order: { before: idsOf(records), after: [...proposed[table].keys()] } });
  }, change);
}

/**
 * Gives each added record the ID of the same thing in the current design, if that has added it too. Any other added
 * record whose ID is now in use gets a new one.
 */
export function matchAddedRecords(current: Design, proposed: ProposedChange): ProposedChange {
  const reserved = new Set(proposedTables.flatMap((table) => idsOf(recordsIn(proposed, table))));
  const { newIds: _newIds, ...sameForAll } = current;
  return matchingOrder.reduce((change, table) => {
    const known = new Set([...(change[table]?.order?.before ?? []), ...earlierIdsIn(change, table)]);
    const newIds = new Map<string, string>();
    for (const record of addedIn(change, table)) {
      const twin = findTwin(current, change, table, record, known);
      const isTaken = canvasTables.includes(table) ? isOnCanvas(current, record.id) : current[table].has(record.id);
      const id = twin?.id ?? (isTaken ? nextId(sameForAll, record.id, reserved) : record.id);
      known.add(id);
      reserved.add(id);
      if (id !== record.id) newIds.set(record.id, id);
    }
    return newIds.size === 0 ? change : withNewIds(change, table, newIds);
  }, proposed);
}

function earlierIdsIn(change: ProposedChange, table: ProposedTable): readonly string[] {
  return idsOf(recordsIn(change, table).filter(({ before }) => before !== undefined));
}

function findTwin(
  current: Design,
  change: ProposedChange,
  table: ProposedTable,
  record: AnyRecord,
  known: ReadonlySet<string>,
): AnyRecord | undefined {
  const identity = identityOf(table, record);
  const twins = [...tableIn(current, table).values()].filter(
    (other) => !known.has(other.id) && identityOf(table, other) === identity,
  );
  const twin = twins.find(({ id }) => id === record.id) ?? twins[0];
  if (twin === undefined || table !== "nodes") return twin;
  // Two components can have the same default name. They differ if they're connected to different things.
  const proposedEdges = recordsIn(change, "edges").flatMap(({ after }) => after ?? []);
  const own = neighborsOf(record.id, proposedEdges);
  const others = neighborsOf(twin.id, [...current.edges.values()]);
  return own.length === 0 || others.length === 0 || own.some((id) => others.includes(id)) ? twin : undefined;
}

function neighborsOf(id: string, edges: readonly AnyRecord[]): readonly string[] {
  return edges.flatMap(({ source = "", target = "" }) => [
    ...(source === id ? [target] : []),
    ...(target === id ? [source] : []),
  ]);
}

function withNewIds(change: ProposedChange, table: ProposedTable, newIds: ReadonlyMap<string, string>): ProposedChange {
  const afterTables = proposedTables.map((name) => [
    name,
    indexById(recordsIn(change, name).flatMap(({ after }) => after ?? [])),
  ]);
  const replaced = replaceIds({ ...emptyDesign(), ...Object.fromEntries(afterTables) }, [table], newIds);
  const replace = (id: string): string => newIds.get(id) ?? id;
  const renamed = proposedTables.reduce((result, name) => {
    const records = recordsIn(change, name).map((record) => {
      const id = name === table ? replace(record.id) : record.id;
      const after = record.after && tableIn(replaced, name).get(id);
      return after === undefined ? record : { ...record, id, after };
    });
    return withTableChange(result, name, { records });
  }, change);
  const order = change[table]?.order;
  return order ? withTableChange(renamed, table, { order: { ...order, after: order.after.map(replace) } }) : renamed;
}
