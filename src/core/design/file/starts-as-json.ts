/** Includes "#" comments, so that a file with one gets a JSON error instead of being read as text syntax. */
const gap = /\s+|(?:\/\/|#)[^\r\n]*|\/\*.*?(?:\*\/|$)/sy;
const key = /^(?:["'“][^"'”\n]*["'”]\s*:|[\w$]+:\s*["'[{])/;

/** Returns true if the text opens a JSON object. Comments don't count, because the text syntax has the same ones. */
export function startsAsJson(text: string): boolean {
  const brace = skipComments(text, 0);
  if (text[brace] !== "{") return false;
  const start = skipComments(text, brace + 1);
  return key.test(text.slice(start, start + 200));
}

function skipComments(text: string, from: number): number {
  let offset = from;
  gap.lastIndex = from;
  while (gap.test(text)) offset = gap.lastIndex;
  return offset;
}
