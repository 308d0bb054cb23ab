import { maxBy } from "#src/core/util/collections.ts";
import { graphemesOf, joinWithAnd } from "#src/core/util/intl-text.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { escapeControlChars } from "./standard-streams.ts";

const screen = { lines: 40, columns: 120 };

export interface Section {
  readonly heading: readonly string[];
  /** Most important first. */
  readonly items: readonly string[];
  /** Names an item that's left out. */
  readonly noun: string;
  readonly maxItems?: number;
  /** The section's claim on a full screen, relative to the others. Without it, the section never shrinks. */
  readonly weight?: number;
}

/** An upper bound: East Asian characters and emoji take two columns. */
const columnsOf = (text: string): number =>
  text.length + (text.match(/[\u1100-\u115f\u2300-\ud7ff\uf900-\uffff]/g)?.length ?? 0);

/** Returns the longest start of a text that fits. */
function startOf(text: string, columns: number): string {
  let start = "";
  for (const char of graphemesOf(text)) {
    if (columnsOf(start + char) > columns) break;
    start += char;
  }
  return start;
}

/** Wraps text as a terminal shows it, and ends it with an ellipsis if it needs more lines. */
export function fitText(text: string, maxLines: number, columns = screen.columns): readonly string[] {
  const shown = escapeControlChars(text.replace(/[\t\r\n]+/g, " "));
  if (columnsOf(shown) <= columns) return [shown];
  if (maxLines === 1) return [`${startOf(shown, columns - 1)}…`];
  const line = startOf(shown, columns).replace(/ [^ ]{0,30}$/, "");
  const indent = shown.startsWith(" ") ? "    " : "";
  return [line, ...fitText(indent + shown.slice(line.length).trimStart(), maxLines - 1, columns)];
}

/** Drops items until the sections fit one screen. The last line counts them. */
export function fitScreen(top: readonly string[], sections: readonly Section[]): readonly string[] {
  const lists = sections.map((section) => ({
    ...section,
    shown: section.items.slice(0, section.maxItems ?? screen.lines).map((item) => fitText(item, 3)),
  }));
  for (;;) {
    const omitted = lists
      .filter(({ items, shown }) => shown.length < items.length)
      .map(({ items, shown, noun }) => formatQuantity(items.length - shown.length, `more ${noun}`));
    const lines = [
      ...top,
      ...lists.flatMap(({ heading, shown }) => (shown.length === 0 ? [] : ["", ...heading, ...shown.flat()])),
      "",
      ...fitText(`Use --all for ${joinWithAnd([...omitted, "every guess and cost"])}.`, 2),
    ];
    if (lines.length <= screen.lines) return lines;
    const shrinkable = lists.filter(({ shown }) => shown.length > 0);
    // Every section keeps its first item for as long as another has two.
    const longest = maxBy(shrinkable, ({ shown, weight }) => (weight ? (shown.length - 0.99) / weight : 0));
    if (longest === undefined) return lines;
    longest.shown.pop();
  }
}
