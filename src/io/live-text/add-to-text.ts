import { kindDirectory } from "#library/catalog.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { groupEdgesBySource } from "#src/core/design/queries.ts";
import { joinNonEmpty, maxOf, minOf } from "#src/core/util/collections.ts";
import type { TextRange } from "../text-syntax/parsed-text.ts";
import { type Comparison, findMismatches, onlyIn } from "./compare-text.ts";
import { explicitFacts } from "./explicit-facts.ts";
import { contains, gap, indentAt, insert, lineAt, type Patch } from "./text-patches.ts";
import type { Reading } from "./text-view.ts";
import { writeCall, writeJourney, writeNodeFacts } from "./write-lines.ts";

/** Returns the whole lines around an offset that start and end outside all braces. */
function statementAt({ text, mentions, blocks }: Reading, offset: number): TextRange {
  const line = lineAt(text, offset);
  const bodies = [...mentions.flatMap(({ body }) => body ?? []), ...blocks.map(({ at }) => at)];
  const around = [line, ...bodies.filter((body) => contains(body, line.from) || contains(body, line.to))];
  const [from, to] = [minOf(around, (each) => each.from), maxOf(around, (each) => each.to)];
  return { from: lineAt(text, from).from, to: lineAt(text, to).to };
}

export const endOfStatement = (reading: Reading, offset: number): number => statementAt(reading, offset).to;

/** Adds lines after the last component outside a journey block, or at the end. */
export function addLines(reading: Reading, lines: readonly string[], atEnd = false): readonly Patch[] {
  const { text, mentions, blocks } = reading;
  const last = mentions.findLast(({ span }) => !atEnd && !blocks.some(({ at }) => contains(at, span.from)));
  const offset = endOfStatement(reading, last?.span.to ?? text.trimEnd().length);
  const added = `\n${lines.join("\n")}`;
  return lines.some(Boolean) ? [insert(offset, offset === 0 ? added.trimStart() : added)] : [];
}

/** Declares the missing components, and puts components in their groups. Connections add the ones with no facts. */
export function addNodes(comparison: Comparison): readonly Patch[] {
  const { text, design, wanted, nameOf, mentionsOf } = comparison;
  const connected = new Set([...wanted.edges.values()].flatMap(({ source, target }) => [source, target]));
  const pathsOf = (id: string) =>
    design.nodes.has(id) ? [] : [...(explicitFacts(wanted).nodes.get(id)?.keys() ?? [])];
  const isMissing = ({ id, parent }: DesignNode): boolean =>
    parent === undefined
      ? pathsOf(id).length > 0 || !(design.nodes.has(id) || connected.has(id))
      : design.nodes.get(id)?.parent === undefined;
  const missing = Map.groupBy([...wanted.nodes.values()].filter(isMissing), ({ parent }) => parent);
  const declare = (parent: string | undefined, indent: string): readonly string[] =>
    (missing.get(parent) ?? []).flatMap(({ id, kind }) => {
      const { bare, listed } = writeNodeFacts(wanted, id, pathsOf(id));
      const head = indent + joinNonEmpty([nameOf(id), ...bare, listed.length > 0 && `(${listed.join(", ")})`], " ");
      const isNewGroup = kindDirectory.isContainer(kind) && !design.nodes.has(id);
      return isNewGroup ? [`${head} {`, ...declare(id, `${indent}  `), `${indent}}`] : head;
    });
  return [...missing.keys()].flatMap((parent) => {
    if (parent === undefined) return addLines(comparison, declare(parent, ""));
    if (!design.nodes.has(parent)) return [];
    const body = mentionsOf(parent).find((each) => each.body)?.body;
    if (body === undefined) return addLines(comparison, [`${nameOf(parent)} {`, ...declare(parent, "  "), "}"]);
    const indent = indentAt(text, body.from);
    return insert(body.to - 1, [gap, ...declare(parent, `${indent}  `), indent].join("\n"));
  });
}

/** Writes each missing connection on its own line, in order with the other calls of its source. */
export function addEdges(comparison: Comparison): readonly Patch[] {
  const { text, design, wanted, links, linksOf, nameOf } = comparison;
  const mismatches = findMismatches(design, wanted, "edges");
  const bySource = groupEdgesBySource(wanted);
  const written = new Set(text.split("\n"));
  // A blank line separates the first connections from the components.
  const others = links.length === 0 ? [""] : [];
  const patches = [...wanted.edges.values()].flatMap((edge) => {
    const { id, source, target } = edge;
    if (linksOf(id).length > 0 || (design.edges.has(id) && !mismatches.has(id))) return [];
    const { arrow, label } = writeCall(wanted, id);
    const line = joinNonEmpty([`${nameOf(source)} ${arrow} ${nameOf(target)}`, label], ": ");
    if (written.has(line)) return [];
    const siblings = bySource.get(source) ?? [];
    const firstLinks = siblings.map((each) => linksOf(each.id)[0]);
    const [previous, next] = [firstLinks.slice(0, siblings.indexOf(edge)).findLast(Boolean), firstLinks.find(Boolean)];
    if (previous) return insert(endOfStatement(comparison, previous.to.span.to), `\n${line}`);
    if (next) return insert(statementAt(comparison, next.from.span.from).from, `${line}\n`);
    others.push(line);
    return [];
  });
  return [...patches, ...addLines(comparison, others)];
}

export function addJourneys(comparison: Comparison): readonly Patch[] {
  const { design, wanted, nameOf } = comparison;
  const lines = onlyIn(wanted, design, "journeys")
    .filter((id) => !design.journeys.has(id) || !explicitFacts(wanted).journeys.get(id)?.has("ratePerSecond"))
    .flatMap((id) => ["", ...writeJourney(wanted, id, nameOf)]);
  return addLines(comparison, lines, true);
}
