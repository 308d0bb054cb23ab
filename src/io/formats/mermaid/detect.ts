/** Also finds a diagram inside Markdown or prose, but not in the text fields of an XML file. */
export function detect(text: string): boolean {
  if (/^\s*<(?:svg|\?xml|mxfile)/.test(text)) return false;
  const fence = /^[ \t]*(?:```|~~~)mermaid\b/m;
  return [diagramHeader, otherHeader, fence, flowchartStatement, sequenceStatement].some((pattern) =>
    pattern.test(text),
  );
}

/**
 * Matches the first line of a Mermaid diagram that has components, with one group per type. A header that's also an
 * everyday word must be followed by Mermaid syntax.
 */
export const diagramHeader =
  /^[ \t]*(?:((?:flowchart(?:-elk)?|graph)(?:[ \t]+(?:T[BD]|B[TR]|RL|LR|[<>^v])(?=[ \t]*(?:;|%%|$)|[ \t]+\w+[ \t]?[-=[(])|(?=[ \t]*(?:;|$)\s{0,99}(?:%%|subgraph|direction|class|[^\n]{0,200}?(?:--|==|-\.|[[(])))))|(architecture(?:-beta|(?=\s{1,99}(?:group|service) ))(?=[ \t]*$))|(C4(?:Context|Container|Component|Dynamic|Deployment)(?=[ \t]*$))|(sequenceDiagram(?=[ \t]*(?:;|%%|$))))/m;

/** Match a statement of a flowchart and of a sequence diagram, for text that was copied without its header. */
export const flowchartStatement =
  /^[ \t]*\w[\w-]{0,99}(?:(?:\[|\(\()[^\n]{1,200}[\])] ?--+>| ?--+>(?:\|| ?\w[\w-]{0,99}\[))/m;
export const sequenceStatement = /^[ \t]*\w[\w ]{0,99}-?->>[+ -]{0,2}\w[\w ]{0,99}:/m;

/** Matches the first line of any other Mermaid diagram, unless it could be plain text. */
export const otherHeader =
  /^[ \t]*((?:class|state|er|requirement)Diagram|gitGraph|quadrantChart|mindmap|gantt|zenuml|(?:block|packet|radar|sankey|treemap|xychart)(?=-beta))(?:-\w+)?(?: [A-Za-z]+)?:?[ \t]*$/m;
