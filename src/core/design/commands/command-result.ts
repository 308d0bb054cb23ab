import type { GenericSchema } from "valibot";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { Design, Problem, Table, TableName } from "../document.ts";
import { checkId } from "../file/check-id.ts";
import { checkShape } from "../file/check-shape.ts";
import { checkValueLimits } from "../file/read-design-file.ts";
import {
  type Path,
  quote,
  toProblem,
  type ValidationError,
  type ValidationErrorList,
} from "../file/validation-error.ts";
import { isOnCanvas } from "../ids.ts";
import type { KindDirectory } from "../kind-directory.ts";

export type CommandResult = Result<Design, Problem>;

export function reject(error: ValidationError): CommandResult {
  return fail(toProblem(error));
}

/** Returns the first validation error, or the design from `build` if there are no errors. */
export function applyIfValid(errors: ValidationErrorList, build: () => Design): CommandResult {
  const [first] = errors.all;
  return first === undefined ? succeed(build()) : reject(first);
}

/** Returns a record's JSON path in the serialized file. An unknown ID maps to the end of the table. */
export function recordPath(design: Design, table: TableName, id: string): Path {
  const index = [...design[table].keys()].indexOf(id);
  return [table, index === -1 ? design[table].size : index];
}

const recordLabels: Readonly<Record<TableName, string>> = {
  journeys: "journey",
  nodes: "node",
  edges: "edge",
  annotations: "annotation",
  scenarios: "scenario",
  decisions: "decision",
  entities: "entity",
  endpoints: "endpoint",
  images: "image",
};

export function rejectUnknownId(table: TableName, id: string): CommandResult {
  const label = recordLabels[table];
  return reject({
    code: "missing-reference",
    path: [table],
    message: `Unknown ${label} ${quote(id)}.`,
    expected: `an existing ${label} ID`,
  });
}

/** Validates a record and returns the parsed result. If it's invalid, adds the errors to the list and returns null. */
export function checkRecord<Item>(
  schema: GenericSchema<unknown, Item>,
  item: Item,
  path: Path,
  errors: ValidationErrorList,
): Item | null {
  const unsafeError = checkValueLimits(item);
  if (unsafeError === null) return checkShape(schema, item, path, errors);
  errors.add({ ...unsafeError, path: [...path, ...unsafeError.path] });
  return null;
}

/** Validates a new record's schema, the uniqueness of its ID, and the table's size limit. */
export function checkNewRecord<Item extends { readonly id: string }>(
  design: Design,
  table: TableName,
  schema: GenericSchema<unknown, Item>,
  item: Item,
  limit: number,
  errors: ValidationErrorList,
): Item | null {
  const path = recordPath(design, table, "");
  const checked = checkRecord(schema, item, path, errors);
  if (checked === null) return null;
  const isDuplicate = isCanvasTable(table) ? isOnCanvas(design, item.id) : design[table].has(item.id);
  if (isDuplicate) {
    const message = `The ID ${quote(item.id)} is already in use.`;
    errors.add({ code: "duplicate-id", path: [...path, "id"], message, expected: "a unique ID" });
  }
  if (design[table].size >= limit) {
    const message = `The design already has ${limit} records in "${table}".`;
    errors.add({ code: "too-large", path: [table], message, expected: `at most ${limit}` });
  }
  return checked;
}

function isCanvasTable(table: TableName): boolean {
  return table === "nodes" || table === "edges" || table === "annotations";
}

/** Returns a new table with the record appended, or replaced in place if its ID exists. */
export function put<Item extends { readonly id: string }>(table: Table<Item>, item: Item): Table<Item> {
  return new Map(table).set(item.id, item);
}

export function without<Item>(table: Table<Item>, ids: ReadonlySet<string>): Table<Item> {
  const remaining = new Map<string, Item>();
  for (const [id, item] of table) {
    if (!ids.has(id)) remaining.set(id, item);
  }
  return remaining.size === table.size ? table : remaining;
}

export function omit<Item extends object, Key extends keyof Item>(item: Item, key: Key): Omit<Item, Key> {
  const { [key]: _omitted, ...rest } = item;
  return rest;
}

export function checkContainer(
  design: Design,
  parent: string | null | undefined,
  kinds: KindDirectory,
  path: Path,
  errors: ValidationErrorList,
): void {
  if (parent === null || parent === undefined) return;
  checkId(parent, path, design.nodes, "node", errors);
  const parentNode = design.nodes.get(parent);
  if (parentNode === undefined || kinds.isContainer(parentNode.kind)) return;
  errors.add({
    code: "not-allowed",
    path,
    message: `${quote(parent)} has type ${quote(parentNode.kind)}, which can't contain other components.`,
    expected: "a group ID",
  });
}
