import { Cursor } from "./cursor.ts";
import type { ParsedView, ViewMember } from "./parsed-text.ts";
import { takeQuoted } from "./quoted-text.ts";
import { commentMark } from "./tokens.ts";

/** The keyword is lowercase, so "View layer {" is a group. The name is empty while the user replaces it. */
const header = new RegExp(
  String.raw`([^\S\r\n]{0,16})view[^\S\r\n]((?:"[^"\r\n]{0,400}"|(?!--|:\s|${commentMark})[^"{};,<>→←↔⇢⇒\r\n]){1,400})(?:\r?\n[ \t]{0,16})?\{`,
);

/** A block is a group if it contains an arrow, an instance count, or another block, or if an arrow follows it. */
const body = new RegExp(
  String.raw`((?:"[^"\r\n]*"|${commentMark}.*(?!.)|(?!--|${commentMark}| x\d+\b)[^"{}<>→←↔⇢⇒]|"(?![^"\r\n]*")){0,200000})(\}(?![ \t]*[-~=.<→])|$)`,
);

const block = new RegExp(header.source + body.source, "y");

/** Matches a comment, or else a member: a list marker, "journey", and a name that can have quotes and an ID. */
const item = new RegExp(
  String.raw`(${commentMark}.*)|(?:[-*•] )?(journey )?(?:((?:"[^"\r\n]*")+|“[^”\r\n]{0,400}”)(?:@([^\s,;]+))?|([^\s,;](?:(?!${commentMark})[^,;\r\n])*))`,
  "g",
);

const unquote = (text: string): string => takeQuoted(new Cursor(text)) ?? text;

/** Consumes a block such as "view Data { api, db }". Returns null without advancing if there's none. */
export function takeView(cursor: Cursor, groups: ReadonlySet<number>): ParsedView | null {
  const found = cursor.matchSticky(block);
  if (found === null) return null;
  const [, indent = "", name = "", list = "", brace] = found;
  if (groups.has(found.index + indent.length)) return null;
  cursor.offset += found[0].length;
  const members: ViewMember[] = [];
  const comments: string[] = [];
  const start = cursor.offset - (list + brace).length;
  for (const match of list.matchAll(item)) {
    const [whole, comment, keyword, quoted, id, plain = ""] = match;
    const from = start + match.index;
    const at = { from, to: from + whole.trimEnd().length };
    if (comment) comments.push(comment);
    else members.push({ at, id, name: unquote(quoted ?? plain.trim()), isJourney: keyword !== undefined });
  }
  const at = { from: found.index + indent.length, to: cursor.offset };
  return { at, name: unquote(name.trim()), members, comments, isOpen: !brace };
}
