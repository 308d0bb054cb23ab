import type { Catalog } from "#src/core/component-api/kind.ts";
import type { Subject } from "#src/core/component-api/rules/rule-facts.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { ascending, lookUpAll } from "#src/core/util/collections.ts";

const countWords = ["two", "three", "four", "five", "six", "seven", "eight", "nine"];
const numbered = /^(?<stem>.*\S) ?(?<!\d)(?<number>\d+)$/u;
/** The ending of a name such as "Links 1 of 4". */
const total = /(?<=\d) of \d+$/;

/** Names several components at once: "the three shards", "Orders 1 to 4", or "Active LB and Passive LB". */
export function nameMembers(design: Design, catalog: Catalog, ids: readonly string[]): string {
  return subjectOf(design, catalog, ids).name;
}

/** Like `nameMembers`, with what a sentence needs to start with the name and to choose its verb. */
export function subjectOf(design: Design, catalog: Catalog, ids: readonly string[]): Subject {
  const count = ids.length;
  const names = nodeNames(design, ids);
  const withoutTotals = names.map((name) => name.replace(total, ""));
  const stem = sharedStem(withoutTotals);
  if (stem !== null && isWholeType(design, catalog, ids, stem) && isRegularNoun(stem)) {
    const plural = `${countWords[count - 2] ?? count} ${stem.toLowerCase()}s`;
    return { name: `the ${plural}`, capitalized: `The ${plural}`, count };
  }
  const name = (stem === null ? null : formatRange(withoutTotals)) ?? formatNameList(names);
  return { name, capitalized: name, count };
}

/** Whether the stem names the components' type, and the design has no other component of it. */
function isWholeType(design: Design, catalog: Catalog, ids: readonly string[], stem: string): boolean {
  const kind = lookUpAll(design.nodes, ids)[0]?.kind ?? "";
  const isTypeName = ` ${catalog.get(kind)?.title} `.toLowerCase().endsWith(` ${stem.toLowerCase()} `);
  const included = new Set(ids);
  return isTypeName && [...design.nodes.values()].every((node) => node.kind !== kind || included.has(node.id));
}

/** Returns null unless three or more names have consecutive numbers. */
function formatRange(names: readonly string[]): string | null {
  const sorted = names.toSorted(ascending(numberOf));
  const numbers = sorted.map(numberOf);
  const isRun = numbers.every((number, index) => number === (numbers[0] ?? 0) + index);
  return isRun && names.length > 2 ? `${sorted[0]} to ${numbers.at(-1)}` : null;
}

/** Returns what precedes the number, if all the names differ only in it. The editor doesn't number the first. */
function sharedStem(names: readonly string[]): string | null {
  const [first = null, ...others] = names.map((name) => numbered.exec(name)?.groups?.["stem"] ?? name);
  return others.length > 0 && others.every((stem) => stem === first) ? first : null;
}

function numberOf(name: string): number {
  return Number(numbered.exec(name)?.groups?.["number"]);
}

/** An acronym keeps its capitals, and these endings take more than an "s". */
function isRegularNoun(stem: string): boolean {
  return !/\p{Lu}{2}|(?:[sxz]|[cs]h|[^aeiou]y)$/u.test(stem);
}
