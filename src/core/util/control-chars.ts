// biome-ignore-all lint/suspicious/noControlCharactersInRegex: This file removes them.

/** ECMA-48 sequences for colors and cursor moves, for links and titles, and for character sets. */
const terminalCodes = /\x1b(?:\[[0-?]{0,64}[ -/]{0,4}[@-~]|\][^\x07\x1b\n]{0,2000}(?:\x07|\x1b\\)|[()][0-~]|[78=>])/g;

/** Tabs, line breaks, and form feeds are whitespace, so they stay. */
const asciiControls = /[\x00-\x08\x0e-\x1f]/g;

/** The other control characters, soft hyphens, zero-width characters, and direction marks. */
const invisible = String.raw`[\x7f-\x84\x86-\x9f\xad\u200b-\u200f\u202a-\u202d\u2060-\u2069\ufeff]`;

/** Emoji, and scripts such as Arabic and Thai, need those characters. Latin text, punctuation, and arrows don't. */
const complexChar = String.raw`[^\x00-\u024f\u2010-\u2027\u2190-\u2193\u21d2\u21e2]`;

/** A right-to-left override reverses even Latin text, so the rest of its line stays as it is. */
const overridden = String.raw`\u202e.*`;

const strayInvisibles = new RegExp(`(${overridden})|(?<!${complexChar})${invisible}+(?!${complexChar})`, "g");

/** Removes terminal escape codes and ASCII control characters. Line numbers stay the same. */
export function removeControlCodes(text: string): string {
  return text.replace(terminalCodes, "").replace(asciiControls, "");
}

/** Removes the invisible characters that don't affect how the text around them looks. */
export function removeStrayInvisibles(text: string): string {
  return text.replace(strayInvisibles, "$1");
}

/** Replaces no-break and other fixed-width spaces. Offsets stay the same. */
export function withPlainSpaces(text: string): string {
  return text.replace(/[\xa0\u2000-\u200a\u202f\u205f\u3000]/g, " ");
}
