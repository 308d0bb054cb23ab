import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { limits } from "#src/core/design/limits.ts";
import { joinLabelLines, namesProduct } from "../../text-syntax/name-qualifiers.ts";

interface SplitLabel {
  readonly name: string;
  /** The remaining lines, such as a technology or a description. */
  readonly details: readonly string[];
}

/** A name with a qualifier still fits on a card at this length. */
const maxQualifiedLength = 44;
const maxNameWords = 5;
const maxLines = 40;

const countWords = (text: string): number => text.match(/[\p{L}\p{N}]\S*/gu)?.length ?? 0;
const endsOpen = /(?:[&/+-]|\b(?:and|for|of|to)|^(?:amazon|aws|azure|google|apache|cloud|microsoft)|\([^)]*)$/i;
const startsOpen = /^(?:[&/+] |(?:and|for|of) )/;
const typeNoun = /^(?:api|service|server|function|module|gateway|worker|queue|cluster)s?$/i;
const isPlain = (line: string): boolean => /^[\p{L}\p{N}][\p{L}\p{N} &/+.'’_-]*(?:\(s\))?$/u.test(line);

/** Returns true if a line break falls inside a phrase, as in "Amazon⏎S3" and "SQS /⏎RabbitMQ". */
export const breaksPhrase = (previous: string, line: string): boolean =>
  !/^[[(•*-]/.test(line) && (endsOpen.test(previous) || startsOpen.test(line));

/** Separates a shape's name, which can be wrapped over several lines, from the text below it. */
export function splitLabel(label: string): SplitLabel {
  const lines: string[] = [];
  let firstParagraph = Number.POSITIVE_INFINITY;
  for (const row of label.trim().split("\n", maxLines)) {
    const line = row.slice(0, limits.labelLength).replace(/\s+/g, " ").trim();
    const previous = lines.at(-1) ?? "";
    if (line === "") firstParagraph = Math.min(firstParagraph, lines.length);
    // A UML stereotype, such as «service», precedes the name.
    else if (lines.length === 0 && /^(?:«.*»|<<.*>>)$/.test(line) && label.trim() !== row.trim()) continue;
    else if (previous !== "" && (breaksPhrase(previous, line) || typeNoun.test(line))) {
      lines[lines.length - 1] = `${previous}${/\S-$/.test(previous) ? "" : " "}${line}`.slice(0, limits.labelLength);
      if (firstParagraph === lines.length) firstParagraph = Number.POSITIVE_INFINITY;
    } else lines.push(line);
  }
  if (firstParagraph === 0) firstParagraph = Number.POSITIVE_INFINITY;
  const end = lines.findIndex((line, index) => index > 0 && (index >= firstParagraph || !isPlain(line)));
  const leading = end < 0 ? lines : lines.slice(0, end);

  const count = countWords(leading.join(" ")) <= maxNameWords && !hidesType(leading) ? leading.length : 1;
  const name = joinLabelLines(lines.slice(0, count)).replace(/:$/, "").slice(0, limits.labelLength);
  const details = lines.slice(count);
  const qualifier = details[0]?.replace(/^\((.*)\)$/, "$1") ?? "";
  const isQualifier = details.length === 1 && isPlain(qualifier) && !name.includes("(");
  return isQualifier && name.length + qualifier.length + 3 <= maxQualifiedLength
    ? { name: `${name} (${qualifier})`, details: [] }
    : { name, details };
}

/** In "Redis auth⏎Login sessions" and "Clients⏎Web/API", the second line would hide the first one's type. */
function hidesType(lines: readonly string[]): boolean {
  const [first, joined] = [parseName(lines[0] ?? "").kind, parseName(lines.join(" ")).kind];
  if (first === null || joined === first) return false;
  const isList = /[/+&]/.test(lines[1] ?? "");
  return (isList && !namesProduct(lines[1] ?? "")) || (joined === null && lines.every((line) => countWords(line) > 1));
}

/** Matches a heading such as "Requirements", or an estimate such as "2M DAU". */
const noteStart =
  /^(?:(?:[\w-]+ ){0,2}(?:estimat(?:es|ions?)|requirements|assumptions|constraints|trade-?offs)|back.of.(?:the.)?envelope[^\n]*|out of scope):? *\n+[^\n]*(?:\n|\d)|^~?\d[\d.,]* ?[kmb]? ?(?:[dm]au|[rqt]ps|\w+ ?(?:\/|per )(?:s|sec|day|month))\b/i;

/** Returns true for a table's columns: a list of short items that includes a key. */
export function listsFields(label: string): boolean {
  const items = label
    .slice(0, 1000)
    .split(/[\n,|()[\]{}]/)
    .filter((item) => countWords(item) > 0);
  const isKey = (item: string) =>
    /^\W*(?:id|ID|Id|uuid|\w+(?:_id|Id|ID))\s*(?:$|[:-]|\s\w+$)|\b(?:PK|FK|varchar|VARCHAR)\b/.test(item);
  return items.length >= 3 && items.some(isKey) && items.every((item) => countWords(item) <= 5);
}

/** Returns true if the text explains something instead of naming it. */
export function isSentence(label: string): boolean {
  const { name } = splitLabel(label);
  // A sentence that's wrapped by hand continues in lowercase.
  const wrapped = /^\S+ \S+ \S[^\n]*(?:\n(?:\p{Ll}|\p{L}+ \p{L}+ \p{Ll})[^\n]*)+/u.exec(
    label.slice(0, limits.labelLength),
  )?.[0];
  const words = Math.max(countWords(name.replace(/\(.*/, "")), countWords(wrapped ?? "") - 3);
  return (
    words > 6 ||
    noteStart.test(label) ||
    (words > 3 && /[.!?]$|[.,:] /.test(name)) ||
    /^(?:[•*-] |\d+[.)] |(?:note|todo)\b:|(?:get|post|put|patch|delete) \/|@\w+$|©|https?:)/i.test(name)
  );
}

/** Returns true for a sentence that can't be a component's long name, such as "Order service that stores the orders". */
export function isProse(label: string): boolean {
  if (noteStart.test(label) || /^(?:note|todo):/i.test(label)) return true;
  const start = label.split(/\s+/, 3);
  const startsWithName = start.some((_, index) => parseName(start.slice(0, index + 1).join(" ")).kind !== null);
  return isSentence(label) && countWords(label) > 6 && /^\S+ \p{Ll}/u.test(label) && !startsWithName;
}

/** Returns true for a protocol or a verb, which labels a line even if it's closer to a shape. */
export function isLineLabel(label: string): boolean {
  return /^(?:rest|g?rpc|https?|tcp|udp|tls|json|publish(?:es)?|subscribes?|reads?|writes?|yes|no)$/i.test(label);
}

/** Returns true for a step number, a single letter, or a symbol. */
export function isMarker(label: string): boolean {
  return /^(?:(?:step )?\(?\d{1,2}(?:\.\d|[a-z])?[.)'’′]?|[a-z]|[^\p{L}\p{Nd}]{1,4})$/iu.test(label.trim());
}

/** Returns the name without a number, so that "Worker 1" and "Worker N" match. */
export const stemOf = (name: string): string => name.slice(0, 80).replace(/ ?(?:\d+|\bN)$/i, "");
