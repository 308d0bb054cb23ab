import { definedFields } from "#src/core/util/collections.ts";
import type { Cursor } from "./cursor.ts";
import { hedgePattern } from "./facts/split-hedges.ts";
import type { ArrowMeaning } from "./parsed-text.ts";
import type { ArrowToken } from "./statement-chain.ts";

interface Verb {
  readonly source: string;
  readonly meaning: ArrowMeaning;
  readonly isBackward?: true;
  /**
   * The label that this verb gives the connection. Traffic inference uses it to decide which requests take the
   * connection.
   */
  readonly label?: string;
}

/**
 * Matches an optional object, as in "publishes events to". Requires the verb's -s form, because "read api to …" isn't a
 * sentence.
 */
const object = String.raw`(?:(?<=s) \p{L}{2,20})?`;
const hedgedRate = String.raw`(?:${hedgePattern}|about) ~?\d[\w.,]{0,16} ?(?:\/|[rqt]p[sm]|req\w*|per)`;
/** Prevents "users reads 100/s" and "100 calls per second" from being parsed as verbs. */
const notAmount = String.raw`(?! (?:per|and|or|only|with|at|p\d+|an? (?:sec|min|hour|day)\w*|${hedgedRate})\b)`;
const notAfterAmount = String.raw`(?<!(?:^|\s)~?\d\S{0,16} (?:\S{1,8} )?\w{5,6})`;
/** In "reads from raw reads and writes to s3", the second "reads" ends a name. */
const notInTarget = String.raw`(?<!\bfrom (?:(?!(?:and|which|that|then) )[\p{L}-]{1,20} ){1,3}reads?)`;

/** Longer phrases are listed first, so that they match first. */
const verbs: readonly Verb[] = [
  { source: `reads?${notInTarget} (?:from )?and writes?(?: to)?(?! ~?\\d)`, meaning: "calls" },
  { source: `(?:reads?|fetch(?:es)?|pulls?|loads?)${object} from`, meaning: "reads", label: "reads" },
  { source: `(?:writes?|saves?|uploads?)${object} (?:to|into)|stores${object} in`, meaning: "calls", label: "writes" },
  { source: `(?:publish(?:es)?|emits?|produces?|enqueues?)${object} (?:to|into|on)`, meaning: "sends" },
  {
    source: `(?:consumes?|receives?)${object} from|(?:subscribes?|listens?) to|consumes|is called by`,
    meaning: "calls",
    isBackward: true,
  },
  { source: "replicates? to", meaning: "copies" },
  {
    source: `(?:sends?|push(?:es)?|forwards?)${object} to|(?:talks?|connects?|routes|proxies) to|routes (?:traffic|requests) to|depends? on`,
    meaning: "calls",
  },
  { source: `reads${notAfterAmount}${notAmount}(?! ~?\\d)|polls`, meaning: "reads", label: "reads" },
  { source: `writes${notAfterAmount}${notAmount}(?! ~?\\d)`, meaning: "calls", label: "writes" },
  // After a word such as "video", "calls" is a noun and not a verb, as in "video calls service".
  {
    source: `(?<!\\b(?:video|voice|phone|audio|conference|missed|sales) )(?:calls|(?<=s )call)${notAmount}`,
    meaning: "calls",
  },
  {
    source: `(?<!\\b(?:slow|saved|sql|search|top|popular|heavy|complex|typical|light|simple) )queries${notAmount}|uses|invokes|triggers`,
    meaning: "calls",
  },
];

const verb = new RegExp(
  String.raw` (?:(and|which|that|then) )?(?:${verbs.map(({ source }) => `(${source})`).join("|")})(?= {1,4}[\p{L}\d"“[+])`,
  "iuy",
);

/** Matches an "and" between two targets of a verb. It doesn't match before a number, where "and" joins quantities. */
export const conjunction = / and(?= [\p{L}"“])(?! (?:an? (?:read |hot )?(?:replica|standby)|timeout|retries)\b)/iuy;

/** Matches a verb after the space at the cursor and returns it as an arrow token, without advancing. */
export function matchVerb(cursor: Cursor): { readonly token: ArrowToken; readonly isJoined: boolean } | null {
  const found = cursor.text.charAt(cursor.offset) === " " ? cursor.matchSticky(verb) : null;
  if (found === null) return null;
  const [whole, joiner, ...phrases] = found;
  const index = phrases.findIndex((phrase) => phrase !== undefined);
  const { meaning = "calls", isBackward = false, label } = verbs[index] ?? {};
  const at = { from: cursor.offset + 1, to: cursor.offset + whole.length };
  const keepsSubject = /^(?:and|then)$/i.test(joiner ?? "");
  return {
    token: { at, meaning, isBackward, keepsSubject, ...definedFields({ label }) },
    isJoined: joiner !== undefined,
  };
}
