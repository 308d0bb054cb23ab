import { startsAsJson } from "#src/core/design/file/starts-as-json.ts";
import { couldBeFile, looksLikeDesign } from "#src/editor/shared/import-request.ts";
import { detectFormat, needsConversion } from "#src/io/files/identify-file.ts";
import { isLoadTest } from "#src/io/load-tests/detect-load-test.ts";
import { hasRate, isSketch } from "#src/io/text-syntax/detect-sketch.ts";

/** Returns what pasted text is. A "file" is in a format that the import dialog reads or explains. */
export function classifyPaste(text: string): "text" | "mermaid" | "design" | "file" {
  // A single word, such as "gantt", is a name.
  if (/^\s*\w*\s*$/.test(text.slice(0, 200))) return "text";
  const folder = detectFormat(text)?.folder;
  if (folder === "mermaid") return "mermaid";
  // Labels can make the text syntax look like D2.
  if (isSketch(text) && (folder === undefined || (folder === "d2" && hasRate(text)))) return "text";
  if (couldBeFile(text) && (folder !== undefined || needsConversion(text) || isLoadTest(text))) return "file";
  // A chat's answer has a sentence or a code fence before the design.
  if (looksLikeDesign(text) && (startsAsJson(text) || /^[ \t]*[{`]/m.test(text))) return "design";
  return startsAsJson(text) ? "file" : "text";
}
