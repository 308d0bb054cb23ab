import { readFileSync } from "node:fs";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { createView, type ViewSubject } from "#src/analysis/appearance/views/create-view.ts";
import { setRecord } from "#src/core/design/commands/edit-record.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { View } from "#src/core/design/views/view.ts";
import type { Session } from "#src/editor/session/session.ts";

export function parseDesign(text: string): Design {
  const read = readDesignFile(text, kinds);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

export const billingDesign = (): Design =>
  parseDesign(readFileSync(new URL("../realistic/billing-31-final.plimsoll.json", import.meta.url), "utf8"));

export function storeView(session: Session, view: View): void {
  const error = session.run("Save view", () => setRecord(session.getDesign(), "views", view), null);
  if (error !== null) throw new Error(error);
  session.openView(view);
}

export function addView(session: Session, subject: ViewSubject): View {
  const view = createView(session.getDesign(), subject);
  storeView(session, view);
  return view;
}
