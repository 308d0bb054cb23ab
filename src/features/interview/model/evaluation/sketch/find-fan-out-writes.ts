import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { SketchFacts } from "../analyzed-design.ts";

/**
 * Returns the connections that take the workers' writes to an entity's stores. It leaves out those for which the
 * diagram gives its own count, there or earlier on the path, so that the two counts don't multiply.
 */
export function findFanOutWrites(
  { drawn, reading, placements }: SketchFacts,
  workerIds: readonly string[],
  entityId: string,
): readonly DesignEdge[] {
  const { holders = [], writers = [] } = placements.find(({ entity }) => entity.id === entityId) ?? {};
  const edgeIdsOf = (areWriters: boolean): readonly string[] =>
    reading.paths.flatMap(({ journey, edges }) => (writers.includes(journey) === areWriters ? edges : []));
  const onPath = lookUpAll(drawn.edges, [...new Set(edgeIdsOf(true))]);
  // A connection that also serves reads would multiply those too.
  const sharedIds = new Set(edgeIdsOf(false));
  return onPath.filter((write) => {
    if (!holders.includes(write.target) || sharedIds.has(write.id)) return false;
    const chain = [...reachableFrom([write], ({ source }) => onPath.filter(({ target }) => target === source))];
    return chain.some(({ source }) => workerIds.includes(source)) && !chain.some((edge) => isRepeated(drawn, edge));
  });
}

function isRepeated({ journeys }: Design, { id, source, settings }: DesignEdge): boolean {
  const calls = settings?.["calls"];
  const listed = [...journeys.values()].flatMap((journey) => listedCalls(journey, source) ?? []);
  const counts = [
    ...(isPlainRecord(calls) ? Object.values(calls) : [calls]),
    ...listed.map((call) => (call.edge === id ? call.calls : 1)),
  ];
  return counts.some((count) => Number(count) > 1);
}
