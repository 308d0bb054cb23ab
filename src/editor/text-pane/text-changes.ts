import { ChangeSet, type ChangeSpec } from "@codemirror/state";
import { diffArrays } from "diff";

/** A line owns the break before it, so that an added line never lands at a cursor on the next line. */
const lineBoundary = /(?=\n)/;
const wordBoundary = /\b|(?=\s)/;
/** A diff takes quadratic time, so a range with more edits than this is replaced whole. */
const maxEditLength = 400;

/** Returns the word edits that turn one text into another. Equal lines aren't touched. */
export function textChanges(before: string, after: string): ChangeSet {
  const edits: ChangeSpec[] = [];
  const lineEdits = ChangeSet.of(diffAt(0, before, after, lineBoundary), before.length);
  lineEdits.iterChangedRanges((from, to, newFrom, newTo) =>
    edits.push(diffAt(from, before.slice(from, to), after.slice(newFrom, newTo), wordBoundary)),
  );
  return ChangeSet.of(edits, before.length);
}

function diffAt(offset: number, before: string, after: string, boundary: RegExp): ChangeSpec {
  const hunks = diffArrays(before.split(boundary), after.split(boundary), { maxEditLength });
  if (hunks === undefined) return { from: offset, to: offset + before.length, insert: after };
  let to = offset;
  return hunks.map(({ added, removed, value }) => {
    const from = to;
    const insert = value.join("");
    if (added) return { from, insert };
    to += insert.length;
    return removed ? { from, to } : [];
  });
}
