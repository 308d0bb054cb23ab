import { kindDirectory } from "#library/catalog.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { limits } from "#src/core/design/limits.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { diagramHeader } from "../formats/mermaid/detect.ts";
import { findMentioned } from "../text-syntax/entities/plan-entities.ts";
import { openText, routeEdit, withGuesses } from "../text-syntax/open-text.ts";
import { journeysNamed } from "../text-syntax/parse-journey-header.ts";
import { parseStatements } from "../text-syntax/parse-statements.ts";
import { parseViewsOrGroups } from "../text-syntax/parse-views-or-groups.ts";
import type { ParseWarning } from "../text-syntax/parsed-text.ts";
import { planText } from "../text-syntax/plan-text.ts";
import { missingBrace } from "../text-syntax/text-syntax-parser.ts";
import { bindReading, storedIdOf } from "./bind-reading.ts";
import { findKeptViews } from "./find-kept-views.ts";
import { lineAt, sliceOf } from "./text-patches.ts";
import type { NodeMention, Reading } from "./text-view.ts";

const maxSkippedLines = 10;

/** Each update of a stored text repeats most steps of the last one. */
const recentReadings = new Map<string, Reading>();
const maxRecentLength = 300_000;

/** Reads a text with the IDs of its design. */
export function readText(text: string, design: Design): Reading {
  return bindReading(readAlone(text, design), design, storedIdOf(design));
}

/**
 * Reads a text as a file would be read, except that notes are only comments, and a line with an error is skipped.
 * @param owner the design whose views stay views, even if they list a component that no line has
 * @param removed has the views that the owner had before, which also stay views
 */
export function readAlone(text: string, owner?: Design, removed?: Design): Reading {
  const reading = readCached(text, []);
  const viewStarts = owner === undefined ? [] : findKeptViews(reading.parsed, owner, removed);
  return viewStarts.length === 0 ? reading : readCached(text, viewStarts);
}

function readCached(text: string, viewStarts: readonly number[]): Reading {
  if (sumBy([...recentReadings.keys()], ({ length }) => length + 1000) > maxRecentLength) recentReadings.clear();
  return recentReadings.getOrInsertComputed(`${viewStarts.join()}:${text}`, () => readWithout(text, [], viewStarts));
}

export const readStoredText = (design: Design): Reading => readAlone(design.text?.lines?.join("\n") ?? "", design);

/** Only the whole text tells a view from a group. */
function withoutViews(text: string): string {
  const { views = [] } = parseStatements(text);
  return views.reduceRight((rest, { at }) => rest.slice(0, at.from) + rest.slice(at.to), text);
}

function readWithout(text: string, errors: readonly ParseWarning[], viewStarts: readonly number[]): Reading {
  const source = errors.reduce((rest, { at }) => {
    const { from, to } = lineAt(rest, at.from);
    return rest.slice(0, from) + rest.slice(from, to).replace(/[^{}]/g, " ") + rest.slice(to);
  }, text);
  const editStart = source.search(routeEdit);
  const earlier = editStart > 0 ? openText("", withoutViews(source.slice(0, editStart))) : null;
  const start = earlier?.ok ? earlier.value : emptyDesign();
  const parsed = parseViewsOrGroups(source, start, viewStarts);
  const plan = planText({ ...parsed, notes: [] }, { design: start, maxNodes: limits.nodes, isWholeDesign: true });
  const canSkip = parsed.declarations === undefined && errors.length < maxSkippedLines;
  if (plan.error && plan.error.code !== "too-large" && canSkip)
    return readWithout(text, [...errors, ...plan.warnings.slice(0, 1)], viewStarts);
  const added = upsertRecords(start, { records: plan.drawn, kinds: kindDirectory });
  const design = added.ok ? withGuesses(plan.stored ?? start, added.value) : start;
  const mentions = parsed.nodes.flatMap((each, index) => {
    const node = plan.mentions[index]?.node;
    return node === undefined ? [] : { span: each.at, ...each, node };
  });
  const journeys = new Map(design.journeys);
  return {
    text,
    parsed,
    design,
    mentions,
    links: plan.links.flatMap(({ edge, arrow, caller = -1, callee = -1 }) => {
      const [from, to] = [mentions[caller], mentions[callee]];
      return from && to ? { edge, arrow, from, to } : [];
    }),
    entityMentions: [
      ...(parsed.holdings ?? []).flatMap(({ entities }) => entities),
      ...(parsed.journeys ?? []).flatMap(({ uses = [] }) => uses),
    ].flatMap((mention) => {
      const entity = findMentioned(design, mention)?.id;
      return entity === undefined ? [] : { ...mention, entity };
    }),
    blocks: (parsed.journeys ?? []).flatMap(({ name, at, end = at.to }) => {
      const journey = journeysNamed({ journeys }, name || "Journey")[0]?.id ?? "";
      return journeys.delete(journey) ? { journey, header: at, at: { ...at, to: end } } : [];
    }),
    problems: [
      ...errors,
      ...plan.warnings,
      ...mentions.flatMap((mention) => findUnfinished(text, mention)),
      ...Array.from(text.matchAll(/(?<=^[ \t]{0,99}),/gm), ({ index }) => ({
        at: lineAt(text, index),
        text: "A line can't start with a comma. Join it to the line above.",
      })),
      ...(added.ok ? [] : [{ at: lineAt(text, 0), text: added.problem.message }]),
    ],
    isReadable: added.ok && plan.error === null,
  };
}

/** Matches a shape, as in "A[API]" and "B((API))", a label before a name, as in "|reads| db", and a subgraph. */
const mermaidSyntax = /^[\p{L}\d_-]+(?:\[|\([([])|^\|[^|]+\|\s*\S|^[A-Z]\([A-Z_]|^subgraph \S+ ?\[/u;
const mermaidAdvice = "This looks like Mermaid. Paste the whole chart to convert it, or write “Browser -> API”.";

/** The parser accepts half an arrow, or an open quote or parenthesis, as part of a name. */
function findUnfinished(text: string, { span }: NodeMention): readonly ParseWarning[] {
  const unquoted = sliceOf(text, span).replace(/"(?:[^"\\]|\\.?)*"/g, "_");
  if (mermaidSyntax.test(unquoted) || diagramHeader.test(unquoted)) return [{ at: span, text: mermaidAdvice }];
  if (/(?:^|\s)[-~=.<>](?:\s|$)/.test(unquoted.replace(/p[\d.]+ <|\(.*/g, "")))
    return [{ at: span, text: "Finish the arrow, as in “a -> b”, or put the name in quotes." }];
  return /^"|\([^()]*$/.test(unquoted) ? [{ at: span, text: "Add the closing quote or parenthesis." }] : [];
}

export const hasOpenBrace = ({ problems }: Reading): boolean => problems.some(({ text }) => text === missingBrace);
