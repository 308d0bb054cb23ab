import type { Design } from "#src/core/design/document.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { writeTextSyntax } from "../text-syntax/write-text-syntax.ts";
import { addEdges, addJourneys, addNodes } from "./add-to-text.ts";
import { bindReading, nameKeyOf, storedIdOf } from "./bind-reading.ts";
import { type Comparison, compareText, findDifferences, hasIdSuffix } from "./compare-text.ts";
import { hasOpenBrace, readAlone, readText } from "./read-text.ts";
import { commentsIn, removeExtras, removeLeftovers } from "./remove-from-text.ts";
import { restateDesign, restateEdges, restateJourneys, restateNodes, stripValues } from "./restate-facts.ts";
import { rewordFacts } from "./reword-facts.ts";
import { applyPatches, insert, type Patch, remove, sliceOf } from "./text-patches.ts";
import type { NodeMention, Reading } from "./text-view.ts";
import { writeName } from "./write-lines.ts";

const maxRounds = 6;

/** Returns a design's stored text, with as few changes as possible to make it say what the design does. */
export function updateText(design: Design): Reading {
  const stored = readAlone(design.text?.lines?.join("\n") ?? "");
  const idOf = storedIdOf(design);
  const bound = bindReading(stored, design, idOf, true);
  if (stored.parsed.declarations !== undefined) {
    const current = bindReading(stored, design, idOf);
    return findDifferences(current.design, design).length === 0 ? current : readText(writeTextSyntax(design), design);
  }
  const renames = stored.mentions.flatMap((mention, index) => {
    const [node] = lookUpAll(design.nodes, [bound.mentions[index]?.node ?? "", idOf(mention.node)]);
    const isSame = node === undefined || (node.name ?? "") === stored.design.nodes.get(mention.node)?.name;
    return isSame ? [] : rename(stored, mention, writeName(design, node.id));
  });
  const typedLines = new Set(design.text?.lines);
  let best = repair(withPatches(compareText(bound, design), renames), typedLines);
  const countDifferences = (reading: Reading): number => findDifferences(reading.design, design).length;
  for (const fallback of fallbacks) {
    if (countDifferences(best) === 0 || stored.text === "") break;
    const other = repair(withPatches(best, fallback(best)), typedLines);
    if (countDifferences(other) < countDifferences(best)) best = other;
  }
  return best;
}

type Step = (comparison: Comparison) => readonly Patch[];

const fallbacks: readonly Step[] = [
  // These values can apply to other records, as a timeout after a name does to all its callers.
  (comparison) =>
    stripValues(
      comparison,
      comparison.mentions.filter(
        (each) =>
          each.timeoutMs ?? each.retries ?? each.percentage ?? each.latencyTargets ?? each.availability ?? each.facts,
      ),
    ),
  (comparison) => {
    const all = { from: 0, to: comparison.text.length };
    return [{ ...all, text: commentsIn(comparison, all).join("\n") }];
  },
];

function withPatches(comparison: Comparison, patches: readonly Patch[]): Comparison {
  const { wanted } = comparison;
  const text = applyPatches(comparison.text, patches);
  return text === comparison.text ? comparison : compareText(readText(text, wanted), wanted);
}

/** Reads the text again after each step, so the parser decides what's still wrong, and a step can leave work for others. */
function repair(start: Comparison, typedLines: ReadonlySet<string>): Comparison {
  const steps: readonly Step[] = [
    (comparison) => (hasOpenBrace(comparison) ? [insert(comparison.text.length, "\n}")] : []),
    addIds,
    removeExtras,
    removeExtras,
    addNodes,
    addEdges,
    (comparison) => removeLeftovers(comparison, typedLines),
    addJourneys,
    rewordFacts,
    restateDesign,
    restateNodes,
    restateEdges,
    restateJourneys,
  ];
  const seen = new Set<string>();
  let current = start;
  while (!seen.has(current.text) && seen.size < maxRounds) {
    seen.add(current.text);
    for (const step of steps) current = withPatches(current, step(current));
  }
  return current;
}

function rename(
  { design }: Reading,
  { at, name, node, typeText, isQuoted }: NodeMention,
  text: string,
): readonly Patch[] {
  const isInName = typeText && design.nodes.get(node)?.name?.endsWith(`(${typeText.text})`);
  return [
    name === "" && !isQuoted ? insert(at.from, `${text} `) : { ...at, text },
    ...(isInName ? [remove(typeText.at)] : []),
  ];
}

/** Groups can tell components with one name apart, until a new line must refer to one of them. */
function addIds(comparison: Comparison): readonly Patch[] {
  const { text, design, wanted, mentions } = comparison;
  const changed = findDifferences(design, wanted);
  const calls = lookUpAll(wanted.journeys, changed).flatMap(({ route = [] }) => route.flatMap((entry) => entry.calls));
  const edges = lookUpAll(wanted.edges, [...changed, ...calls.map(({ edge }) => edge)]);
  const ids = [...changed, ...edges.flatMap(({ source, target }) => [source, target])];
  const names = new Set(lookUpAll(wanted.nodes, ids).map(nameKeyOf));
  return mentions.flatMap((mention) => {
    const node = wanted.nodes.get(mention.node);
    const name = node && names.has(nameKeyOf(node)) ? writeName(wanted, node.id) : "";
    return hasIdSuffix(name) && !hasIdSuffix(sliceOf(text, mention.at)) ? rename(comparison, mention, name) : [];
  });
}
