import { definedFields } from "#src/core/util/collections.ts";
import { holdsData, kindOf, roleOf, splitTechnologies, type TypeClues } from "../../import/weigh-clues.ts";
import { endsInTypeNoun, namesProduct } from "../../text-syntax/name-qualifiers.ts";
import { breaksPhrase } from "../drawing/split-label.ts";

/** A name takes no further line that would make it longer than this. */
export const maxNameLength = 40;
const maxLineWordCount = 3;
const maxProductLines = 5;

const plainText = /^\p{L}[\p{L}\p{N}.'’_-]*(?: \p{L}[\p{L}\p{N}.'’_-]*)*$/u;
/** A phrase with one of these words says what a component does or uses, and not what it is. */
const prose = /(?:^| )(?:uses?|using|with|via|and|for|to|from|in|calls|reads|writes)(?: |$)/i;
const isOneWord = (text: string): boolean => !/[ _-]/.test(text);

/** Separates a label's name, which can wrap over several lines, from the lines below it. */
export function splitName(lines: readonly string[]): { readonly name: string; readonly below: readonly string[] } {
  let [name = "", ...below] = lines;
  for (const line of lines.slice(1)) {
    const joined = `${name} ${line}`;
    if (joined.length > maxNameLength || !continuesName(name, line)) break;
    [name, below] = [joined, below.slice(1)];
  }
  return { name, below };
}

/** Returns true for "API⏎Gateway" and "Cache⏎(Valkey)", but not for "Orders API⏎Prices, cache". */
function continuesName(name: string, line: string): boolean {
  if (/^\(.*\)$/.test(line) || breaksPhrase(name, line)) return true;
  const words = line.split(" ");
  if (name.endsWith(")") || !plainText.test(line) || prose.test(line) || words.length > maxLineWordCount) return false;
  const kind = kindOf(name);
  if (kind === null) return true;
  // A plural, such as "Jobs", lists what the component handles.
  const endsInNoun = endsInTypeNoun(line) && !/s$/i.test(line);
  if (namesProduct(line)) return endsInNoun && !namesProduct(name) && !endsInTypeNoun(name);
  if (endsInNoun && (words.length === 1 || /^read replica$/i.test(line))) return true;
  if (!isOneWord(name) || endsInTypeNoun(name)) return false;
  // Redis can be a "Job queue", but a framework only uses a "Response cache".
  if (namesProduct(name)) return endsInNoun && !(roleOf(kind) === "server" && holdsData(kindOf(line)));
  // A word such as "User" only suggests a type, so it can start a longer name.
  return endsInNoun || (words.length === 1 && !/s$/i.test(name));
}

/** Reads the products below a name. Only one that starts a line says what the component is. */
export function readProducts(name: string, below: readonly string[]): Pick<TypeClues, "technology" | "tags"> {
  const lists = below.slice(0, maxProductLines).map(splitTechnologies);
  const isProduct = (text: string): boolean => namesProduct(text) && !prose.test(text);
  const kind = kindOf(name);
  // A client lists the platforms that it runs on.
  const technology = kind === "client" ? undefined : lists.map(([first = ""]) => first).find(isProduct);
  const tags = kind === null ? [] : lists.flat().filter(namesProduct);
  return { ...definedFields({ technology }), tags };
}
