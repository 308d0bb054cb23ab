import { kindDirectory } from "#library/catalog.ts";
import { applyChange, type Change, type TableChange } from "#src/core/design/change.ts";
import type { Design, Problem, Table } from "#src/core/design/document.ts";
import { tableNames } from "#src/core/design/document.ts";
import { checkReferences } from "#src/core/design/file/check-references.ts";
import { checkShape, checkValueLimits } from "#src/core/design/file/check-shape.ts";
import { toFileProblem } from "#src/core/design/file/newer-release.ts";
import { parseJsonText } from "#src/core/design/file/parse-json-text.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { quote, type ValidationError, ValidationErrorList } from "#src/core/design/file/validation-error.ts";
import { limits } from "#src/core/design/limits.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { candidate, type Recording } from "../recording/recording.ts";
import type { InterviewEvent } from "../round/events.ts";
import { validateQuestionSpec } from "./read-question.ts";
import { storedRecordingSchema } from "./stored-schemas.ts";
import { upgradeRecording } from "./upgrade-recording.ts";

const bounds = { textLength: limits.textLength, values: 2_000_000 } as const;
/**
 * The maximum number of nodes, edges, and other records across all design versions. It bounds the time to validate
 * every version.
 */
const maxRecords = 2_000_000;

/**
 * Parses and validates an untrusted recording. An inconsistent event is reported as an error with its location and is
 * never repaired.
 */
export function readRecording(text: string): Result<Recording, readonly Problem[]> {
  const parsed = parseJsonText(text, bounds);
  if (!parsed.ok) return parsed;
  const { value, locate } = parsed.value;
  const reject = (errors: readonly ValidationError[]) =>
    fail(errors.map((error) => ({ ...toFileProblem(error), ...locate(error) })));
  const blocked = checkValueLimits(value, bounds.values);
  if (blocked !== null) return reject([blocked]);
  const errors = new ValidationErrorList();
  const file = checkShape(storedRecordingSchema, value, [], errors);
  if (file === null) return reject(errors.all);
  const start = readDesignValue(file.start, kindDirectory);
  if (!start.ok) return fail(start.problem.map((problem) => ({ ...problem, path: `$.start${problem.path.slice(1)}` })));
  const recording = upgradeRecording(file, start.value, kindDirectory);
  const validationErrors = [
    ...validateQuestionSpec(recording.question).map((error) => ({ ...error, path: ["question", ...error.path] })),
    ...validateEventLog(recording.start, recording.events),
  ];
  return validationErrors.length > 0 ? reject(validationErrors) : succeed(recording);
}

/** Replays the events and returns only the first error, because later errors would be side effects of it. */
export function validateEventLog(start: Design, events: readonly InterviewEvent[]): readonly ValidationError[] {
  const lastSeqByAuthor = new Map<string, number>();
  let design = start;
  let records = 0;
  for (const [index, event] of events.entries()) {
    const error = (
      message: string,
      expected: string,
      code: ValidationError["code"] = "bad-value",
    ): readonly ValidationError[] => [
      { code, path: ["events", index], message: `Event ${index + 1} ${message}`, expected },
    ];
    if (event.atMs < (events[index - 1]?.atMs ?? 0))
      return error("is earlier than the previous event.", "events in chronological order");
    if (event.seq <= (lastSeqByAuthor.get(event.by) ?? 0))
      return error(
        `has an out-of-order sequence number: ${event.seq}.`,
        "increasing sequence numbers for each participant",
      );
    lastSeqByAuthor.set(event.by, event.seq);
    if (event.type !== "design") continue;
    if (event.by !== candidate) return error(`is a design edit by ${quote(event.by)}.`, `an edit by "${candidate}"`);
    const conflictingId = findConflictingId(design, event.change);
    if (conflictingId !== undefined)
      return error(
        `conflicts with the design at ${quote(conflictingId)}.`,
        "an edit that applies to the previous design",
      );
    design = applyChange(design, event.change);
    const rows = Object.fromEntries(tableNames.map((name) => [name, [...design[name].values()]]));
    records += sumBy(tableNames, (name) => design[name].size);
    if (records > maxRecords)
      return error("exceeds the edit limit for a design of this size.", "fewer edits", "too-large");
    const errors = new ValidationErrorList();
    checkReferences(rows, kindDirectory, errors);
    const [first] = errors.all;
    if (first !== undefined) return error(`makes the design invalid: ${first.message}`, first.expected, first.code);
  }
  return [];
}

/**
 * Returns the ID of a record that the change can't apply to: it adds one that already exists, or modifies one that
 * doesn't.
 */
function findConflictingId(design: Design, change: Change): string | undefined {
  const findInTable = (table: Table<unknown>, { records }: TableChange<{ readonly id: string }> = { records: [] }) =>
    records.find(({ id, before, after }) => table.has(id) !== (before !== undefined) || (after?.id ?? id) !== id)?.id;
  return tableNames.map((name) => findInTable(design[name], change[name])).find((id) => id !== undefined);
}
