import { nodeName } from "#src/core/design/names.ts";
import { callsFrom, edgesFrom } from "#src/core/design/queries.ts";
import { isInvalidation } from "#src/core/inference/names/role-hints.ts";
import { idsOf } from "#src/core/util/collections.ts";
import type { TestOfType } from "../questions/question.ts";
import type { AnalyzedDesign, SketchFacts } from "./analyzed-design.ts";
import type { CheckResult } from "./evaluate-test.ts";
import { formatPatterns, matchNodes, pathOf } from "./match-nodes.ts";
import { isIn, namesOf, quoteJourney } from "./node-queries.ts";
import { holdsData, spreadFrom, usedBy } from "./sketch/data-movement.ts";
import { offRouteFailure } from "./sketch/preconditions.ts";

const durableStores = [
  "@database",
  "@blob-store",
  "@analytics-store",
  "@search-index",
  "@coordinator",
  "time-series-database",
];

/** Checks that each producer stores the data, and that each journey that needs it uses a component that has it. */
export function checkData(
  { data, journey }: TestOfType<"data">,
  analyzed: AnalyzedDesign,
  { drawn, reading, flaws }: SketchFacts,
): CheckResult {
  const { id, name, producedBy, role, via = [], isTransient = false } = data;
  const producers = reading.paths.filter((path) => producedBy.includes(path.journey));

  const quoted = (journey: string): string => quoteJourney(drawn, journey);
  const isHolder = (node: string): boolean => holdsData(drawn, node);
  const patterns = role === undefined ? durableStores : [`@${role}`];
  const stores = idsOf(matchNodes(analyzed, patterns));
  const stages = idsOf(matchNodes(analyzed, via));
  const storeName = role === undefined ? "database" : formatPatterns(analyzed, patterns);
  const failure = (at: readonly string[], found: string, advice: string): CheckResult => {
    const cause = flaws.find((flaw) => flaw.cause !== undefined && flaw.nodes.some((node) => at.includes(node)))?.cause;
    return { holds: false, at, found, advice, cause: cause ?? `data ${id}` };
  };
  const consumer = pathOf(analyzed, journey);
  const carriers = new Set<string>();

  for (const producer of producedBy.length === 0 ? [undefined] : producers) {
    const sent =
      producer === undefined
        ? stores
        : [...[...usedBy(drawn, producer, true)].filter(isHolder), ...producer.laterNodes];
    const written = [...spreadFrom(drawn, sent, reading.paths)];
    const homes = written.filter((node) => stores.includes(node));
    if (producer !== undefined && homes.length === 0 && !isTransient)
      return failure(
        [...producer.nodes, ...written, producer.journey],
        `${quoted(producer.journey)} reaches no ${storeName}, so nothing keeps the ${name}`,
        `Continue the route of ${quoted(producer.journey)} to the ${storeName} that keeps the ${name}.`,
      );
    // A stage can be sent the data, or fetch it.
    const fed = stages.filter(
      (node) =>
        written.includes(node) ||
        producer?.nodes.includes(node) ||
        callsFrom(drawn, node).some(({ target }) => written.includes(target)),
    );
    if (stages.length > 0 && fed.length === 0)
      return failure(
        stages,
        `The ${name} never reach ${namesOf(drawn, stages)}`,
        `Show how the ${name} get there: from a write, a queue, or a change stream.`,
      );
    // If the question names a stage or a store, another one that both journeys happen to use doesn't have this data.
    const stored = written.filter((node) => role === undefined || homes.includes(node) || isIn(drawn, node, "broker"));
    const copies = spreadFrom(drawn, fed.length > 0 ? fed : stored, reading.paths, isInvalidation);
    if (consumer === undefined) continue;
    // A push to the client replaces a read, but gives a write's services nothing.
    const isPushedTo = drawn.journeys.get(journey)?.operation !== "write" && consumer.nodes[0] !== producer?.nodes[0];
    const used = [...usedBy(drawn, consumer)].filter((node) => node !== consumer.nodes[0] || isPushedTo);
    // A service that both journeys end at keeps the data in its memory.
    const isStateful = (node: string): boolean =>
      isTransient &&
      isIn(drawn, node, "server") &&
      producer?.nodes.includes(node) === true &&
      edgesFrom(drawn, node).length === 0;
    // Two journeys that both end by sending to a component exchange nothing there.
    const isRead = (node: string): boolean =>
      isHolder(node) || [...fed, ...consumer.nodes].includes(node) || callsFrom(drawn, node).length > 0;
    const shared = used.filter((node) => (copies.has(node) && isRead(node)) || isStateful(node));
    const carrier = shared.find((node) => homes.includes(node)) ?? shared.find(isHolder) ?? shared[0];
    if (carrier !== undefined) {
      carriers.add(carrier);
      continue;
    }
    const reader = quoted(journey);
    const unrouted = (producer?.nodes ?? [])
      .flatMap((node) => (isIn(drawn, node, "server") ? callsFrom(drawn, node) : []))
      .find(({ target }) => isHolder(target) && used.includes(target) && !written.includes(target));
    if (unrouted !== undefined && role === undefined && fed.length === 0)
      return offRouteFailure(analyzed, unrouted.target, producer?.journey);
    const read = consumer.nodes.filter((node) => isHolder(node) && !isIn(drawn, node, "broker"));
    const sources = producer === undefined && role === undefined ? [] : [...copies].filter(isHolder);
    const held =
      sources.length === 0 ? `nothing gives it the ${name}` : `the ${name} are in ${namesOf(drawn, sources)}`;
    // If the journey reads the right store, only the write from the stage is missing.
    const isUnwritten = fed.length > 0 && read.some((node) => role !== undefined && homes.includes(node));
    const where = isUnwritten ? `nothing sends it the ${name} from ${namesOf(drawn, fed)}` : held;
    return failure(
      [...consumer.nodes, ...(isUnwritten ? fed : sources), journey, ...(producer ? [producer.journey] : [])],
      `${reader} reads ${read.length === 0 ? "no data store" : `only ${namesOf(drawn, read)}`}, and ${where}`,
      read[0] === undefined
        ? `Continue the route of ${reader} to a component that has the ${name}.`
        : `Show how the ${name} get to ${reader}: read their store directly or on a cache miss, or have a worker or a change stream update ${nodeName(drawn, read.at(-1) ?? "")}.`,
    );
  }
  return {
    holds: true,
    at: [...carriers],
    found: `The ${name} ${carriers.size === 0 ? "are stored" : `come from ${namesOf(drawn, [...carriers])}`}`,
  };
}
