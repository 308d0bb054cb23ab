import type { Catalog } from "#src/core/component-api/kind.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";

const countWords = ["two", "three", "four", "five", "six", "seven", "eight", "nine"];
const numbered = /^(?<stem>.*\S) ?(?<!\d)(?<number>\d+)$/u;

/** Names several components at once: "the three shards", "Orders 1 to 4", or "Active LB and Passive LB". */
export function nameMembers(design: Design, catalog: Catalog, ids: readonly string[]): string {
  const names = nodeNames(design, ids);
  const stem = sharedStem(names);
  if (stem === null) return joinWithAnd(names);
  const kind = lookUpAll(design.nodes, ids)[0]?.kind ?? "";
  const noun = stem.toLowerCase();
  const isTypeName = ` ${catalog.get(kind)?.title.toLowerCase()}`.endsWith(` ${noun}`);
  const areAllOfType = [...design.nodes.values()].every((node) => node.kind !== kind || ids.includes(node.id));
  if (isTypeName && areAllOfType && isRegularNoun(stem))
    return `the ${countWords[ids.length - 2] ?? ids.length} ${noun}s`;
  const numbers = names.map(numberOf).sort((first, second) => first - second);
  const isRun = numbers.every((number, index) => number === (numbers[0] ?? 0) + index);
  const first = names.find((name) => numberOf(name) === numbers[0]);
  return isRun && ids.length > 2 ? `${first} to ${numbers.at(-1)}` : joinWithAnd(names);
}

/** Returns what precedes the number, if all the names differ only in it. */
function sharedStem(names: readonly string[]): string | null {
  const [first = null, ...others] = names.map((name) => numbered.exec(name)?.groups?.["stem"] ?? null);
  return others.length > 0 && others.every((stem) => stem === first) ? first : null;
}

function numberOf(name: string): number {
  return Number(numbered.exec(name)?.groups?.["number"]);
}

/** An acronym keeps its capitals, and these endings take more than an "s". */
function isRegularNoun(stem: string): boolean {
  return !/\p{Lu}{2}|(?:[sxz]|[cs]h|[^aeiou]y)$/u.test(stem);
}
