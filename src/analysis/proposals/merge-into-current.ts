import { kindDirectory as kinds } from "#library/catalog.ts";
import { hasSubjects } from "#src/core/design/accepted-findings.ts";
import { applyChange } from "#src/core/design/change.ts";
import { mapRecords, omit } from "#src/core/design/commands/command-result.ts";
import { removeItems, withoutDependents } from "#src/core/design/commands/remove-items.ts";
import type { Annotation, Design, DesignNode } from "#src/core/design/document.ts";
import { checkEditedDesign, type RecordError } from "#src/core/design/file/check-edited-design.ts";
import { isOnCanvas } from "#src/core/design/ids.ts";
import { type ProposedChange, type ProposedTable, proposedTables } from "#src/core/design/proposals/proposal.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { type SkipDescriber, skipDescriber } from "./describe-skipped.ts";
import { matchAddedRecords } from "./match-added-records.ts";
import { type ProposedRecord, recordsIn, tableIn, withTableChange } from "./proposed-records.ts";
import { isUserEdit, rebaseRecords } from "./rebase-records.ts";
import { withScaledSplits } from "./scale-splits.ts";

export interface MergedDesign {
  readonly design: Design;
  readonly skipped: readonly string[];
}

interface Culprit {
  readonly table: ProposedTable;
  readonly record: ProposedRecord;
}

/**
 * Applies a change to a design that was edited since, or a change that was written by hand. The result is valid, but its
 * guesses are outdated.
 */
export function mergeIntoCurrent(current: Design, proposed: ProposedChange): MergedDesign {
  const matched = matchAddedRecords(current, proposed);
  const describe = skipDescriber(current, matched);
  const rebased = rebaseRecords(current, withScaledSplits(current, matched), describe);
  const skipped = [...rebased.skipped];
  let { change } = rebased;
  // Each round returns or drops a record.
  for (;;) {
    // Removed components stay for now, so that what they have gained since can go with them.
    const kept = recordsIn(change, "nodes").filter(({ after }) => after !== undefined);
    const applied = applyChange(current, withTableChange(change, "nodes", { records: kept }));
    const repaired = withoutBrokenReferences(current, applied);
    const [error = findOrphanedRisk(current, repaired, change)] = checkEditedDesign(current, repaired, kinds);
    if (error === undefined) {
      const ids = idsOf(recordsIn(change, "nodes").filter(({ after }) => after === undefined));
      const design = valueOrNull(removeItems(repaired, { ids, children: "lift" })) ?? repaired;
      return { design, skipped: [...skipped, ...describeRepairs(change, applied, repaired, describe)] };
    }
    const culprit = findCulprit(change, repaired, error);
    if (culprit === undefined) return { design: current, skipped: [`Can't apply any change: ${reasonOf(error)}`] };
    const { table, record } = culprit;
    skipped.push(describe(table, record, reasonOf(error)));
    change = withTableChange(change, table, { records: recordsIn(change, table).filter((other) => other !== record) });
  }
}

/** The accepted risk of a deleted item stays in a design, but is hidden. A change to it would show its title. */
function findOrphanedRisk(current: Design, merged: Design, { decisions }: ProposedChange): RecordError | undefined {
  const orphan = decisions?.records.find(({ before, after = before }) =>
    [current, merged].every((design) => after !== undefined && !hasSubjects(design, after)),
  );
  if (orphan === undefined) return undefined;
  return {
    code: "missing-reference",
    path: [],
    message: "",
    expected: "",
    record: { table: "decisions", id: orphan.id },
  };
}

function reasonOf({ code, message, record }: RecordError): string {
  if (code !== "missing-reference") return `it conflicts with the current design. ${message}`;
  return record?.table === "edges" ? "one of its ends was deleted." : "it refers to a deleted item.";
}

/** Returns the changed record that has the error, or else the one that the invalid field refers to. */
function findCulprit(change: ProposedChange, design: Design, error: RecordError): Culprit | undefined {
  const all = proposedTables.flatMap((table) => recordsIn(change, table).map((record) => ({ table, record })));
  const own = all.find(({ table, record }) => table === error.record?.table && record.id === error.record.id);
  const referenced = referencedIds(design, error);
  return own ?? all.find(({ record }) => referenced.includes(record.id));
}

/** The ID is the value at the error's path, or the last key. */
function referencedIds(design: Design, { record, path }: RecordError): readonly string[] {
  const fields: unknown = record && design[record.table].get(record.id);
  const value = path.slice(2).reduce((inner, key) => Reflect.get(Object(inner), key), fields);
  return typeof value === "string" ? [value] : [String(path.at(-1))];
}

/** Clears the references to missing records as deleting those records would have. */
function withoutBrokenReferences(current: Design, design: Design): Design {
  const errors = checkEditedDesign(current, design, kinds).filter(({ code }) => code === "missing-reference");
  const missing = errors.flatMap((error) => referencedIds(design, error));
  const groupEnds = [...design.edges.values()].flatMap((edge) => edge.groupEnds ?? []);
  const removed = new Set([...missing, ...groupEnds].filter((id) => !isOnCanvas(design, id)));
  const removedJourneys = new Set(missing.filter((id) => !design.journeys.has(id)));

  /** The position was relative to the missing item, so a component is placed again. */
  function detach<Item extends DesignNode | Annotation>(item: Item): Item {
    const { parent, pinnedTo, ...rest } = item as Annotation;
    if (!removed.has(parent ?? pinnedTo ?? "")) return item;
    return ("kind" in item ? omit(rest, "position") : rest) as Item;
  }

  const detached = {
    ...design,
    nodes: mapRecords(design.nodes, detach),
    annotations: mapRecords(design.annotations, detach),
  };
  return withoutDependents(detached, removed, removedJourneys);
}

/** A view loses a deleted member, and a route a deleted call, in the current design too. */
function describeRepairs(change: ProposedChange, applied: Design, repaired: Design, describe: SkipDescriber): string[] {
  const tables = proposedTables.filter((table) => table !== "views");
  return tables.flatMap((table) =>
    recordsIn(change, table).flatMap((record) => {
      const [wanted, result] = [applied, repaired].map((design) => {
        const fields = tableIn(design, table).get(record.id);
        return fields && { ...fields, route: null };
      });
      if (wanted === undefined || (result !== undefined && !isUserEdit(wanted, result))) return [];
      if (result === undefined) return describe(table, record, "it refers to a deleted item.");
      return describe(table, { ...record, before: wanted }, "part of the change refers to a deleted item.");
    }),
  );
}
