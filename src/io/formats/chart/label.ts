import { decodeHTMLStrict } from "entities/decode";
import { removeCredentials } from "../../import/remove-credentials.ts";

/** The rest of a longer label is dropped. */
const maxLabelLength = 2000;

/** The Mermaid entity of U+2060, which is invisible. */
export const wordJoiner = "#8288;";

/**
 * Converts a label to lines of plain text. Decodes entities, splits at line breaks, and removes HTML, Markdown, icons,
 * leading emoji, and credentials.
 */
export function parseLabelLines(label: string): readonly string[] {
  const text = label.slice(0, maxLabelLength).trim();

  const isMarkdown = /^`[\s\S]*`$/.test(text);
  return text
    .replace(/<br\s{0,9}\/?>|<\/(?:div|p|h\d|li)>|<hr\s?\/?>|\\n/gi, "\n")
    .replace(/<\/?[a-z$&][^<>]{0,500}>|\bfa[bklrs]?:fa-[\w-]+/gi, "")
    .replace(/\[([^[\]]{1,200})\]\((?:https?:|\.{0,2}\/|#)[^()]{0,300}\)/g, "$1")
    .replace(/\*\*([^*\n]{1,200})\*\*|`/g, "$1")
    .replaceAll(wordJoiner, "")
    .split("\n")
    .map((line) => (isMarkdown ? line.replace(/(?<![\p{L}\p{N}])[*_]{1,2}|[*_]{1,2}(?![\p{L}\p{N}])/gu, "") : line))
    .map((line) =>
      removeCredentials(decodeMermaidEntities(line))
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

/** Mermaid also accepts "#quot;", "#40;", and "&#40", but "Worker #12" isn't an entity. */
function decodeMermaidEntities(text: string): string {
  return text.replace(/&#\d{2,7};?|#\d{2,7};|[&#][a-z][a-z\d]{1,30};/gi, (entity) => {
    const char = decodeHTMLStrict(entity.replace(/^(?:&|#(?!\d))?([^;]+);?/, "&$1;"));
    if (char === "\u00a0") return " ";
    return /^[^\p{Cc}]$/u.test(char) ? char : entity;
  });
}
