import { expect } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { resolveImageRefsInText } from "#src/core/design/file/image-refs.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { succeed } from "#src/core/util/result.ts";
import { editText } from "#src/io/live-text/live-text.ts";
import { openSession } from "./session.ts";

export function readDesign(text: string): Design {
  const read = readDesignFile(text, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

/** Opens a design whose whole text is replaced, as by a paste or, with `isLiteral`, by a watched file. */
export function openTextDocument(design: Design, { isLiteral = false } = {}) {
  let { session, storage } = openSession(readDesign(printDesignFile(design)));
  let editCount = 0;
  return {
    session: () => session,
    design: () => session.getDesign(),
    setText(text: string) {
      const edit = editText(session.getDesign(), text, { isLiteral, ...session.getTextHistory() });
      expect(session.applyDesign("Edit text", edit.design, `edit ${++editCount}`)).toBeNull();
      return edit.view;
    },
    rename: (name: string) => session.run("Rename", (current) => succeed({ ...current, name }), null),
    async reload() {
      await session.close();
      const editing = storage.editing && resolveImageRefsInText(storage.editing, storage.editingImages);
      ({ session, storage } = openSession(readDesign(printDesignFile(session.getStored())), undefined, editing));
      // A session without edits saves nothing, and real storage would still have this.
      storage.editing = editing;
    },
    close: () => session.close(),
  };
}
