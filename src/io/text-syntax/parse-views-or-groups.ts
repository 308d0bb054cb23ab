import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { limits } from "#src/core/design/limits.ts";
import { findClosestMatch } from "#src/core/util/closest-match.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { planDeclarations } from "./declarations/plan-declarations.ts";
import { Draft } from "./design-draft.ts";
import { findHoldings } from "./find-holdings.ts";
import { NodeNameIndex, nameKeyOf } from "./node-name-index.ts";
import { parseStatements } from "./parse-statements.ts";
import { type ParsedText, type ParsedView, type ParseWarning, suggestionFix, type ViewMember } from "./parsed-text.ts";
import { planNodes } from "./plan-nodes.ts";
import { findMember } from "./plan-views.ts";

/**
 * Parses a text in which a block such as "view layer { web, templates }" is a group if it introduces a component. A
 * block that names one of the design's views stays a view. It also decides where "holds" is a keyword.
 * @param viewStarts the offsets of other blocks that stay views
 */
export function parseViewsOrGroups(text: string, design?: Design, viewStarts: readonly number[] = []): ParsedText {
  const plain = parseStatements(text, design);
  if ((plain.views ?? plain.holdingCandidates) === undefined) return plain;
  const before = design ?? emptyDesign();
  const found = plain.holdingCandidates && findHoldings(plain, before);
  const parse = (groups: ReadonlySet<number>): ParsedText => {
    const read = parseStatements(text, design, { groups, holdings: found?.starts ?? new Set() });
    return { ...read, warnings: [...read.warnings, ...(found?.warnings ?? [])] };
  };
  const parsed = found ? parse(new Set()) : plain;
  if (parsed.views === undefined) return parsed;
  const viewNames = new Set(Array.from(before.views.values(), nameKeyOf));
  const names = new Set([...before.nodes.values(), ...parsed.nodes].map(nameKeyOf));
  const candidates = parsed.views
    .filter((block) => canBeGroup(block) && !viewNames.has(nameKeyOf(block)) && !viewStarts.includes(block.at.from))
    .filter(({ members }) => members.some((member) => !names.has(normalizeForSearch(member.name))));
  if (candidates.length === 0) return parsed;

  const newMembers = findNewMembers(candidates, parsed, before);
  if (newMembers.size === 0) return parsed;
  const viewLikeGroups = [...newMembers.keys()];
  const grouped = parse(new Set(viewLikeGroups.map(({ at }) => at.from)));
  const typos = [...newMembers.values()].slice(0, limits.problems).flatMap((member) => noteTypo(member, names));
  return { ...grouped, viewLikeGroups, warnings: [...grouped.warnings, ...typos] };
}

function canBeGroup({ isOpen, members }: ParsedView): boolean {
  return !isOpen && !members.some(({ isJourney }) => isJourney);
}

/** Returns the first component that each block introduces. Only planning knows that "pg" is "postgres". */
function findNewMembers(
  blocks: readonly ParsedView[],
  parsed: ParsedText,
  before: Design,
): ReadonlyMap<ParsedView, ViewMember> {
  const { design } = planDeclarations(parsed, before);
  const draft = new Draft(design);
  const nameIndex = new NodeNameIndex(design.nodes.values(), new Set());
  planNodes(parsed, draft, nameIndex, () => {}, limits.nodes);
  const introduced = new Set(blocks.map(({ name }) => nameKeyOf({ name: `view ${name}` })));
  const newMembers = new Map<ParsedView, ViewMember>();
  for (const block of blocks) {
    const member = block.members.find(
      (each) => !introduced.has(normalizeForSearch(each.name)) && !findMember(each, draft, nameIndex),
    );
    if (member === undefined) continue;
    newMembers.set(block, member);
    for (const each of block.members) introduced.add(normalizeForSearch(each.name));
  }
  return newMembers;
}

/** A misspelled member would otherwise turn a view into a group without a message. */
function noteTypo({ at, name }: ViewMember, names: ReadonlySet<string>): readonly ParseWarning[] {
  const similar = findClosestMatch(name, names);
  if (!similar) return [];
  const text = `“${name}” is a new component, so this block is a group, not a view. Did you mean “${similar}”?`;
  return [{ at, text, isNote: true, quickFix: suggestionFix(similar, at) }];
}
