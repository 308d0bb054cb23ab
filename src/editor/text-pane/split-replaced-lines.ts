import { ChangeSet, type Transaction } from "@codemirror/state";

interface ReplacedLines {
  readonly deletion: ChangeSet;
  readonly insertion: ChangeSet;
}

/**
 * Typing over whole lines deletes their items and starts new ones, which must not inherit their IDs and details. Returns
 * null for any other edit. Typing over a line without an arrow is a rename.
 */
export function splitReplacedLines(transaction: Transaction): ReplacedLines | null {
  const { startState, newDoc } = transaction;
  const { from, to } = startState.selection.main;
  const selected = startState.sliceDoc(from, to);
  if (!transaction.isUserEvent("input.type") || !selected.includes(">")) return null;
  const { doc } = startState;
  const lines = startState.sliceDoc(doc.lineAt(from).from, doc.lineAt(to - 1).to);
  if (lines.trim() !== selected.trim()) return null;
  const deletion = ChangeSet.of({ from, to }, doc.length);
  const insert = newDoc.slice(from, from + newDoc.length - deletion.newLength);
  const insertion = ChangeSet.of({ from, insert }, deletion.newLength);
  // Typing can also change other text, such as the indentation.
  return insertion.apply(deletion.apply(doc)).eq(newDoc) ? { deletion, insertion } : null;
}
