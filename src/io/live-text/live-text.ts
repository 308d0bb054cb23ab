import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { defaultDesignName } from "#src/core/design/empty-design.ts";
import { limits } from "#src/core/design/limits.ts";
import { recordName } from "#src/core/design/names.ts";
import type { PlacementArea } from "#src/core/design/place-new-nodes.ts";
import { pruneViews } from "#src/core/design/prune-views.ts";
import type { View } from "#src/core/design/views/view.ts";
import { definedFields, getOrCreate, nonEmpty } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { titleIn } from "../with-wording.ts";
import { compareText } from "./compare-text.ts";
import { findHints } from "./find-hints.ts";
import { findHeldLines, readEdit, renamedNote } from "./follow-edit.ts";
import { mergeReading } from "./merge-reading.ts";
import { hasOpenBrace, readText } from "./read-text.ts";
import { mergeViews, viewPatches } from "./sync-views.ts";
import { applyPatches, lineAt, type Patch } from "./text-patches.ts";
import type { Reading, TextEdit, TextView } from "./text-view.ts";
import { updateText } from "./update-text.ts";

const readings = new WeakMap<Design, Reading>();
const readingOf = (design: Design): Reading => getOrCreate(readings, design, () => updateText(design));

/** Returns a design as text, in the user's wording wherever that still matches the design. */
export function showText(design: Design): TextView {
  return toView(readingOf(design), design);
}

/**
 * Applies the difference between a design's text and `typed`. What can't be applied is in the view's problems.
 * @param isLiteral for a file: a changed name doesn't rename its other occurrences
 * @param open the view that new components join
 */
export function editText(
  base: Design,
  typed: string,
  area: PlacementArea = {},
  isLiteral = false,
  open?: View,
): TextEdit {
  const refuse = (text: string): TextEdit => ({
    design: base,
    view: { text: typed, items: [], hints: [], problems: [{ at: lineAt(typed, 0), text }] },
  });
  const lines = typed.split("\n");
  const { textLines, textFieldLength, textLength } = limits;
  if (
    typed.length > textLength / 10 ||
    lines.length > textLines ||
    lines.some(({ length }) => length > textFieldLength)
  )
    return refuse(
      `The text is too long. Shorten it, with at most ${formatCount(textFieldLength)} characters per line.`,
    );
  const before = readingOf(base);
  const unchanged = (): TextEdit => ({ design: base, view: toView(readText(typed, base), base) });
  const whole = readEdit(before, typed, base, !isLiteral);
  if (!whole.isReadable || hasOpenBrace(whole)) return unchanged();
  const held = findHeldLines(before, whole.text === typed ? whole : readEdit(before, typed, base, false));
  const after =
    held.size === 0
      ? whole
      : readEdit(before, lines.map((line, index) => held.get(index) ?? line).join("\n"), base, !isLiteral);
  if (after.text === before.text) return unchanged();
  const merged = mergeReading(base, { before: before.design, after: after.design, area, isLiteral });
  if (!merged.ok) return refuse(merged.problem.message);
  const locked = [...base.nodes.values()].find((node) => node.locked && !merged.value.nodes.has(node.id));
  if (locked) return refuse(`${recordName(locked)} is locked. Unlock it, or undo its removal.`);

  const edited = pruneViews({ ...merged.value, views: mergeViews(base, before, after, open) });
  const patches = isLiteral ? [] : viewPatches(compareText(after, edited));
  const stored = applyPatches(after.text, patches).split("\n");
  const isNamedByText = base.name === defaultDesignName || base.name === titleIn(before.text);
  const design: Design = {
    ...omit(edited, "text"),
    name: (isNamedByText && titleIn(after.text)) || base.name,
    ...(after.text !== "" && { text: { lines: stored, ...definedFields({ ids: nonEmpty(after.ids ?? []) }) } }),
  };
  const invalidLines = Array.from(held.keys(), (index) => ({
    ...lineAt(after.text, after.text.split("\n", index + 1).join("\n").length),
    text: lines[index] ?? "",
  }));
  return { design, view: toView(readPatched(after, [...invalidLines, ...patches], design), design) };
}

/** Keeps the note about a rename, unless the patches move its range. */
function readPatched(reading: Reading, patches: readonly Patch[], design: Design): Reading {
  if (patches.length === 0) return reading;
  const next = readText(applyPatches(reading.text, patches), design);
  const notes = reading.problems.filter(
    ({ at, text }) => text === renamedNote && patches.every(({ from }) => from > at.to),
  );
  return { ...next, problems: [...notes, ...next.problems] };
}

function toView(reading: Reading, design: Design): TextView {
  const { text, mentions, links, problems } = reading;
  const items = [
    ...mentions.map(({ at, node }) => ({ at, table: "nodes", id: node }) as const),
    ...links.map(({ arrow, edge }) => ({ at: arrow.at, table: "edges", id: edge }) as const),
  ];
  return {
    text,
    problems,
    items: items.filter(({ table, id }) => design[table].has(id)),
    hints: findHints(reading, design),
  };
}
