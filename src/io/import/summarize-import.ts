import type { Design } from "#src/core/design/document.ts";
import type { Coverage } from "#src/core/results/verdict-report.ts";
import { capitalize } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { ImportSource } from "./graph-reader.ts";
import type { ChoiceRow, ImportPreview, PreviewRow } from "./import-preview.ts";

/** Returns the preview as a few lines of text, with at most `maxRows` rows for each list. */
export function summarizeImport(
  { graph, formats, files }: ImportSource,
  preview: ImportPreview,
  { edges }: Design,
  maxRows: number,
  pageOption = '"page"',
): string[] {
  const { found, componentCount, declaredConnectionCount, guessed, skipped, changes } = preview;
  const list = (label: string, rows: readonly PreviewRow[]): readonly string[] => [
    ...rows.slice(0, maxRows).map((row) => `  ${label}: ${formatRow(row, files.length > 1)}`),
    ...(rows.length > maxRows ? [`  ${label}: ${rows.length - maxRows} more (plimsoll convert lists all)`] : []),
  ];
  const titles = formats.map(({ title }) => title).join(", ");
  // An update's totals include the user's own items, which aren't guesses.
  const count = (total: number, noun: string, declared: number): string =>
    `${formatQuantity(total, noun)}${changes === undefined && total > declared ? ` (${total - declared} guessed)` : ""}`;
  const components = count(componentCount, "component", found.filter(({ isGuess }) => !isGuess).length);
  const totals = `${components} and ${count(edges.size, "connection", declaredConnectionCount)}`;
  const { names = [], selected = 0 } = graph.pages ?? {};
  const pages = names
    .map((name, index) => `${index + 1} ${name}${index === selected ? " (imported)" : ""}`)
    .filter((_, index) => index < 20 || index === selected);
  return [
    changes === undefined ? `Imported ${totals} from ${titles}` : `Updated from ${titles}. The design has ${totals}`,
    ...(pages.length > 1
      ? [`  Pages: ${pages.join(", ")}`, `  To import another page, set ${pageOption} to its number or name`]
      : []),
    ...(preview.coverage ? [`  ${formatReach(preview.coverage)}`] : []),
    ...list("Guessed", guessed),
    ...list(
      "Skipped",
      skipped.filter(({ isOn }) => !isOn),
    ),
    ...list("Skipped", preview.skippedLimits),
    ...["added", "changed", "removed"].flatMap((type) =>
      list(capitalize(type), changes?.filter(({ change, isOn }) => isOn && change === type) ?? []),
    ),
    ...list("Not applied", changes?.filter(({ isOn }) => !isOn) ?? []),
    ...(changes?.length === 0 ? ["  The design is up to date"] : []),
  ];
}

export function formatReach({ reached, total }: Coverage): string {
  return `Traffic reaches ${reached} of ${formatQuantity(total, "component")}`;
}

function formatRow(row: PreviewRow | ChoiceRow, namesFile: boolean): string {
  const line = row.at === undefined ? "" : `, ${namesFile ? `${row.at.file}:` : "line "}${row.at.line}`;
  return `${row.title}${"selected" in row ? `: ${row.selected}` : ""} (${row.reason}${line})`;
}
