import { fail, succeed } from "#src/core/util/result.ts";
import type { GraphReader } from "#src/io/import/graph-reader.ts";
import type { ImportedGraph } from "#src/io/import/imported-graph.ts";
import { indexLines, parseJsonDocuments } from "#src/io/import/json-source.ts";
import { graphFromDependencies } from "./graph-from-dependencies.ts";
import { graphFromSpans } from "./graph-from-spans.ts";
import { readSpans, type TraceContents } from "./read-spans.ts";

export const readGraph: GraphReader = ({ files }) => {
  const contents: TraceContents = { spans: [], dependencies: [] };
  for (const file of files) {
    const documents = parseJsonDocuments(file);
    if (!documents.ok) return documents;
    readSpans(file, documents.value, contents);
  }
  const { spans, dependencies } = contents;
  if (dependencies.length === 0) {
    if (spans.length > 0) return succeed(graphFromSpans(spans));
    return fail({
      message: "The file has no spans with an ID and a start time.",
      at: { file: files[0].path, line: 1 },
    });
  }
  const lines = files.map((file) =>
    indexLines(file, /"(?:parent|child)"\s*:\s*"([^"]{1,100})"/g, (match) => match[1] ?? ""),
  );
  const listed = graphFromDependencies(dependencies, (name) => lines.find((each) => each.has(name))?.get(name));
  return succeed(spans.length === 0 ? listed : withUntraced(graphFromSpans(spans), listed));
};

/** The traces take precedence. The dependency list adds the services and connections that they didn't sample. */
function withUntraced(traced: ImportedGraph, listed: ImportedGraph): ImportedGraph {
  const keys = new Set([...traced.components, ...traced.connections].map(({ key }) => key));
  return {
    ...traced,
    components: [...traced.components, ...listed.components.filter(({ key }) => !keys.has(key))],
    connections: [...traced.connections, ...listed.connections.filter(({ key }) => !keys.has(key))],
  };
}
