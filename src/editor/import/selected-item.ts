import type { ChoiceRow, FoundComponent, ImportPreview, PreviewRow } from "#src/io/import/import-preview.ts";
import type { SourceLocation } from "#src/io/import/imported-graph.ts";

/** An item of the preview that the diagram highlights and whose source lines are shown. */
export interface SelectedItem {
  readonly id: string;
  /** The heading of its source lines. */
  readonly heading: string;
  readonly at?: SourceLocation | undefined;
  readonly nodeId?: string | undefined;
  readonly edgeId?: string | undefined;
}

export function itemOfComponent({ nodeId, name, at }: FoundComponent): SelectedItem {
  return { id: `component ${nodeId}`, heading: name, at, nodeId };
}

function itemOfRow(row: PreviewRow | ChoiceRow): SelectedItem {
  const { id, at, nodeId, edgeId } = row;
  return { id, heading: "options" in row ? `Why “${row.options[0]}”` : row.title, at, nodeId, edgeId };
}

/** Lists every selectable item. A guess comes before its component, because it explains more. */
export function listItems({
  guessed,
  found,
  skipped,
  skippedLimits,
  changes = [],
  warnings,
}: ImportPreview): readonly SelectedItem[] {
  return [
    ...changes.map(itemOfRow),
    ...guessed.map(itemOfRow),
    ...found.map(itemOfComponent),
    ...[...skipped, ...skippedLimits].map(itemOfRow),
    ...warnings.map(({ at }, index) => ({ id: warningId(index), heading: "Warning", at })),
  ];
}

export const warningId = (index: number): string => `warning ${index}`;

/** Returns false for a minified or compressed file, in which every component is on the same line. */
export function hasUsefulLines({ found }: ImportPreview): boolean {
  const lines = found.flatMap(({ at }) => (at === undefined ? [] : [`${at.line} ${at.file}`]));
  return lines.length < 2 || new Set(lines).size > 1;
}
