import { useEffect, useState } from "react";
import { listen } from "#src/editor/widgets/listen.ts";
import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";

const draftKinds = ["private", "shared", "feedback"] as const;

type DraftKind = (typeof draftKinds)[number];

/** The text is null if there's no draft. */
type Draft = readonly [text: string | null, setText: (text: string | null) => void];

/** The candidate's window can share this storage, so an interviewer's drafts have their own keys. */
const draftKey = (interviewId: string, kind: DraftKind): string => `plimsoll.note-draft.${interviewId}.${kind}`;

/** Holds a half-typed note, which outlives its tab and appears in the author's other tabs. */
export function useNoteDraft(interviewId: string, kind: DraftKind): Draft {
  const key = draftKey(interviewId, kind);
  const [text, setText] = useState<string | null>(null);
  useEffect(() => {
    const load = (): void => setText(readStoredText(key));
    load();
    return listen(window, "storage", (event) => event.key === key && load());
  }, [key]);

  function change(next: string | null): void {
    setText(next);
    writeStoredText(key, next);
  }

  return [text, change];
}

export function removeNoteDrafts(interviewId: string): void {
  for (const kind of draftKinds) writeStoredText(draftKey(interviewId, kind), null);
}
