import { useEffect, useState } from "react";
import { listen } from "#src/editor/widgets/listen.ts";
import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";

/** The candidate's window can share this storage, so a private draft has its own key. */
function draftKey(interviewId: string, isPrivate: boolean): string {
  return `plimsoll.note-draft.${interviewId}.${isPrivate ? "private" : "shared"}`;
}

/** Holds a half-typed note, which outlives its tab and appears in the author's other tabs. */
export function useNoteDraft(interviewId: string, isPrivate: boolean): readonly [string, (text: string) => void] {
  const key = draftKey(interviewId, isPrivate);
  const [text, setText] = useState("");
  useEffect(() => {
    const load = (): void => setText(readStoredText(key) ?? "");
    load();
    return listen(window, "storage", (event) => event.key === key && load());
  }, [key]);

  function change(next: string): void {
    setText(next);
    writeStoredText(key, next || null);
  }

  return [text, change];
}

export function removeNoteDrafts(interviewId: string): void {
  for (const isPrivate of [true, false]) writeStoredText(draftKey(interviewId, isPrivate), null);
}
