import { lastInteger } from "#src/core/util/numbers.ts";

/** Builds a string from pieces of a source string and maps output offsets back to source offsets. */
class RewrittenText {
  readonly #source: string;
  readonly #pieces: string[] = [];
  /** Output and source offsets of each piece that isn't contiguous with the previous piece in the source. */
  readonly #jumps: { readonly at: number; readonly source: number }[] = [];
  #length = 0;
  #next = -1;

  constructor(source: string) {
    this.#source = source;
  }

  copy(from: number, to: number): void {
    this.#add(this.#source.slice(from, to), from);
    this.#next = to;
  }

  /** Appends `text` as the replacement for the source text at offset `from`. */
  replace(from: number, text: string): void {
    this.#add(text, from);
    this.#next = -1;
  }

  #add(text: string, source: number): void {
    if (text === "") return;
    if (source !== this.#next) this.#jumps.push({ at: this.#length, source });
    this.#pieces.push(text);
    this.#length += text.length;
  }

  toString(): string {
    return this.#pieces.join("");
  }

  sourceOffset(offset: number): number {
    const jump =
      this.#jumps[lastInteger(0, this.#jumps.length - 1, (index) => (this.#jumps[index]?.at ?? 0) <= offset)];
    return jump === undefined ? offset : Math.min(this.#source.length, jump.source + offset - jump.at);
  }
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

interface RepairedJson {
  /** The repaired JSON. Ambiguous input is left unchanged for the parser to reject. */
  readonly text: string;
  /** Maps an offset in `text` to its offset in the source. */
  readonly sourceOffset: (offset: number) => number;
  readonly extensions: readonly JsonExtension[];
}

/** Converts almost-valid JSON to strict JSON in a single linear-time pass. */
export function repairJson(source: string): RepairedJson {
  const { start, end, isFenced } = findDesignSpan(source);
  const repairer = new JsonRepairer(source.slice(0, end));
  if (isFenced) repairer.extensions.add("a code fence");
  else if (start > 0) repairer.extensions.add("surrounding text");
  const { out, extensions } = repairer.write(start);
  return { text: out.toString(), sourceOffset: (offset) => out.sourceOffset(offset), extensions: [...extensions] };
}

const space = /[ \t\r\n]+/y;
const unicodeSpace = /[\p{Zs}\p{Cf}\v\f\u0085\u2028\u2029]+/uy;
const anySpace = /[\s\p{Z}\p{Cf}\u0085]+/uy;
const comment = /\/\/[^\r\n]*|#[^\r\n]*|\/\*.*?(?:\*\/|$)/sy;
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

class JsonRepairer {
  readonly out: RewrittenText;
  readonly extensions = new Set<JsonExtension>();
  readonly #source: string;
  /** For each quote style, the offset up to which no closing quote exists. This avoids rescanning a line. */
  readonly #unclosedUntil = new Map<string, number>();
  #depth = 0;

  constructor(source: string) {
    this.#source = source;
    this.out = new RewrittenText(source);
  }

  write(start: number): this {
    for (let at = start; at < this.#source.length; ) {
      const spaces = this.#endOf(space, at);
      this.out.copy(at, spaces);
      const unicodeSpaceEnd = this.#endOf(unicodeSpace, spaces);
      if (unicodeSpaceEnd > spaces) this.#replace(spaces, " ", "nonbreaking or invisible spaces");
      const commentEnd = this.#endOf(comment, unicodeSpaceEnd);
      if (commentEnd > unicodeSpaceEnd) this.extensions.add("comments");
      at = commentEnd > at ? commentEnd : this.#token(at);
    }
    return this;
  }

  #replace(from: number, text: string, extension: JsonExtension): void {
    this.out.replace(from, text);
    this.extensions.add(extension);
  }

  /** Returns the end of the pattern's match at `at`, or `at` if there is no match. */
  #endOf(pattern: RegExp, at: number): number {
    pattern.lastIndex = at;
    return pattern.test(this.#source) ? pattern.lastIndex : at;
  }

  #afterTrivia(from: number): number {
    for (let at = from; ; ) {
      const next = this.#endOf(comment, this.#endOf(anySpace, at));
      if (next === at) return at;
      at = next;
    }
  }

