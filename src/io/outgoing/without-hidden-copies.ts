import { catalog } from "#library/catalog.ts";
import { liveText } from "#src/analysis/appearance/live-tables.ts";
import { hasSubjects } from "#src/core/design/accepted-findings.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import type { Annotation, Design } from "#src/core/design/document.ts";
import { pruneViewTables } from "#src/core/design/optional-links.ts";
import type { View } from "#src/core/design/views/view.ts";
import { indexById } from "#src/core/util/collections.ts";
import { maskImportHistory } from "../import/mask-import-history.ts";

/** Removes the copies of anything that was deleted or replaced. The stored design keeps those, so that undo is exact. */
export function withoutHiddenCopies(stored: Design): Design {
  const { text: _text, newIds: _newIds, ...design } = stored;
  return {
    ...maskImportHistory(design),
    annotations: mapRecords(design.annotations, (annotation) => withCurrentRows(stored, annotation)),
    decisions: indexById([...design.decisions.values()].filter((decision) => hasSubjects(design, decision))),
    views: mapRecords(pruneViewTables(design).views, (view) => withCurrentTables(stored, view)),
  };
}

/** A table can store the rows that it had when it was added. */
function withCurrentRows(design: Design, annotation: Annotation): Annotation {
  if (annotation.text === undefined) return annotation;
  const text = liveText(design, catalog, annotation) ?? annotation.text;
  return text === annotation.text ? annotation : { ...annotation, text };
}

function withCurrentTables(design: Design, view: View): View {
  if (!view.annotations?.some(({ shows }) => shows)) return view;
  return { ...view, annotations: view.annotations.map((annotation) => withCurrentRows(design, annotation)) };
}
