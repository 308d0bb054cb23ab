import type { Cursor } from "../../text-syntax/cursor.ts";

export interface Link {
  readonly label: string;
  /** The link's line and ends without an inline label, such as "-.->". */
  readonly operator: string;
}

/** Matches a complete link. `opening` matches the start of a link with an inline label: "-- label -->". */
const completeLink = /[xo<]?(?:-{2,99}[->xo]|={2,99}[=>xo]|-\.{1,99}-[>xo]?)|~{3,99}|<--(?= *\w+ *(?:[[(;\n]|$))/y;
const opening = /^[xo<]?(--|==|-\.)/;
const closings: Readonly<Record<string, RegExp>> = {
  "--": /-{2,99}[->xo]/,
  "==": /={2,99}[=>xo]/,
  "-.": /\.{1,99}-[>xo]?/,
};
const maxInlineLabelLength = 500;

/** Consumes the link at the cursor. Returns null if there's no link. */
export function takeLink(cursor: Cursor): Link | null {
  const operator = cursor.matchSticky(completeLink)?.[0];
  if (operator !== undefined) {
    cursor.offset += operator.length;
    return { operator, label: takePipeLabel(cursor) };
  }
  const opened = cursor.match(opening);
  const closing = closings[opened?.[1] ?? ""];
  if (opened === null || closing === undefined) return null;
  const from = cursor.offset + opened[0].length;
  const ahead = cursor.text.slice(from, from + maxInlineLabelLength);
  // A quoted label can contain dashes and line breaks.
  const quoted = /^ *"[^"]*"/.exec(ahead)?.[0] ?? "";
  const closed = closing.exec(ahead.slice(quoted.length).split("\n", 1)[0] ?? "");
  if (closed === null) return null;
  const label = ahead.slice(0, quoted.length + closed.index);
  cursor.offset = from + label.length + closed[0].length;
  return { label, operator: opened[0].slice(0, -1) + closed[0].slice(opened[1] === "-." ? 0 : 1) };
}

/** Consumes a "|label|" after a link. */
function takePipeLabel(cursor: Cursor): string {
  const found = cursor.matchSticky(/[ \t]{0,99}\|( ?"[^"]{0,2000}" ?|[^|\n]{0,2000})\|/y);
  cursor.offset += found?.[0].length ?? 0;
  return found?.[1] ?? "";
}
