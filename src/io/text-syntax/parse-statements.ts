import type { Design } from "#src/core/design/document.ts";
import { indexById } from "#src/core/util/collections.ts";
import { Cursor } from "./cursor.ts";
import { parseDeclarations } from "./declarations/parse-declarations.ts";
import type { ParsedText } from "./parsed-text.ts";
import { TextSyntaxParser } from "./text-syntax-parser.ts";

/**
 * Parses the text syntax in linear time. Parsing never fails: unrecognized text becomes a component name.
 * It checks no size, and takes each "view" list for a view, so use `parseTextSyntax` for a whole input.
 * @param groups the offsets of the "view" lists to read as groups
 */
export function parseStatements(
  text: string,
  design?: Design,
  groups: ReadonlySet<number> = new Set(),
  cursor = new Cursor(text),
): ParsedText {
  const { declarations, rest } = parseDeclarations(text);
  if (declarations === undefined) return new TextSyntaxParser(cursor, design, groups).read();
  const named = declarations.statements.filter(({ subject }) => subject === "journeys");
  const journeys = named.map(({ names: [id = ""] }) => ({ id, source: "" }));
  const known = { journeys: indexById([...(design?.journeys.values() ?? []), ...journeys]) };
  return { ...new TextSyntaxParser(new Cursor(rest), known, groups).read(), declarations };
}
