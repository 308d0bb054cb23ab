import type { Entity } from "#src/core/design/entities/entity.ts";
import { addTo, sumBy } from "#src/core/util/collections.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import { entitiesAt, siblingShards } from "../resolve/holder-nodes.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";
import { usersOf } from "./write-paths.ts";

/** Records per second that one journey writes. */
export interface JourneyWrites {
  readonly journey: number;
  readonly requestsPerSecond: number;
  /** By node index. */
  readonly records: ReadonlyMap<number, number>;
}

/**
 * Splits the records that a store receives among its entities. `unassigned` is the fraction that belongs to none. The
 * fractions exceed 1 in total if one write carries several entities, because a request adds a record of each.
 */
export function entityRecordFractions(compiled: CompiledDesign, writes: readonly JourneyWrites[], node: ResolvedNode) {
  const { resolved } = compiled;
  const fractions = new Map<Entity, number>();
  const held = entitiesAt(resolved, node).map((entity) => ({ entity, writers: usersOf(compiled, entity, "write") }));
  if (held.length === 0) return { fractions, unassigned: 1 };
  const total = sumBy(writes, ({ records }) => records.get(node.index) ?? 0);
  let unassigned = 0;
  for (const { journey, requestsPerSecond, records } of writes) {
    const rate = records.get(node.index) ?? 0;
    if (rate === 0) continue;
    const written = held.filter(({ writers }) => writers.includes(journey));
    const atAllShards = sumBy(siblingShards(resolved, node), ({ index }) => records.get(index) ?? 0);
    const perWrite = Math.max(1 / written.length, Math.min(1, requestsPerSecond / atAllShards));
    for (const { entity } of written) addTo(fractions, entity, (perWrite * rate) / total);
    if (written.length === 0) unassigned += rate / total;
  }
  return { fractions, unassigned: fractions.size === 0 ? 1 : unassigned };
}
