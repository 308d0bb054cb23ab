import { kindDirectory } from "#library/catalog.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import type { ParsedArrow, TextRange } from "../text-syntax/parsed-text.ts";
import { beforeComment } from "../text-syntax/tokens.ts";
import { endOfStatement } from "./add-to-text.ts";
import { type Comparison, onlyIn } from "./compare-text.ts";
import { contains, gap, indentAt, insert, lineAt, type Patch, remove, sliceOf } from "./text-patches.ts";
import type { NodeMention } from "./text-view.ts";

/** Removes what the design lacks, and what's in the wrong group or order. Later steps add back what should stay. */
export function removeExtras(comparison: Comparison): readonly Patch[] {
  const { design, wanted, mentions, blocks, text } = comparison;
  const journeys = onlyIn(design, wanted, "journeys");
  const extraBlocks = blocks.filter(({ journey }) => journeys.includes(journey));
  if (extraBlocks.length > 0)
    return extraBlocks.map(({ at }) => ({ ...at, text: [gap, ...commentsIn(comparison, at)].join("\n") }));
  const extras = mentions.filter(({ node, parentIndex = -1, body }) => {
    const [own, group] = [wanted.nodes.get(node), mentions[parentIndex]?.node];
    if (own === undefined || (body && !kindDirectory.isContainer(own.kind))) return true;
    return group !== undefined && group !== own.parent && design.nodes.get(node)?.parent !== own.parent;
  });
  // Without a group's braces, its members can be right where they are.
  const groups = extras.filter(({ body }) => body);
  const braces = groups.flatMap(({ body }) => (body ? [body.from, body.to - 1] : []));
  const edges = groups.length > 0 ? [] : [...onlyIn(design, wanted, "edges"), ...findOutOfOrder(comparison)];
  return [
    ...braces.map((from) => lineBreak(text, { from, to: from + 1 })),
    ...cut(comparison, new Set(edges), new Set(groups.length > 0 ? groups : extras)),
  ];
}

export function commentsIn({ parsed, text }: Comparison, range: TextRange): readonly string[] {
  return parsed.notes.flatMap(({ at }) =>
    contains(range, at.from) && beforeComment(sliceOf(text, at)) === "" ? sliceOf(text, at) : [],
  );
}

/** Line order is call order, so a connection must follow the earlier ones of its source. */
function findOutOfOrder({ design, wanted, linksOf }: Comparison): readonly string[] {
  const ranks = new Map([...wanted.edges.keys()].map((id, rank) => [id, rank]));
  // A new line can't come before one with the same ends, because the two would read as one connection.
  const missing = lookUpAll(wanted.edges, onlyIn(wanted, design, "edges"));
  const lowest = new Map<string, number>();
  return [...design.edges.values()].reverse().flatMap(({ id, source, target, drawnOnly }) => {
    const rank = ranks.get(id);
    if (rank === undefined || drawnOnly || linksOf(id).length === 0) return [];
    const twin = missing.find((edge) => edge.source === source && edge.target === target);
    if (rank > (ranks.get(twin?.id ?? id) ?? rank) || rank > (lowest.get(source) ?? rank)) return id;
    lowest.set(source, rank);
    return [];
  });
}

const lineBreak = (text: string, at: TextRange): Patch => ({ ...at, text: `${gap}\n${indentAt(text, at.from)}${gap}` });

/** Removes connections and mentions. It takes a name out of its list if it can, and else breaks the line at the arrow. */
export function cut(comparison: Comparison, edges: ReadonlySet<string>, removed = new Set<NodeMention>()): Patch[] {
  const { text, parsed, mentions, links, design, wanted } = comparison;
  const listOf = (ends: ParsedArrow["to"]) => (ends ?? []).flatMap(({ nodeIndex }) => mentions[nodeIndex] ?? []);
  const callers = new Set(parsed.arrows.flatMap(({ from }) => listOf(from)));
  const linksByArrow = Map.groupBy(links, ({ arrow }) => arrow);
  const deleted = lookUpAll(design.edges, [...edges]).filter(({ id }) => !wanted.edges.has(id));
  const patches = parsed.arrows.flatMap((arrow) => {
    const [from = [], to = []] = [arrow.from, arrow.to].map((ends) =>
      listOf(ends).filter((each) => !removed.has(each)),
    );
    const isCut = (caller: NodeMention, callee: NodeMention): boolean =>
      linksByArrow.get(arrow)?.some((link) => edges.has(link.edge) && link.from === caller && link.to === callee) ??
      deleted.some(({ source, target }) => source === caller.node && target === callee.node);
    if (arrow.from === null) from.push(...(linksByArrow.get(arrow) ?? []).map((link) => link.from));
    const targets = to.filter((callee) => from.some((caller) => isCut(caller, callee)));
    const isEmptied = [arrow.from, arrow.to].some((ends) => ends && listOf(ends).every((each) => removed.has(each)));
    const isWhole = targets.some((each) => targets.length === to.length || callers.has(each) || each.body);
    if (isEmptied || isWhole)
      return [lineBreak(text, arrow.at), ...to.flatMap(({ labelAt }) => (labelAt ? remove(labelAt) : []))];
    return targets.flatMap((each) => [
      removeMention(each),
      insert(endOfStatement(comparison, each.span.to), `\n${sliceOf(text, each.span)}`),
    ]);
  });
  return [...patches, ...[...removed].map(removeMention)];
}

const removeMention = ({ span, labelAt = span, body }: NodeMention): Patch =>
  remove(body ? span : { from: span.from, to: labelAt.to });

/** Removes the lone names that cuts leave behind, if another line has the component. */
export function removeLeftovers(comparison: Comparison): readonly Patch[] {
  const { text, mentions, mentionsOf, parsed, blocks, wanted } = comparison;
  const typedLines = new Set(wanted.text?.lines);
  const removed = new Set<NodeMention>();
  for (const [index, mention] of mentions.entries()) {
    const { at, node, parentIndex } = mention;
    const line = sliceOf(text, lineAt(text, at.from));
    const isSource = parsed.journeys?.some(({ sourceIndex }) => sourceIndex === index);
    if (typedLines.has(line) || isSource || /[<>→(]/.test(line)) continue;
    const replaces = (other: NodeMention): boolean =>
      other !== mention &&
      !blocks.some((block) => contains(block.at, other.at.to)) &&
      !removed.has(other) &&
      (parentIndex === undefined || other.parentIndex === parentIndex);
    const isBare = line.split(",").some((name) => name.trim() === sliceOf(text, at));
    if (isBare && mentionsOf(node).some(replaces)) removed.add(mention);
  }
  return [...removed].map(removeMention);
}
