import type { Demand } from "#src/core/engine/model/demand.ts";
import { sumBy, totalsBy } from "#src/core/util/collections.ts";
import type { CompiledDesign } from "../compile-design.ts";
import type { JourneyWrites } from "../entities/entity-records.ts";
import type { ResolvedDesign } from "../resolve/resolved-design.ts";

/** Incoming calls per second for each operation, by node index. Replicated writes count as writes. */
export interface OperationRates {
  readonly reads: readonly number[];
  readonly writes: readonly number[];
  /** Records written per second, counting every record in a batch. */
  readonly records: readonly number[];
  /** Records per second that arrive in batches. */
  readonly batched: readonly number[];
  /** Writes per second, counting at most one per request. A request's later writes are treated as updates. */
  readonly firstWrites: readonly number[];
  /** Request rate of the journeys that write to a data store. */
  readonly storedPerSecond: number;
  readonly byJourney: readonly JourneyWrites[];
}

export function operationRates(compiled: CompiledDesign, demand: Demand): OperationRates {
  const { model, resolved, unreachable } = compiled;
  const reads = new Array<number>(model.nodeIds.length).fill(0);
  const writes = new Array<number>(model.nodeIds.length).fill(0);
  const [records, batched] = [[...writes], [...writes]];
  /** Write rates by journey index and then node index, for journeys that write to a data store. */
  const writesByJourney = new Map<number, Map<number, number>>();
  model.routines.forEach(({ node, journey, edge, operation, calls = 1, records: perCall = 1 }, index) => {
    const rate = calls * (demand.routines[index]?.visitsPerSecond ?? 0);
    if (edge !== null || unreachable.has(index) || rate === 0) return;
    const rates = operation === "write" ? writes : reads;
    rates[node] = (rates[node] ?? 0) + rate;
    if (operation !== "write") return;
    const added = rate * perCall * firstAttemptFraction(compiled, demand, node, index);
    records[node] = (records[node] ?? 0) + added;
    if (perCall > 1) batched[node] = (batched[node] ?? 0) + added;
    if (resolved.nodes[node]?.kind.role !== "store") return;
    const written = writesByJourney.get(journey) ?? new Map<number, number>();
    writesByJourney.set(journey, written.set(node, (written.get(node) ?? 0) + added));
  });
  let storedPerSecond = 0;
  const firstWrites = [...records];
  const byJourney: JourneyWrites[] = [];
  for (const [journey, written] of writesByJourney) {
    const requests = demand.journeys[journey]?.offeredPerSecond ?? 0;
    byJourney.push({ journey, requestsPerSecond: requests, records: written });
    storedPerSecond += requests;
    for (const [node, rate] of extraWrites(resolved, written, requests))
      firstWrites[node] = (firstWrites[node] ?? 0) - rate;
  }
  return { reads, writes, records, batched, firstWrites, storedPerSecond, byJourney };
}

/** Retries against a failing store repeat the same record. */
function firstAttemptFraction({ model, state }: CompiledDesign, demand: Demand, node: number, routine: number): number {
  const id = model.nodeIds[node] ?? "";
  if (!state.down.has(id) && !state.errorRatio.has(id)) return 1;
  const { visitsPerSecond = 1 } = demand.routines[routine] ?? {};
  const calls = demand.calls.filter((_, call) => model.calls[call]?.routine === routine);
  return Math.min(1, sumBy(calls, ({ firstAttemptsPerSecond }) => firstAttemptsPerSecond) / visitsPerSecond);
}

/**
 * Returns, by node index, the rate of writes beyond each request's first. Shards behind the same caller count as one
 * data store.
 */
function extraWrites(
  { nodes, incoming }: ResolvedDesign,
  written: ReadonlyMap<number, number>,
  requests: number,
): readonly (readonly [node: number, rate: number])[] {
  const storeOf = (node: number): number =>
    nodes[node]?.kind.id === "shard" ? (incoming[node]?.[0]?.source.index ?? node) : node;
  const rateByStore = totalsBy(
    [...written],
    ([node]) => storeOf(node),
    ([, rate]) => rate,
  );
  return [...written].map(([node, rate]) => [
    node,
    rate * Math.max(0, 1 - requests / (rateByStore.get(storeOf(node)) ?? rate)),
  ]);
}
