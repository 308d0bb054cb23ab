import { EditorState, type TransactionSpec } from "@codemirror/state";
import type { Design } from "#src/core/design/document.ts";
import type { Session } from "#src/editor/session/session.ts";
import type { TextEngine } from "#src/editor/session/text-engine.ts";
import { createTextSync, type TextSync } from "#src/editor/text-pane/text-sync.ts";
import { textViewField } from "#src/editor/text-pane/text-view-field.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { openSession } from "./session.ts";

/** Copies its arguments, as a worker does. */
const engine: TextEngine = {
  showText: async (design) => showText(structuredClone(design)),
  editText: async (...request) => editText(...structuredClone(request)),
};

/** Opens a design in a session, with a text editor that has no DOM. */
export async function openText(design: Design, session: Session = openSession(design).session) {
  const editor = {
    state: EditorState.create({ extensions: textViewField }),
    composing: false,
    dispatch(spec: TransactionSpec): void {
      const transaction = editor.state.update(spec);
      editor.state = transaction.state;
      sync.track(transaction);
    },
  };
  const sync: TextSync = createTextSync({ session, engine, editor });
  await sync.flush();
  const text = () => editor.state.doc.toString();
  const insert = (typed: string) => editor.dispatch(editor.state.replaceSelection(typed));
  return {
    session,
    editor,
    sync,
    text,
    insert,
    design: () => session.store.getState().design,
    /** Selects the first occurrence of `selected` after `prefix`. */
    select(prefix: string, selected = ""): void {
      const start = text().indexOf(prefix + selected);
      if (start === -1) throw new Error(`"${prefix}${selected}" isn't in:\n${text()}`);
      const anchor = start + prefix.length;
      editor.dispatch({ selection: { anchor, head: anchor + selected.length } });
    },
    /** Types slowly enough that every character is applied. */
    async type(typed: string): Promise<void> {
      for (const char of typed) {
        insert(char);
        await sync.flush();
      }
    },
  };
}
