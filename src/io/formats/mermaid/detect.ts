import { diagramHeader, flowchartStatement, otherHeader, sequenceStatement } from "./headers.ts";

/** Also finds a diagram inside Markdown or prose, but not in the text fields of an XML file. */
export function detect(text: string): boolean {
  if (/^\s*<(?:svg|\?xml|mxfile)/.test(text)) return false;
  const fence = /^[ \t]*(?:```|~~~)mermaid\b/m;
  return [diagramHeader, otherHeader, fence, flowchartStatement, sequenceStatement].some((pattern) =>
    pattern.test(text),
  );
}
