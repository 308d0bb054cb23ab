import { joinNonEmpty } from "#src/core/util/collections.ts";
import { findMentioned } from "../text-syntax/entities/plan-entities.ts";
import { writeUses } from "../text-syntax/entities/write-entities.ts";
import { isFreeName } from "../text-syntax/phrases/header-uses.ts";
import { commentMark } from "../text-syntax/tokens.ts";
import { writeJourneyHeader } from "../text-syntax/write-amounts.ts";
import { type Comparison, findMismatches, type Mismatch, onlyIn } from "./compare-text.ts";
import { explicitFacts } from "./explicit-facts.ts";
import { readStoredText } from "./read-text.ts";
import { commentsIn, cut } from "./remove-from-text.ts";
import { contains, insert, lineAt, type Patch, remove, sliceOf } from "./text-patches.ts";
import type { NodeMention } from "./text-view.ts";
import { writeCall, writeDesignFacts, writeJourney, writeNodeFacts } from "./write-lines.ts";

const pathsOf = (mismatches: readonly Mismatch[]): string[] => mismatches.map(({ path }) => path);
const isWritten = ({ written }: Mismatch): boolean => written !== undefined;
const hasValues = ({ at, span, name }: NodeMention): boolean => name === "" || span.from < at.from || at.to < span.to;

/** Reduces mentions to their names. The next round writes their facts again. */
export function stripValues({ nameOf, wanted }: Comparison, mentions: readonly NodeMention[]): readonly Patch[] {
  const valued = mentions.filter((each) => hasValues(each) && wanted.nodes.has(each.node));
  return valued.map(({ span, node }) => ({ ...span, text: nameOf(node) }));
}

/** Adds facts to a component's mention. A fact in parentheses can override a product's preset. */
export function restateNodes(comparison: Comparison, hasGuessedTypes = false): readonly Patch[] {
  const { text, design, wanted, mentionsOf, blocks } = comparison;
  return [...findMismatches(design, wanted, "nodes")].flatMap(([id, all]) => {
    const mismatches = all.filter((each) => hasGuessedTypes || isWritten(each) || each.wanted !== undefined);
    if (mismatches.length === 0) return [];
    const mentions = mentionsOf(id);
    const own =
      mentions.findLast(hasValues) ?? mentions.find(({ at }) => !blocks.some((each) => contains(each.header, at.to)));
    if (own === undefined) return insert(0, `${comparison.nameOf(id)}\n`);
    // Parentheses after a colon, as in "api: x4", would turn its amounts into a note.
    const beforeColon = /^(?:\([^()]*\)|[^:()])*(?=:\s)/.exec(text.slice(own.at.to, own.span.to))?.[0];
    const span = beforeColon === undefined ? own.span : { ...own.span, to: own.at.to + beforeColon.length };
    const typed = sliceOf(text, span);
    const { bare, listed } = writeNodeFacts(wanted, id, pathsOf(mismatches));
    const isRepeated = [...bare, ...listed].some((item) => text.slice(own.at.to, own.span.to).includes(item));
    // A second rate would override a schedule, but leave the schedule in the text.
    const isBlocked = (each: Mismatch): boolean =>
      each.path === "kind"
        ? mentions.some(({ typeText }) => typeText)
        : isWritten(each) && (each.wanted === undefined || each.path === "rate");
    if (isRepeated || mismatches.some(isBlocked)) return stripValues(comparison, mentions);
    const items = listed.join(", ");
    const withItems = typed.endsWith(")") ? `${typed.slice(0, -1)}, ${items})` : `${typed} (${items})`;
    return { ...span, text: [items === "" ? typed : withItems, ...bare].join(" ") };
  });
}

