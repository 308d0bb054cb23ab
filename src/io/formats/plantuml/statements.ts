import type { ChartNode } from "../chart/chart.ts";
import { setLabel, setShape } from "../chart/chart.ts";

/** An element's declaration, such as `database "Orders" as db <<PostgreSQL>> {`. */
export interface Declaration {
  readonly keyword: string;
  /** The alias, or else the label. */
  readonly key: string;
  readonly label: string;
  readonly stereotypes: readonly string[];
  /** The text after the name and alias. */
  readonly rest: string;
}

export interface Arrow {
  /** The ends as written, with their brackets or quotes. */
  readonly left: string;
  readonly right: string;
  readonly leftHead: string;
  readonly rightHead: string;
  /** The line with its style and direction, such as "-[#red]down-". */
  readonly line: string;
  readonly label: string;
}

const keywords =
  `actor agent artifact boundary card circle cloud collections component control database entity file folder
  frame hexagon interface label node package participant person port portin portout process queue rectangle stack storage
  usecase`.split(/\s+/);

/** Matches a plain ID, or a name in quotes, brackets, colons, or parentheses. */
const name = String.raw`"[^"]*"|\[[^\]]+\]|:[^:]+:|\([^()]+\)|[\p{L}\p{N}_@]+(?:\.[\p{L}\p{N}_]+)*`;
const hyphenatedName = String.raw`[\p{L}\p{N}_.]+(?:-[\p{L}\p{N}_.]+)+|${name}`;
const decoration = "(?: ?<<[^>]*>>| #[^ {]+)*";
const declarationPattern = new RegExp(
  String.raw`^(?:(${keywords.join("|")}|\(\))(?:/? |(?=["[])))?(${hyphenatedName})(${decoration})(?: ?as (${hyphenatedName}))?(.*)$`,
  "iu",
);
const style = String.raw`(?:\[[^\]]*\])?`;
const direction = "(?:left|right|up|down|le?|ri?|do?|u)";
const arrowPattern = new RegExp(
  String.raw`^(?:\(\) ?)?(${name})(?:::\w+)?(?: "[^"]*")? ?((?:(?<= )[ox*+#0^])?[<|)\\/]{0,2})([-.=~]{1,20}${style}(?:(?:${direction}|\(?0\)?)${style}(?=[-.=~]))?[-.=~]{0,20}${style})([|>\\/]{0,2}(?:[ox*+#0^(](?= ))?) ?(?:"[^"]*" (?![:#+*-]))?(?:\(\) ?)?(${hyphenatedName})(?:::\w+)?(?: ?[-+*!]{2})*${decoration} ?(?::(.*))?$`,
  "iu",
);

/** The keywords that brackets stand for. */
const shorthands: ReadonlyMap<string, string> = new Map([
  ["[", "component"],
  [":", "actor"],
  ["(", "usecase"],
]);

/** Removes the quotes or brackets around a name. */
export const unwrap = (text: string): string => (/^["[:(]/.test(text) ? text.slice(1, -1).trim() : text);

export function parseDeclaration(text: string): Declaration | null {
  const [, written, first = "", decorations = "", second, rest = ""] = declarationPattern.exec(text) ?? [];
  const keyword = written === "()" ? "interface" : (written?.toLowerCase() ?? shorthands.get(first.charAt(0)));
  if (keyword === undefined && (second === undefined || !first.startsWith('"'))) return null;
  // Either side of "as" can be the label.
  const isAliasFirst = second !== undefined && /^["[]/.test(second) && !first.startsWith('"');
  const [label, key] = isAliasFirst ? [second, first] : [first, second ?? first];
  const stereotypes = [...(decorations + rest).matchAll(/<<\$?([^<>]{1,80})>>/g)].map(([, words = ""]) => words.trim());
  return { keyword: keyword ?? "actor", key: unwrap(key), label: unwrap(label), stereotypes, rest };
}

export function parseArrow(text: string): Arrow | null {
  const found = arrowPattern.exec(text);
  if (found === null) return null;
  const [, left = "", leftHead = "", line = "", rightHead = "", right = "", label = ""] = found;
  // A single dot or hyphen without spaces is part of a name.
  if (leftHead + rightHead === "" && line.length === 1 && !text.includes(` ${line}`) && !left.endsWith("]"))
    return null;
  return { left, leftHead, line, rightHead, right, label };
}

/** Sets a component's name and the evidence for its type. */
export function describeNode(node: ChartNode, { keyword, label, stereotypes, rest }: Declaration): void {
  node.link = findLink(rest) ?? findLink(label) ?? node.link;
  node.tags = stereotypes.slice(0, 10);
  setLabel(node, withoutCreole(label));
  setShape(node, keyword);
  node.isExternal = stereotypes.some((words) => /external|third.?party|saas/i.test(words));
}

/** Returns the URL in `[[url{tooltip} label]]`. */
export function findLink(text: string): string | undefined {
  return /\[\["?([^\s"{[\]]{1,2000})/.exec(text)?.[1];
}

/** Removes PlantUML's wiki markup: headings, italics, monospace, links, and stereotypes. */
export function withoutCreole(label: string): string {
  return label
    .replace(/<<[^<>]{1,80}>>|""|(?<![:/])\/\/|(?<=^|\\n|\n)=+/g, "")
    .replace(/\[\[[^ \]]{1,300} ?([^\]]{0,200})\]\]/g, "$1")
    .replace(/\\[lr]/g, "\\n");
}
