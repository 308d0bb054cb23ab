import { kindDirectory } from "#library/catalog.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defaultNodeName } from "#src/editor/shared/components/node-creation.ts";
import { planName } from "#src/io/text-syntax/plan-name.ts";

/** Returns a component's name once the user leaves its name field. Text that has only values keeps the old name. */
export function readTypedName(design: Design, id: string, text: string, oldName: string): string {
  if (text.trim() === "") return defaultNodeName(design, id);
  return planName(design, id, text).name || oldName;
}

/** Applies the type and amounts that follow the name, and reports the first one that doesn't fit. */
export function applyTypedValues(session: Session, id: string, text: string, undoLabel: string): void {
  const { drawn, warnings } = planName(session.getDiagram(), id, text);
  const hasChanges = drawn.nodes.length + drawn.edges.length + drawn.journeys.length > 0;
  if (hasChanges) session.run(undoLabel, upsertRecords, { records: drawn, kinds: kindDirectory });
  const [warning] = warnings;
  if (warning !== undefined) session.notify("info", warning.text);
}
