import { lastInteger } from "#src/core/util/numbers.ts";

/** Builds a string from pieces of a source string and maps output offsets back to source offsets. */
function createRewrittenText(source: string) {
  const pieces: string[] = [];
  /** Output and source offsets of each piece that isn't contiguous with the previous piece in the source. */
  const jumps: { readonly at: number; readonly source: number }[] = [];
  let length = 0;
  let next = -1;

  function copy(from: number, to: number): void {
    if (from === to) return;
    add(source.slice(from, to), from);
    next = to;
  }

  /** Appends `text` as the replacement for the source text at offset `from`. */
  function replace(from: number, text: string): void {
    add(text, from);
    next = -1;
  }

  function add(text: string, from: number): void {
    if (text === "") return;
    if (from !== next) jumps.push({ at: length, source: from });
    pieces.push(text);
    length += text.length;
  }

  function toText(): string {
    return pieces.join("");
  }

  function sourceOffset(offset: number): number {
    const jump = jumps[lastInteger(0, jumps.length - 1, (index) => (jumps[index]?.at ?? 0) <= offset)];
    return jump === undefined ? offset : Math.min(source.length, jump.source + offset - jump.at);
  }

  return { copy, replace, toText, sourceOffset };
}

/** Nonstandard JSON syntax that the parser accepts. The values appear verbatim in the warning. */
type JsonExtension =
  | "a code fence"
  | "surrounding text"
  | "comments"
  | "trailing commas"
  | "typographic quotes"
  | "single quotes"
  | "unquoted keys"
  | "nonbreaking or invisible spaces"
  | "full-width punctuation"
  | "invalid number formats"
  | "Python literals";

export interface RepairedJson {
  /** The repaired JSON. Ambiguous input is left unchanged for the parser to reject. */
  readonly text: string;
  /** Maps an offset in `text` to its offset in the source. It's exact at both ends of a token. */
  readonly sourceOffset: (offset: number) => number;
  readonly extensions: readonly JsonExtension[];
}

const space = /[ \t\r\n]+/y;
const unicodeSpace = /[\p{Zs}\p{Cf}\v\f\u0085\u2028\u2029]+/uy;
const anySpace = /[\s\p{Z}\p{Cf}\u0085]+/uy;
export const commentPattern = /\/\/[^\r\n]*|#[^\r\n]*|\/\*.*?(?:\*\/|$)/sy;
const word = /[\p{L}_$][\p{L}\p{N}_$-]*/uy;
const number = /[-+−.\d][-+\w.]*/y;
const jsonNumber = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?$/i;

const fullWidth: ReadonlyMap<string, string> = new Map([
  ["，", ","],
  ["：", ":"],
  ["｛", "{"],
  ["｝", "}"],
  ["［", "["],
  ["］", "]"],
]);
const pythonLiterals: ReadonlyMap<string, string> = new Map([
  ["True", "true"],
  ["False", "false"],
  ["None", "null"],
]);
const doubleQuotes = '"“”„‟«»＂';
const singleQuotes = "'‘’‚‛`´＇";