  /** Writes the token at `at` and returns its end offset. */
  #token(at: number): number {
    const char = this.#source.charAt(at);
    if (char === '"') return this.#doubleQuotedString(at);
    if (doubleQuotes.includes(char))
      return this.#alternateQuotedString(at, doubleQuotes, "typographic quotes") ?? this.#punctuation(at);
    if (singleQuotes.includes(char))
      return this.#alternateQuotedString(at, singleQuotes, "single quotes") ?? this.#punctuation(at);
    return this.#word(at) ?? this.#number(at) ?? this.#punctuation(at);
  }

  /** Copies a double-quoted string. An unclosed string ends at the end of the line. */
  #doubleQuotedString(from: number): number {
    const source = this.#source;
    let at = from + 1;
    while (at < source.length && source[at] !== '"' && source[at] !== "\n") at += source[at] === "\\" ? 2 : 1;
    const end = Math.min(source.length, source[at] === '"' ? at + 1 : at);
    this.out.copy(from, end);
    return end;
  }

  /**
   * Converts a string that uses other quotes. A quote closes it only before a delimiter, so the apostrophe in "it's"
   * doesn't. Returns null if the string isn't closed on this line.
   */
  #alternateQuotedString(from: number, quotes: string, extension: JsonExtension): number | null {
    if (from < (this.#unclosedUntil.get(quotes) ?? 0)) return null;
    const source = this.#source;
    const pieces: string[] = [];
    let chunkStart = from + 1;
    let at = from + 1;
    for (; at < source.length && source[at] !== "\n"; at += 1) {
      const char = source.charAt(at);
      if (quotes.includes(char) && this.#canEndString(at + 1)) {
        this.#replace(from, `"${pieces.join("")}${source.slice(chunkStart, at)}"`, extension);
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
    this.#unclosedUntil.set(quotes, at);
    return null;
  }

  #canEndString(at: number): boolean {
    const next = this.#endOf(anySpace, at);
    return next >= this.#source.length || /^(?:[,:}\]，：｝］#]|\/[/*])/.test(this.#source.slice(next, next + 2));
  }

  #word(at: number): number | null {
    const end = this.#endOf(word, at);
    if (end === at) return null;
    const text = this.#source.slice(at, end);
    const literal = pythonLiterals.get(text);
    if (/[:：]/.test(this.#source.charAt(this.#afterTrivia(end)))) this.#replace(at, `"${text}"`, "unquoted keys");
    else if (literal !== undefined) this.#replace(at, literal, "Python literals");
    else this.out.copy(at, end);
    return end;
  }

  /** Normalizes "+5", ".5", "5.", and "1_000". Leaves "010" unchanged because it could be octal. */
  #number(at: number): number | null {
    const end = this.#endOf(number, at);
    if (end === at) return null;
    const text = this.#source.slice(at, end);
    const normalized = text
      .replace("−", "-")
      .replace(/^\+/, "")
      .replace(/^(-?)\./, "$10.")
      .replace(/(\d)\.(?!\d)/, "$1")
      .replace(/(\d)_(?=\d)/g, "$1");
    if (text === normalized || !jsonNumber.test(normalized)) this.out.copy(at, end);
    else this.#replace(at, normalized, "invalid number formats");
    return end;
  }

  #punctuation(at: number): number {
    const char = this.#source.charAt(at);
    const ascii = fullWidth.get(char) ?? char;
    if (ascii === "," && /[}\]｝］]/.test(this.#source.charAt(this.#afterTrivia(at + 1)))) {
      this.extensions.add("trailing commas");
      return at + 1;
    }
    if (ascii === char) this.out.copy(at, at + 1);
    else this.#replace(at, ascii, "full-width punctuation");
    if (ascii === "{" || ascii === "[") this.#depth += 1;
    if (ascii !== "}" && ascii !== "]") return at + 1;
    this.#depth -= 1;
    return this.#depth === 0 ? this.#afterDesign(at + 1) : at + 1;
  }

  /** Drops prose after the closing brace, unless it contains another brace or bracket that could start more JSON. */
  #afterDesign(at: number): number {
    const rest = this.#source.slice(at);
    if (/^[\s;]*$/.test(rest)) return this.#source.length;
    if (/[{[｛［]/.test(rest)) return at;
    this.extensions.add("surrounding text");
    return this.#source.length;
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
