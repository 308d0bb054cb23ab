import type { Node } from "jsonc-parser";
import { sameJson } from "#src/core/util/same-json.ts";
import type { JsonValue, Settings } from "../document.ts";
import { isPlainRecord } from "../json-value.ts";
import { type Container, type Entry, findComments, type JsonLayout } from "./json-layout.ts";
import { type Match, matchItems, matchProperties } from "./match-entries.ts";
import { printJson, printOnLine } from "./print-json.ts";

interface Context {
  readonly layout: JsonLayout;
  readonly keepsShorthand: boolean;
  /** The indentation of the line that the value starts on. */
  readonly indent: string;
}

type Change = Pick<Match, "before" | "after">;

/**
 * Rewrites only the values that changed. Every comment stays, even if its entry is removed. The `modify` function of
 * jsonc-parser would also delete the comments of that entry's neighbors.
 */
export function patchJson(layout: JsonLayout, change: Change, keepsShorthand: boolean): string {
  const body = patchValue(layout.root, change, { layout, keepsShorthand, indent: "" });
  return layout.header + body + layout.footer;
}

function patchValue(node: Node, { before, after }: Change, context: Context): string {
  const { layout, keepsShorthand, indent } = context;
  const isUnchanged = node.value === after || (keepsShorthand && sameJson(before, after));
  if (isUnchanged) return layout.textOf(node);
  if (node.type === "array" && Array.isArray(after)) {
    const container = layout.split(node);
    const matches = matchItems(container.entries, before, after);
    return `[${printEntries(container, matches, context)}]`;
  }
  if (node.type === "object" && isPlainRecord(after)) {
    const container = layout.split(node);
    const matches = matchProperties(container.entries, before, after as Settings, keepsShorthand);
    return `{${printEntries(container, matches, context)}}`;
  }
  return [...layout.commentsIn(node), printOnLine(after)].join(`\n${indent}`);
}

/** Returns the text between a container's brackets. */
function printEntries(container: Container, matches: readonly Match[], context: Context): string {
  const { entries, afterOpening, hasTrailingComma, beforeClosing } = container;
  const firstOnLine = entries.find(({ leading }) => startsLine(leading));
  const isMultiline = firstOnLine !== undefined || entries.length === 0;
  const indent = firstOnLine ? indentOf(firstOnLine.leading) : `${context.indent}  `;
  const entryContext = isMultiline ? { ...context, indent } : context;
  const orphans = findOrphans(entries, matches, context.layout);
  const printOrphans = (next: Entry | null): string =>
    (orphans.get(next) ?? []).map((comment) => `\n${indent}${comment}`).join("");

  let text = afterOpening;
  let endsInComment = hasText(afterOpening);
  for (const [index, match] of matches.entries()) {
    const { entry } = match;
    const detached = entry ? printOrphans(entry) : "";
    const leading = leadingOf(match, index, container);
    const needsLine = endsInComment || detached !== "" || (isMultiline && !entry);
    // The blank line shows that these comments aren't about the next entry.
    if (detached !== "") text += `${detached}\n`;
    text += needsLine ? onNewLine(leading, indent) : leading;
    text += entry
      ? entry.label + patchValue(entry.value, match, entryContext) + entry.beforeComma
      : printNewEntry(match, isMultiline ? indent : null);
    if (hasTrailingComma || index < matches.length - 1) text += ",";
    text += entry?.trailing ?? "";
    endsInComment = hasText(entry?.trailing ?? "");
  }
  const lastOrphans = printOrphans(null);
  const isFirstFilled = entries.length === 0 && matches.length > 0;
  const needsLine = endsInComment || lastOrphans !== "" || isFirstFilled;
  return text + lastOrphans + (needsLine ? onNewLine(beforeClosing, context.indent) : beforeClosing);
}

/** Line breaks and comments move with their entry, but spaces within a line belong to the index. */
function leadingOf({ entry }: Match, index: number, { entries }: Container): string {
  if (entry && (startsLine(entry.leading) || hasText(entry.leading))) return entry.leading;
  const replaced = entries[index]?.leading ?? " ";
  return replaced.slice(0, replaced.length - replaced.trimStart().length);
}

/** Groups the comments of removed entries by the next entry that stays, or by null at the end. */
function findOrphans(
  entries: readonly Entry[],
  matches: readonly Match[],
  layout: JsonLayout,
): ReadonlyMap<Entry | null, readonly string[]> {
  const kept = new Set(matches.map(({ entry }) => entry));
  const orphans = new Map<Entry | null, readonly string[]>();
  const pending: (readonly string[])[] = [];
  for (const entry of entries) {
    const { leading, value, beforeComma, trailing } = entry;
    const whole = value.parent?.type === "property" ? value.parent : value;
    if (kept.has(entry)) orphans.set(entry, pending.splice(0).flat());
    else pending.push(findComments(leading), layout.commentsIn(whole), findComments(beforeComma + trailing));
  }
  return orphans.set(null, pending.flat());
}

/** @param indent null if the entry shares its line */
function printNewEntry({ key, after }: Match, indent: string | null): string {
  const label = key === null ? "" : `${JSON.stringify(key)}: `;
  return label + (indent === null ? printOnLine(after) : printIndented(after, indent));
}

function printIndented(value: JsonValue, indent: string): string {
  return printJson(value, 0).trimEnd().replaceAll("\n", `\n${indent}`);
}

function onNewLine(gap: string, indent: string): string {
  return startsLine(gap) ? gap : `\n${indent}${gap.trimStart()}`;
}

function indentOf(gap: string): string {
  const lastLine = gap.slice(gap.lastIndexOf("\n") + 1);
  return /^[ \t]*/.exec(lastLine)?.[0] ?? "";
}

const startsLine = (gap: string): boolean => gap.startsWith("\n");
const hasText = (gap: string): boolean => gap.trim() !== "";
