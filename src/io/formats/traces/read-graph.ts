import { addTo, definedFields, maxOf, sum, unique } from "#src/core/util/collections.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import type { GraphReader } from "#src/io/import/graph-reader.ts";
import type { ImportedGraph, SourceLocation } from "#src/io/import/imported-graph.ts";
import { indexLines, parseJsonDocuments } from "#src/io/import/json-source.ts";
import { publicAccess } from "../../import/evidence.ts";
import { firstLineOf } from "../../import/graph-reader.ts";
import { graphFromSpans } from "./graph-from-spans.ts";
import { roundMeasurement } from "./measured-settings.ts";
import { type Dependency, readSpans, type TraceContents } from "./read-spans.ts";
import { describeService, serviceKey } from "./traced-components.ts";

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
      at: firstLineOf(files[0]),
    });
  }
  const lines = files.map((file) => indexLines(file, /"(?:parent|child)"\s*:\s*"([^"]{1,100})"/g));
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

/** A dependency list has call counts but no times, so it gives only the calls per request. */
function graphFromDependencies(
  dependencies: readonly Dependency[],
  locate: (service: string) => SourceLocation | undefined,
): ImportedGraph {
  const names = unique(dependencies.flatMap(({ parent, child }) => [parent, child]));
  const outgoing = new Map(names.map((name) => [name, new Map<string, number>()]));
  const incoming = new Map<string, number>();
  for (const { parent, child, callCount } of dependencies) {
    // Jaeger counts the spans inside one service as calls from that service to itself.
    if (parent === child) continue;
    addTo(outgoing.get(parent) ?? new Map(), child, callCount);
    addTo(incoming, child, callCount);
  }
  const components = [...outgoing].map(([name, callCounts]) => {
    const isCalled = incoming.has(name);
    const forwards = sum(callCounts.values()) <= (incoming.get(name) ?? Number.POSITIVE_INFINITY);
    const at = locate(name);
    return {
      key: serviceKey(name),
      name,
      ...describeService(name, { entries: [], isCalled, makesCalls: callCounts.size > 0, forwards }),
      ...(!isCalled && { access: publicAccess(`No other service calls ${name}`) }),
      ...definedFields({ at }),
    };
  });
  const connections = [...outgoing].flatMap(([name, callCounts]) => {
    // The list doesn't count the requests to an entry point, so assume one call per request to its busiest target.
    const requests = incoming.get(name) || maxOf([...callCounts.values()], (count) => count, 0);
    return [...callCounts].map(([child, count]) => ({
      key: `${serviceKey(name)} -> ${serviceKey(child)}`,
      source: serviceKey(name),
      target: serviceKey(child),
      evidence: "call counts",
      ...(count > 0 && {
        isMeasured: true,
        settings: { calls: roundMeasurement(count / requests), condition: "always" },
      }),
    }));
  });
  const message =
    "A dependency list has no times, so it sets only the calls per request. Import traces to set latencies and rates.";
  return { components, connections, warnings: [{ message }] };
}
