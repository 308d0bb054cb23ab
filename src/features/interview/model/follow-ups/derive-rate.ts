import { catalog } from "#library/catalog.ts";
import { journeyRatePerSecond } from "#src/core/compile/journey-rates.ts";
import { traceRouting } from "#src/core/compile/trace-routing.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { ownerId, replicaSetId } from "#src/core/design/replica-set-id.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { AnalyzedDesign } from "../evaluation/analyzed-design.ts";
import { getsBatches } from "../evaluation/node-queries.ts";
import { errorFactor } from "../round/estimates.ts";

interface DerivedRate {
  /** The rate on the component's card, which includes the reads that its replicas serve. */
  readonly ratePerSecond: number;
  /** The component's name, with "and its replicas" if the rate includes them. */
  readonly receiver: string;
  /** A sentence with the hit ratios that the candidate needs, followed by a space. Empty if there are none. */
  readonly assumption: string;
  /** The traffic of each journey, as a list within a sentence. */
  readonly terms: string;
}

/** The derived rate must be this close to the computed one. */
const maxError = 1.02;

/**
 * Derives a node's request rate as a candidate would, from the journeys' rates and paths. Returns null if that gives the
 * wrong rate, as it does with batching or fan-out. Such a rate isn't fair to ask for.
 */
export function deriveRate({ design, report }: AnalyzedDesign, id: string): DerivedRate | null {
  const routing = traceRouting(design, catalog);
  // Batched calls can be few enough to pass for a rounding error, but a candidate would count every item.
  if (!routing.ok || getsBatches(design, id)) return null;
  const caches = new Map<string, number>();
  const terms = routing.value.journeys.flatMap(({ id: journeyId, flow }) => {
    const journey = design.journeys.get(journeyId);
    if (journey === undefined || flow?.nodes.map(ownerId).includes(id) !== true) return [];
    const rate = journeyRatePerSecond(design, journey);
    const source = `from "${journeyName(design, journeyId)}"`;
    const call = report.edges.find((edge) => flow.edges.includes(edge.id) && design.edges.get(edge.id)?.target === id);
    const [condition, cache = ""] = (call?.conditionByJourney?.[journeyId] ?? call?.condition ?? "").split(" of ");
    const hitRatio = itemById(report.nodes, cache)?.cache?.hitRatio;
    if (condition !== "miss" || hitRatio === undefined || journey.operation === "write")
      return [{ rate, text: `${formatRateOf(rate)} ${source}` }];
    caches.set(cache, hitRatio);
    const text = `${formatRateOf(rate * (1 - hitRatio))} ${source} (the ${formatPercent(1 - hitRatio)} that miss the cache)`;
    return [{ rate: rate * (1 - hitRatio), text }];
  });
  const total = sumBy(terms, ({ rate }) => rate);
  const ratePerSecond = itemById(withReplicaLoads(report.nodes), id)?.demandPerSecond;
  if (!ratePerSecond || errorFactor(total, ratePerSecond) > maxError) return null;
  const ratios = [...caches].map(([cache, ratio]) => `${formatPercent(ratio)} for ${nodeName(design, cache)}`);
  return {
    ratePerSecond,
    receiver: nodeName(design, id) + (itemById(report.nodes, replicaSetId(id)) ? " and its replicas" : ""),
    assumption: ratios.length === 0 ? "" : `Assume a hit ratio of ${joinWithAnd(ratios)}. `,
    terms: joinWithAnd(terms.map(({ text }) => text)),
  };
}