/** Converts almost-valid JSON to strict JSON in a single linear-time pass. */
export function repairJson(input: string): RepairedJson {
  const span = findDesignSpan(input);
  const source = input.slice(0, span.end);
  const extensions = new Set<JsonExtension>();
  /** For each quote style, the offset up to which no closing quote exists. This avoids rescanning a line. */
  const unclosedUntil = new Map<string, number>();
  let depth = 0;
  const out = createRewrittenText(source);

  if (span.isFenced) extensions.add("a code fence");
  else if (span.start > 0) extensions.add("surrounding text");
  for (let at = span.start; at < source.length;) {
    const spaces = endOf(space, at);
    out.copy(at, spaces);
    const unicodeSpaceEnd = endOf(unicodeSpace, spaces);
    if (unicodeSpaceEnd > spaces) replace(spaces, " ", "nonbreaking or invisible spaces");
    const commentEnd = endOf(commentPattern, unicodeSpaceEnd);
    if (commentEnd > unicodeSpaceEnd) replace(unicodeSpaceEnd, " ", "comments");
    at = commentEnd > at ? commentEnd : writeToken(at);
  }
  return { text: out.toText(), sourceOffset: out.sourceOffset, extensions: [...extensions] };

  function replace(from: number, text: string, extension: JsonExtension): void {
    out.replace(from, text);
    extensions.add(extension);
  }

  /** Returns the end of the pattern's match at `at`, or `at` if there is no match. */
  function endOf(pattern: RegExp, at: number): number {
    pattern.lastIndex = at;
    return pattern.test(source) ? pattern.lastIndex : at;
  }

  function afterTrivia(from: number): number {
    for (let at = from; ;) {
      const next = endOf(commentPattern, endOf(anySpace, at));
      if (next === at) return at;
      at = next;
    }
  }

  /** Writes the token at `at` and returns its end offset. */
  function writeToken(at: number): number {
    const char = source.charAt(at);
    if (char === '"') return writeDoubleQuoted(at);
    if (doubleQuotes.includes(char))
      return writeAlternateQuoted(at, doubleQuotes, "typographic quotes") ?? writePunctuation(at);
    if (singleQuotes.includes(char))
      return writeAlternateQuoted(at, singleQuotes, "single quotes") ?? writePunctuation(at);
    return writeWord(at) ?? writeNumber(at) ?? writePunctuation(at);
  }

  /** Copies a double-quoted string. An unclosed string ends at the end of the line. */
  function writeDoubleQuoted(from: number): number {
    let at = from + 1;
    while (at < source.length && source[at] !== '"' && source[at] !== "\n") at += source[at] === "\\" ? 2 : 1;
    const end = Math.min(source.length, source[at] === '"' ? at + 1 : at);
    out.copy(from, end);
    return end;
  }

  /**
   * Converts a string that uses other quotes. A quote closes it only before a delimiter, so the apostrophe in "it's"
   * doesn't. Returns null if the string isn't closed on this line.
   */
  function writeAlternateQuoted(from: number, quotes: string, extension: JsonExtension): number | null {
    if (from < (unclosedUntil.get(quotes) ?? 0)) return null;

    const pieces: string[] = [];
    let chunkStart = from + 1;
    let at = from + 1;
    for (; at < source.length && source[at] !== "\n"; at += 1) {
      const char = source.charAt(at);
      if (quotes.includes(char) && canEndString(at + 1)) {
        replace(from, `"${pieces.join("")}${source.slice(chunkStart, at)}"`, extension);
        return at + 1;
      }
      if (char === '"') {
        pieces.push(source.slice(chunkStart, at), '\\"');
        chunkStart = at + 1;
      }
      if (char !== "\\") continue;
      at += 1;
      if (source[at] === '"' || !(quotes + singleQuotes).includes(source.charAt(at))) continue;
      // JSON doesn't allow escaping other quote characters, so drop the backslash.
      pieces.push(source.slice(chunkStart, at - 1));
      chunkStart = at;
    }
    unclosedUntil.set(quotes, at);
    return null;
  }

  function canEndString(at: number): boolean {
    const next = endOf(anySpace, at);
    return next >= source.length || /^(?:[,:}\]，：｝］#]|\/[/*])/.test(source.slice(next, next + 2));
  }

  function writeWord(at: number): number | null {
    const end = endOf(word, at);
    if (end === at) return null;
    const text = source.slice(at, end);
    const literal = pythonLiterals.get(text);
    if (/[:：]/.test(source.charAt(afterTrivia(end)))) replace(at, `"${text}"`, "unquoted keys");
    else if (literal !== undefined) replace(at, literal, "Python literals");
    else out.copy(at, end);
    return end;
  }

  /** Normalizes "+5", ".5", "5.", and "1_000". Leaves "010" unchanged because it could be octal. */
  function writeNumber(at: number): number | null {
    const end = endOf(number, at);
    if (end === at) return null;
    const text = source.slice(at, end);
    const normalized = text
      .replace("−", "-")
      .replace(/^\+/, "")
      .replace(/^(-?)\./, "$10.")
      .replace(/(\d)\.(?!\d)/, "$1")
      .replace(/(\d)_(?=\d)/g, "$1");
    if (text === normalized || !jsonNumber.test(normalized)) out.copy(at, end);
    else replace(at, normalized, "invalid number formats");
    return end;
  }

  function writePunctuation(at: number): number {
    const char = source.charAt(at);
    const ascii = fullWidth.get(char) ?? char;
    if (ascii === "," && /[}\]｝］]/.test(source.charAt(afterTrivia(at + 1)))) {
      replace(at, " ", "trailing commas");
      return at + 1;
    }
    if (ascii === char) out.copy(at, at + 1);
    else replace(at, ascii, "full-width punctuation");
    if (ascii === "{" || ascii === "[") depth += 1;
    if (ascii !== "}" && ascii !== "]") return at + 1;
    depth -= 1;
    return depth === 0 ? afterDesign(at + 1) : at + 1;
  }

  /** Drops prose after the closing brace, unless it contains another brace or bracket that could start more JSON. */
  function afterDesign(at: number): number {
    const rest = source.slice(at);
    if (/^[\s;]*$/.test(rest)) return source.length;
    if (/[{[｛［]/.test(rest)) return at;
    extensions.add("surrounding text");
    return source.length;
  }
}

/** The location of the design JSON within surrounding text, such as a chatbot response. */
interface DesignSpan {
  readonly start: number;
  readonly end: number;
  readonly isFenced: boolean;
}

const fence = /```+|~~~+/g;

/**
 * Finds the single fenced JSON block, or else the text from the first brace onward. Returns the whole text if it starts
 * like JSON.
 */
function findDesignSpan(source: string): DesignSpan {
  const whole = { start: 0, end: source.length, isFenced: false };
  if (/^[\s\p{Cf}]*(?:[{[｛"'“]|\/[/*]|$)/u.test(source)) return whole;
  const blocks = fencedBlocks(source);
  const designs = blocks.length > 1 ? blocks.filter(({ start, end }) => hasFormat(source.slice(start, end))) : blocks;
  const [only, other] = designs;
  if (only !== undefined) return other === undefined ? only : whole;
  const brace = source.search(/[{｛]/);
  // Keys before the first brace indicate truncated JSON rather than surrounding prose.
  return brace === -1 || /["'”’]\s*:/.test(source.slice(0, brace)) ? whole : { ...whole, start: brace };
}

function fencedBlocks(source: string): readonly DesignSpan[] {
  const fences = [...source.matchAll(fence)];
  const blocks: DesignSpan[] = [];
  for (let index = 0; index < fences.length; index += 2) {
    const opening = fences[index];
    if (opening === undefined) break;
    const contentStart = opening.index + opening[0].length;
    // An unclosed block runs to the end of the text.
    const end = fences[index + 1]?.index ?? source.length;
    const languageTagLength =
      /^[ \t]*[\w.+-]*\s*/.exec(source.slice(contentStart, Math.min(end, contentStart + 100)))?.[0].length ?? 0;
    const start = contentStart + languageTagLength;
    if (/[{[｛]/.test(source.charAt(start))) blocks.push({ start, end, isFenced: true });
  }
  return blocks;
}

function hasFormat(text: string): boolean {
  return /plimsoll/i.test(text);
}
