export interface Negation {
  /** The negating word and the rest of its clause, as in "without a standby". */
  readonly text: string;
  readonly offset: number;
  /** The text after the negating word. */
  readonly denied: string;
  /** True for "no" and "without". "Not" and "never" are also common in names, as in "do not call list". */
  readonly isAbsence: boolean;
}

/** These negate nothing: "if not found", "204 No Content", "queue no 2", and "no SQL". */
const notAfter = String.raw`(?<!\b(?:if|when|on|[2-5]\d\d) )`;
const notBefore = String.raw`(?! \d+(?:$|[ ]?[,;():])| sql\b)`;
const clause = String.raw`(?:(?! (?:with|but|then) )(?:[^,;():\n]|,(?=\d))){1,200}`;
const negation = new RegExp(
  String.raw`(?<![^\s(,])${notAfter}(?:(no|without|w\/o)|not|never|don['’]t)${notBefore} (?=\S)(${clause})`,
  "gi",
);

export function findNegations(text: string): readonly Negation[] {
  return Array.from(text.matchAll(negation), ({ 0: match, 1: absence, 2: denied = "", index }) => ({
    text: match.trimEnd(),
    offset: index,
    denied: denied.trimEnd(),
    isAbsence: absence !== undefined,
  }));
}

/** Removes what a label denies, so that "no fallback" isn't evidence of a fallback. */
export function withoutNegations(label: string): string {
  return label.replace(negation, "");
}
