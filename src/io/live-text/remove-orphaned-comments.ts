import { nodeName } from "#src/core/design/names.ts";
import type { ParsedNote, ParsedView, TextRange } from "../text-syntax/parsed-text.ts";
import { titleIn } from "../with-wording.ts";
import type { Comparison } from "./compare-text.ts";
import { contains, lineAt, type Patch, remove, sliceOf } from "./text-patches.ts";

/** Something that a line states. */
interface Subject {
  readonly at: TextRange;
  readonly isDeleted: boolean;
}

/**
 * Removes the comments about deleted items: those on or directly above a line whose subjects are all deleted, those in
 * the block of a deleted group, journey, or view, and those that follow or name a deleted component on its line.
 */
export function removeOrphanedComments(comparison: Comparison): readonly Patch[] {
  const { text, parsed, mentions, wanted } = comparison;
  const lineStartOf = ({ at }: { readonly at: TextRange }): number => lineAt(text, at.from).from;
  const blocks = listBlocks(comparison);
  const deletedBlocks = [...blocks, ...listGroups(comparison)].filter(({ isDeleted }) => isDeleted);
  const components = mentions.map((mention) => ({ ...mention, isDeleted: !wanted.nodes.has(mention.node) }));
  const componentsByLine = Map.groupBy(components, lineStartOf);
  // Later entries win: a line is about its block, or else its connections, or else its components.
  const subjectsByLine = new Map<number, readonly Subject[]>([
    ...componentsByLine,
    ...Map.groupBy(listArrows(comparison), lineStartOf),
    ...Map.groupBy(blocks, lineStartOf),
  ]);
  const deletedLines = new Set<number>();
  for (const [start, subjects] of subjectsByLine) {
    if (subjects.every(({ isDeleted }) => isDeleted)) deletedLines.add(start);
  }

  function isOrphaned(note: ParsedNote): boolean {
    const line = lineAt(text, note.at.from);
    if (deletedLines.has(line.from) || components[note.nodeIndex ?? -1]?.isDeleted) return true;
    if (deletedBlocks.some(({ at }) => contains(at, line.from))) return true;
    if (text.slice(line.from, note.at.from).trim() === "") {
      const isTitle = line.from === 0 && titleIn(text) === wanted.name;
      return !isTitle && deletedLines.has(line.to + 1);
    }
    const words = toSearchText(note.text);
    const neighbors = componentsByLine.get(line.from) ?? [];
    return neighbors.some(({ at, isDeleted }) => isDeleted && words.includes(toSearchText(sliceOf(text, at))));
  }

  const patches: Patch[] = [];
  // Going upward lets each line of a long comment follow the one below it.
  for (const note of parsed.notes.toReversed()) {
    const isLabel = mentions.some(({ labelAt }) => labelAt && labelAt.to === note.at.to);
    if (isLabel || !isOrphaned(note)) continue;
    patches.push(remove(note.at));
    if (!subjectsByLine.has(lineStartOf(note))) deletedLines.add(lineStartOf(note));
  }
  return patches;
}

/** Returns the comments in a view's block, except those that follow a deleted component. */
export function remainingViewComments(
  { text, mentions, design, wanted }: Comparison,
  view: ParsedView,
): readonly string[] {
  const deletedNames = mentions
    .filter(({ node }) => !wanted.nodes.has(node))
    .flatMap(({ at, node }) => [sliceOf(text, at), nodeName(design, node)].map(toSearchText));
  const lineEnds = view.members
    .filter(({ name }) => deletedNames.includes(toSearchText(name)))
    .map(({ at }) => text.slice(at.to, lineAt(text, at.to).to).replace(/^[\s,;]+/, ""));
  return view.comments.filter((comment) => !lineEnds.includes(comment));
}

/** A group's block stays as long as one of its members does. */
function listGroups({ mentions, wanted }: Comparison): readonly Subject[] {
  const kept = mentions.filter(({ node }) => wanted.nodes.has(node));
  return mentions.flatMap(({ node, body }) => {
    if (body === undefined) return [];
    return { at: body, isDeleted: !wanted.nodes.has(node) && !kept.some(({ at }) => contains(body, at.from)) };
  });
}

/** Pads each word with spaces, so that a search matches only whole words. */
function toSearchText(text: string): string {
  return ` ${text} `.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, " ");
}

function listBlocks({ blocks, parsed, design, wanted }: Comparison): readonly Subject[] {
  const viewIds = [...design.views.keys()];
  return [
    ...blocks.map(({ at, journey }) => ({ at, isDeleted: !wanted.journeys.has(journey) })),
    ...(parsed.views ?? []).map(({ at }, index) => ({ at, isDeleted: !wanted.views.has(viewIds[index] ?? "") })),
  ];
}

/** A connection that was reversed, or that now passes through a new component, isn't deleted. */
function listArrows({ parsed, mentions, design, wanted }: Comparison): readonly Subject[] {
  const addedIds = [...wanted.nodes.keys()].filter((id) => !design.nodes.has(id));
  const pairs = new Set([...wanted.edges.values()].map(({ source, target }) => `${source} ${target}`));
  const writtenPairs = new Set([...design.edges.values()].map(({ source, target }) => `${source} ${target}`));

  function isKept(source: string, target: string): boolean {
    if (!wanted.nodes.has(source) || !wanted.nodes.has(target)) return false;
    // A journey's call can skip components, so it needs no connection of its own.
    if (!writtenPairs.has(`${source} ${target}`)) return true;
    if (pairs.has(`${source} ${target}`) || pairs.has(`${target} ${source}`)) return true;
    const leaves = addedIds.some((id) => pairs.has(`${source} ${id}`));
    return leaves && addedIds.some((id) => pairs.has(`${id} ${target}`));
  }

  return parsed.arrows.flatMap(({ at, from, to }) => {
    const sources = (from ?? []).flatMap(({ nodeIndex }) => mentions[nodeIndex]?.node ?? []);
    const targets = (to ?? []).flatMap(({ nodeIndex }) => mentions[nodeIndex]?.node ?? []);
    return sources.flatMap((source) => targets.map((target) => ({ at, isDeleted: !isKept(source, target) })));
  });
}
