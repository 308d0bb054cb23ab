import type { Cursor } from "../cursor.ts";
import { findNamedPresets } from "../facts/find-named-presets.ts";

const bracket = /[ \t]{0,16}(?:[-*•] )?([[\]()])/y;
/** Matches "(b, c)" and "(b (worker), c)". Without a comma, the parentheses give an unnamed component's type. */
const roundList = /[ \t]{0,16}\((?:[ \t]{0,16}\r?\n|((?:[^(),\n]|\([^()\n]{0,80}\)){1,200},[^()\n]{0,200}))/y;

function startsRoundList(cursor: Cursor): boolean {
  const found = cursor.matchSticky(roundList);
  return found !== null && findNamedPresets(found[1] ?? "").length === 0;
}

/** Tracks the brackets around a name or a list. Brackets aren't part of a name. */
export class OpenLists {
  /** The closing brackets of the open lists, innermost last. */
  readonly #ends: string[] = [];
  #start = 0;

  get end(): string | undefined {
    return this.#ends.at(-1);
  }

  /** Consumes a bracket. Returns the size of the outermost list if it closes, else 0, or null if there's no bracket. */
  take(cursor: Cursor, nodeCount: number, followsName: boolean): number | null {
    const found = cursor.matchSticky(bracket);
    if (found === null) return null;
    const ends = this.#ends;
    if (found[1] === "[" || (found[1] === "(" && !followsName && startsRoundList(cursor))) {
      if (ends.length === 0) this.#start = nodeCount;
      ends.push(found[1] === "[" ? "]" : ")");
    } else if (found[1] === this.end) ends.pop();
    else return null;
    cursor.offset += found[0].length;
    return ends.length === 0 ? nodeCount - this.#start : 0;
  }

  /** A list can span lines if it's closed before the next one opens. */
  continues(cursor: Cursor): boolean {
    const { end } = this;
    return end !== undefined && cursor.next(end) < cursor.next(end === "]" ? "[" : "(");
  }
}
