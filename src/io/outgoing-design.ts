import { catalog } from "#library/catalog.ts";
import { liveText } from "#src/analysis/appearance/live-tables.ts";
import { applyProposal, listedSkips } from "#src/analysis/proposals/apply-proposal.ts";
import { proposedChangeOf } from "#src/analysis/proposals/proposal-commands.ts";
import { hasSubjects } from "#src/core/design/accepted-findings.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import type { Annotation, Design, Table } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { usedImageIds } from "#src/core/design/images.ts";
import { pruneViewTables } from "#src/core/design/optional-links.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { type StoredText, textField } from "#src/core/design/text/stored-text.ts";
import type { View } from "#src/core/design/views/view.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { maskImportHistory } from "./import/mask-import-history.ts";

/**
 * Returns a design as it can leave the author's storage: without the hidden copies of anything that was deleted or
 * replaced. The stored design keeps those, so that undo is exact. No result changes.
 * @param wording from `currentWording`. The stored text can be outdated, so it never leaves.
 */
export function outgoingDesign(stored: Design, wording?: StoredText): Design {
  const current = withoutHiddenCopies(stored);
  const proposals = mapRecords(stored.proposals, (proposal) => outgoingProposal(stored, current, proposal));
  const design = { ...current, ...textField(wording), proposals };
  const usedImages = new Set(usedImageIds(design));
  return { ...design, images: filterTable(design.images, ({ id }) => usedImages.has(id)) };
}

/** A stored proposal has each record as it was when the proposal changed it, so it's restated from what can leave. */
function outgoingProposal(stored: Design, current: Design, proposal: Proposal): Proposal {
  const { id, name, note, skippedCount: earlierCount = 0 } = proposal;
  const skippedCount = earlierCount + listedSkips(stored, proposal).length;
  const proposed = withoutHiddenCopies(applyProposal(stored, proposal).design);
  return {
    id,
    name,
    ...definedFields({ note }),
    ...proposedChangeOf(current, proposed),
    ...(skippedCount > 0 && { skippedCount }),
  };
}

function withoutHiddenCopies(stored: Design): Design {
  const { text: _text, newIds: _newIds, ...design } = stored;
  return {
    ...maskImportHistory(design),
    annotations: mapRecords(design.annotations, (annotation) => withCurrentRows(stored, annotation)),
    decisions: filterTable(design.decisions, (decision) => hasSubjects(design, decision)),
    views: mapRecords(pruneViewTables(design).views, (view) => withCurrentTables(stored, view)),
  };
}

export function printOutgoingDesign(stored: Design, wording?: StoredText): string {
  return printDesignFile(outgoingDesign(stored, wording));
}

function filterTable<Item>(table: Table<Item>, isKept: (item: Item) => boolean): Table<Item> {
  return new Map([...table].filter(([, item]) => isKept(item)));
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
