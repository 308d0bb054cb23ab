import { mentionsRedis } from "#src/analysis/inference/names/product-families.ts";
import { type FlowCall, type FlowGraph, type FlowNode, isActiveCall } from "./flow-graph.ts";

/** A job library's own cache, such as CELERY_CACHE_BACKEND, serves no requests. */
const isCacheVariable = (name: string): boolean => /(?<!elasti)cache/i.test(name) && !/celery|queue|broker/i.test(name);
const cacheVariableOf = ({ connection }: FlowCall): string | undefined => connection.variables?.find(isCacheVariable);
const usesOnlyCache = ({ connection }: FlowCall): boolean => connection.variables?.every(isCacheVariable) === true;

/** A component has one type, so a Redis that's both a job queue and a cache becomes two components. */
export function splitSharedRedis(flow: FlowGraph): void {
  for (const node of flow.active)
    if (node.kind === "queue" && mentionsRedis(`${node.product} ${node.name}`)) addCache(flow, node);
}

function addCache(flow: FlowGraph, queue: FlowNode): void {
  const calls = queue.incoming.filter(isActiveCall);
  const producers = calls.filter(({ connection }) => connection.consumerEvidence === undefined);
  const readers = producers.filter(cacheVariableOf);
  const [first] = readers;
  if (first === undefined) return;
  const key = `${queue.component.key} (cache)`;
  const guess = `${first.source.name} also uses ${queue.name} as a cache, in ${cacheVariableOf(first)}`;
  const isNamedCache = /cache/i.test(queue.name);
  const name = isNamedCache ? queue.name : `${queue.name} (cache)`;
  const { kindGuess: _, ...shared } = queue.component;
  const cache = flow.addNode({ ...shared, key, name, kind: "cache", guess });
  if (isNamedCache) queue.component.name = `${queue.name} (queue)`;
  // The queue needs at least one producer.
  const hasOtherProducer = !producers.every(usesOnlyCache);
  for (const call of readers) {
    flow.connect(call.source, cache, { ...call.connection, guess });
    if (hasOtherProducer && usesOnlyCache(call)) call.isRemoved = true;
  }
}
