import type { Cursor } from "../../text-syntax/cursor.ts";
import { removeQuotes } from "../chart/label.ts";

export interface MermaidNode {
  readonly id: string;
  /** Undefined if the node has only an ID. */
  readonly label?: string | undefined;
  /** The shape's name in Mermaid, if it has a meaning here. */
  readonly shape?: string | undefined;
  /** The icon's ID or the image's URL. */
  readonly icon?: string | undefined;
  readonly className?: string | undefined;
}

/** Pairs of label brackets, longest first. */
const brackets: readonly (readonly [open: string, close: string, shape?: string])[] = [
  ["(((", ")))", "circle"],
  ["[(", ")]", "cyl"],
  ["((", "))", "circle"],
  ["([", "])"],
  ["[[", "]]"],
  ["{{", "}}"],
  ["[", "]"],
  ["(", ")"],
  ["{", "}"],
  [">", "]"],
];

/** Consumes an ID, which can contain hyphens and dots between letters. "api-service" is one ID, and "a-->b" is two. */
function takeId(cursor: Cursor): string {
  return cursor.takeSticky(/[\p{L}\p{M}\p{N}_]+(?:[-./*$][\p{L}\p{M}\p{N}_]+){0,999}/uy)?.[0] ?? "";
}

/** Consumes the node at the cursor, including its class suffix. Returns null if there's no node. */
export function takeNode(cursor: Cursor): MermaidNode | null {
  const id = takeId(cursor);
  if (id === "") return null;
  const before = takeClass(cursor);
  const shape = takeShape(cursor);
  return { id, ...shape, ...takeAttributes(cursor), className: takeClass(cursor) ?? before };
}

function takeClass(cursor: Cursor): string | undefined {
  return cursor.takeSticky(/ ?:::/y) === null ? undefined : takeId(cursor);
}

function takeShape(cursor: Cursor): Omit<MermaidNode, "id"> {
  const { text } = cursor;
  const start = cursor.offset + (cursor.match(/^ [[({]/) === null ? 0 : 1);
  for (const [open, close, shape] of brackets) {
    const from = start + open.length;
    const end = text.startsWith(open, start) ? findClosingBracket(cursor, from, close) : null;
    if (end === null) continue;
    cursor.offset = end + close.length;
    // The slashes of a trapezoid aren't part of its label.
    const label = removeQuotes(text.slice(from, end).replace(/^[/\\]([\s\S]*)[/\\]$/, "$1"));
    return { label, shape, icon: /\bfa[bklrs]?:fa-([\w-]+)/.exec(label)?.[1] };
  }
  return {};
}

const maxLabelLength = 2000;

/** Finds the label's closing bracket. A label can contain paired brackets, and a quoted one can contain anything. */
function findClosingBracket(cursor: Cursor, from: number, close: string): number | null {
  const { text } = cursor;
  const quote = /^[/\\]?\s*"/.exec(text.slice(from, from + 20))?.[0];
  if (quote !== undefined) {
    const end = cursor.next(close, cursor.next('"', from + quote.length));
    return end < text.length ? end : null;
  }
  let depth = 0;
  for (let offset = from; offset < Math.min(text.length, from + maxLabelLength); offset += 1) {
    const char = text.charAt(offset);
    if (depth <= 0 && text.startsWith(close, offset)) return offset;
    if ("([{".includes(char)) depth += 1;
    else if (")]}".includes(char)) depth -= 1;
    // A label can span lines, but if a link follows, its bracket was never closed.
    else if (
      char === "\n" &&
      (depth !== 0 || /--|==|-\.|\[|^end$/.test(text.slice(offset + 1, offset + 200).split("\n", 1)[0] ?? ""))
    )
      break;
  }
  const end = cursor.next(close, from);
  return end < cursor.endOfLine() ? end : null;
}

/** Consumes node attributes such as `@{ shape: cyl, label: "Orders" }`. */
function takeAttributes(cursor: Cursor): Omit<MermaidNode, "id"> {
  const data = cursor.takeSticky(/@\{(?:"[^"]{0,2000}"|[^"}]){0,2000}\}/y)?.[0];
  if (data === undefined) return {};

  return Object.fromEntries(
    [...data.matchAll(/\b(label|shape|icon|img)"?: ?(?:"([^"]*)"|'([^']*)'|([^,\n}]*))/g)].map(
      ([, key, double, single, plain]) => [key === "img" ? "icon" : key, (double ?? single ?? plain)?.trim()],
    ),
  );
}
