import { removeCredentials } from "../../import/remove-credentials.ts";

const entities: Readonly<Record<string, string>> = {
  quot: '"',
  apos: "'",
  amp: "&",
  lt: "<",
  gt: ">",
  nbsp: " ",
  lpar: "(",
  rpar: ")",
  colon: ":",
  semi: ";",
  comma: ",",
  num: "#",
};

/** The rest of a longer label is dropped. */
const maxLabelLength = 2000;

/**
 * Converts a label to lines of plain text. Decodes entities, splits at line breaks, and removes HTML, Markdown, icons,
 * leading emoji, and credentials.
 */
export function parseLabelLines(label: string): readonly string[] {
  const text = label.slice(0, maxLabelLength).trim();
  if (text === "") return [];
  const isMarkdown = /^`[\s\S]*`$/.test(text);
  return text
    .replace(/<br\s{0,9}\/?>|<\/(?:div|p|h\d|li)>|<hr\s?\/?>|\\n/gi, "\n")
    .replace(/<\/?[a-z$&][^<>]{0,500}>|\bfa[bklrs]?:fa-[\w-]+/gi, "")
    .replace(/\[([^[\]]{1,200})\]\((?:https?:|\.{0,2}\/|#)[^()]{0,300}\)/g, "$1")
    .replace(/\*\*([^*\n]{1,200})\*\*|`/g, "$1")
    .split("\n")
    .map((line) => (isMarkdown ? line.replace(/(?<![\p{L}\p{N}])[*_]{1,2}|[*_]{1,2}(?![\p{L}\p{N}])/gu, "") : line))
    .map((line) =>
      removeCredentials(decodeEntities(line))
        .replace(/^(?:\p{Extended_Pictographic}|\u200d|\ufe0f|\s)+/u, "")
        .replace(/(?:\s|\\t)+/g, " ")
        .trim(),
    )
    .filter((line) => /[^-=_─━ ]/.test(line));
}

/** Converts a label to one line of plain text. */
export function parseLabel(label: string): string {
  return parseLabelLines(label).join(" ");
}

export function removeQuotes(text: string): string {
  return text.trim().replace(/^"([\s\S]*)"$/, "$1");
}

function decodeEntities(text: string): string {
  return text.replace(/&?#(\d{2,7});?|[&#]([a-z]{2,6});/gi, (entity, code?: string, name?: string) => {
    if (name !== undefined) return Object.hasOwn(entities, name) ? (entities[name] ?? entity) : entity;
    // "Worker #12" isn't an entity.
    return /^&|;$/.test(entity) ? (decodeCharCode(Number(code)) ?? entity) : entity;
  });
}

/** Decodes a numeric entity. Mermaid accepts "&#40;", "#40;", and "&#40". */
function decodeCharCode(code: number): string | null {
  return code > 31 && code < 0x11_0000 ? String.fromCodePoint(code) : null;
}