/** Extends or replaces a connection's label. One that shares its label or arrow with others moves to its own line. */
export function restateEdges(comparison: Comparison): readonly Patch[] {
  const { text, design, wanted, links, linksOf } = comparison;
  const shared = new Set<string>();
  const wrong = findMismatches(design, wanted, "edges");
  // A count for a journey that's gone has no effect, but leaves a warning.
  const typedProblems = new Set(readStoredText(wanted).problems.map((problem) => problem.text));
  for (const { at } of comparison.problems.filter((problem) => !problem.isNote && !typedProblems.has(problem.text)))
    for (const { edge, arrow, to } of links)
      if (to.labelAt && at.from === arrow.at.from && wanted.edges.has(edge)) wrong.getOrInsertComputed(edge, () => []);
  const patches = [...wrong].flatMap(([id, mismatches]) =>
    linksOf(id)
      .slice(0, 1)
      .flatMap(({ arrow, to, from }) => {
        const { labelAt = insert(to.span.to, "") } = to;
        const siblings = links.filter((link) => link.arrow === arrow);
        const isOwn =
          siblings.every((link) => link.to !== to || link.edge === id) && from.node === wanted.edges.get(id)?.source;
        const call = writeCall(wanted, id);
        const hasArrow = sliceOf(text, arrow.at) === call.arrow;
        const isInline = isOwn && from.at.to < to.at.to && !to.body && (hasArrow || siblings.length === 1);
        const [typed, label] = [sliceOf(text, labelAt), call.label && `: ${call.label}`];
        if (!isInline || (typed === label && hasArrow)) {
          shared.add(id);
          return [];
        }
        const options = writeCall(wanted, id, pathsOf(mismatches)).label;
        const isAddition = mismatches.every((each) => !isWritten(each) && each.path !== "name");
        if (typed !== "" && hasArrow && isAddition && !typed.includes(options))
          return insert(labelAt.to, `, ${options}`);
        return [
          { ...arrow.at, text: call.arrow },
          { ...labelAt, text: label },
        ];
      }),
  );
  return [...patches, ...cut(comparison, shared)];
}

/** A journey can be a rate after a name, or a block. Removes it if it's wrong in a form that no other step corrects. */
export function removeWrongRates(comparison: Comparison): readonly Patch[] {
  const { design, wanted, blocks, mentionsOf } = comparison;
  const wrong = [...onlyIn(design, wanted, "journeys"), ...findMismatches(design, wanted, "journeys").keys()];
  const nodes = findMismatches(design, wanted, "nodes");
  return [...design.journeys.values()].flatMap(({ id, source }) => {
    const block = blocks.find(({ journey }) => journey === id);
    if (block === undefined) return wrong.includes(id) ? stripValues(comparison, mentionsOf(source)) : [];
    return nodes.has(source) && !explicitFacts(design).journeys.has(id) ? remove(block.at) : [];
  });
}

/** Rewrites a block's header if that's enough, and else the block, with its comments first. */
export function restateJourneys(comparison: Comparison): readonly Patch[] {
  const { text, design, wanted, blocks, nameOf } = comparison;
  const mismatches = findMismatches(design, wanted, "journeys");
  // A deleted entity's name has no effect, but leaves a warning. One that the user typed wrongly stays.
  const deletedUses = (comparison.parsed.journeys ?? [])
    .flatMap(({ uses = [] }) => uses)
    .filter((use) => !findMentioned(design, use) && findMentioned(readStoredText(wanted).design, use));
  return blocks.flatMap(({ journey: id, header, at }) => {
    const journey = wanted.journeys.get(id);
    const own = mismatches.get(id) ?? (deletedUses.some((use) => contains(header, use.at.from)) ? [] : undefined);
    if (journey === undefined || own === undefined) return [];
    const [first = "", ...calls] = writeJourney(wanted, id, nameOf);
    const typed = sliceOf(text, header);
    const uses = writeUses(wanted, journey, isFreeName);
    // Without a block or an entity, only the form with "from" is a new journey.
    const needsSource = /: from /.test(typed) || (at.to === header.to && journey.uses === undefined);
    const line = needsSource ? first.replace(/ \{$/, "") : writeJourneyHeader(wanted, journey, uses);
    if (line !== typed && !pathsOf(own).includes("route")) return { ...header, text: line };
    return { ...at, text: [first, ...commentsIn(comparison, at).map((each) => `  ${each}`), ...calls].join("\n") };
  });
}

export function restateDesign({ text, design, wanted, parsed }: Comparison): readonly Patch[] {
  const mismatches = findMismatches(design, wanted, "design").get("");
  if (mismatches === undefined) return [];
  const lines = (parsed.facts ?? []).flatMap(({ at }) => (at ? lineAt(text, at.from) : []));
  if (mismatches.some(isWritten) && lines.length > 0) return lines.map(remove);
  const items = joinNonEmpty(writeDesignFacts(wanted, pathsOf(mismatches)), ", ");
  const afterComments = new RegExp(`^(?:${commentMark}.*\n)*`).exec(text)?.[0].length ?? 0;
  return items === "" ? [] : [insert(afterComments, `design (${items})\n`)];
}
