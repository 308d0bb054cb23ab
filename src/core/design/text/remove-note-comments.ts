import type { Design } from "../document.ts";

/** The marks that start a note in the text syntax. */
const noteMark = /(?:#|\/\/|:)$/;

/** A typed note is also a comment in the stored text. Removes the comments of the notes that an edit deleted or changed. */
export function removeNoteComments(before: Design, after: Design): Design {
  const stored = after.text?.lines;
  if (stored === undefined) return after;
  const remaining = new Set([...after.annotations.values()].map(({ text }) => text));
  let lines = stored;
  for (const { type, text } of before.annotations.values()) {
    if (type === "note" && text && !remaining.has(text)) lines = lines.flatMap((line) => withoutNote(line, text));
  }
  return lines === stored ? after : { ...after, text: { ...after.text, lines } };
}

function withoutNote(line: string, note: string): readonly string[] {
  const trimmed = line.trimEnd();
  if (!trimmed.replaceAll("⏎", "\n").endsWith(note)) return [line];
  const start = trimmed.slice(0, -note.length).trimEnd();
  if (!noteMark.test(start)) return [line];
  const rest = start.replace(noteMark, "").trimEnd();
  return rest === "" ? [] : [rest];
}
