import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { recognizeName } from "#src/core/inference/names/recognize-name.ts";
import { type NodeSuggestion, suggestNextNodes } from "#src/editor/shared/components/node-suggestions.ts";
import { quotedIfNeeded } from "#src/io/text-syntax/parse-text-syntax.ts";
import type { TextRange } from "#src/io/text-syntax/parsed-text.ts";
import type { TextPlan } from "#src/io/text-syntax/plan-text.ts";
import { writeJourneyHeader } from "#src/io/text-syntax/write-amounts.ts";

export interface Suggestions {
  readonly at: TextRange;
  readonly choices: readonly (NodeSuggestion & { readonly insertText: string })[];
}

/** The list is short so that it doesn't cover the diagram. */
const maxSuggestions = 3;
const endsWithArrow = /(?:[-~=.–—]>|[→⇢⇒⋯]|<[-–—]>)\s*$/;

/**
 * Returns completions for the word at the caret, or for the empty position after an arrow. Returns null if the caret
 * isn't on a component name. `after` is the previewed design, so that suggestions can also follow new components.
 */
export function suggestionsAt(
  text: string,
  caret: number,
  after: Design,
  { mentions }: Pick<TextPlan, "mentions">,
): Suggestions | null {
  const headers = journeySuggestions(text, caret, after);
  if (headers !== null) return headers;
  const mention = mentions.find(({ at }) => at.from < caret && caret <= at.to);
  const isAfterArrow = endsWithArrow.test(text.slice(0, caret));
  if (mention === undefined && !isAfterArrow) return null;
  const at = mention?.at ?? { from: caret, to: caret };
  const word = text.slice(at.from, at.to);
  const before = mentions.findLast((other) => other.at.to < at.from)?.node ?? null;
  const caller = mention === undefined ? before : callerOf(after, mention.node);
  // Exclude the component being typed, which doesn't exist yet.
  const design = mention?.isNew === true ? withoutNode(after, mention.node) : after;
  const choices = suggestNextNodes(design, caller, word)
    .map((choice) => ({ ...choice, insertText: insertTextFor(choice) }))
    .filter(({ insertText }) => insertText !== word);
  const named = choices
    .filter(({ selection }) => "existingId" in selection || selection.name === undefined)
    .slice(0, maxSuggestions);
  // Offer the typed word as a plain box only if there are other suggestions.
  return named.length === 0
    ? null
    : { at, choices: [...named, ...choices.filter((choice) => !named.includes(choice)).slice(-1)] };
}

/** Completes "journey che" to the start of a block that restates an existing journey. */
function journeySuggestions(text: string, caret: number, design: Design): Suggestions | null {
  const [typed, prefix = ""] = (caret === text.length && /(?<=^|\n)journey ([^\n{]{0,200})$/i.exec(text)) || [];
  if (typed === undefined) return null;
  const choices = [...design.journeys.values()].flatMap((journey) => {
    const [title, source] = [recordName(journey), design.nodes.get(journey.source)];
    if (source === undefined || !title.toLowerCase().startsWith(prefix.toLowerCase())) return [];
    const insertText = `${writeJourneyHeader(design, journey)} { ${quotedIfNeeded(recordName(source))} -> `;
    return [
      { key: journey.id, title, hint: "Journey", kind: source.kind, selection: { existingId: source.id }, insertText },
    ];
  });
  const at = { from: caret - typed.length, to: caret };
  return choices.length === 0 ? null : { at, choices: choices.slice(0, maxSuggestions) };
}

function callerOf(design: Design, node: string): string | null {
  return [...design.edges.values()].findLast(({ target }) => target === node)?.source ?? null;
}

function withoutNode(design: Design, id: string): Design {
  const nodes = new Map(design.nodes);
  nodes.delete(id);
  return { ...design, nodes };
}

/** Returns the text to insert for a suggestion, quoted or qualified so that the parser can't misread it. */
function insertTextFor({ title, selection }: NodeSuggestion): string {
  if ("existingId" in selection) return quotedIfNeeded(title);
  if (selection.name !== undefined) return `"${selection.name.replaceAll('"', "")}"`;
  const { kind } = selection.component;
  if (recognizeName(title).kind === kind && quotedIfNeeded(title) === title) return title;
  return `${quotedIfNeeded(title)} (${(catalog.get(kind)?.title ?? kind).toLowerCase()})`;
}
