import { workOfVisits } from "#src/analysis/compile/link/shard-loads.ts";
import { entitiesAt, siblingShards } from "#src/analysis/compile/resolve/holder-nodes.ts";
import type { Operation } from "#src/analysis/compile/resolve/read-write-operations.ts";
import { replicasOf } from "#src/analysis/compile/resolve/replica-reads.ts";
import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { hotShareOf, missesShardKey, shardCountOf, shardKeyAt } from "#src/analysis/compile/resolve/shard-access.ts";
import { maxShards } from "#src/core/component-api/sharding.ts";
import type { Journey } from "#src/core/design/document.ts";
import type { Entity, ShardKey } from "#src/core/design/entities/entity.ts";
import { operationOfUse } from "#src/core/design/entities/uses.ts";
import { entityName, journeyClause } from "#src/core/design/names.ts";
import { rounding } from "#src/core/engine/sizing/sizing-policy.ts";
import { findById, maxBy, sumBy } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { required } from "#src/core/util/required.ts";
import { excessOf, type Need } from "./remedy.ts";
import type { RemedyContext } from "./remedy-context.ts";

/** One journey's reads or writes of one entity in a database. */
export interface ShardTraffic {
  readonly journey: Journey;
  readonly operation: Operation;
  /** Null if the journey doesn't say which of the database's entities it uses. */
  readonly entity: Entity | null;
  readonly by: string | undefined;
  readonly key: ShardKey;
  /** Whether it asks every shard. */
  readonly isScattered: boolean;
  /** The server time that it would take if each request asked one shard. */
  readonly work: number;
}

const visitsOf = memoize(workOfVisits);

/** Returns a database's drawn shards and its replicas, including itself. */
export function nodesOfDatabase({ compiled: { resolved } }: RemedyContext, database: ResolvedNode): ResolvedNode[] {
  return siblingShards(resolved, database).flatMap((shard) => [shard, ...replicasOf(resolved, shard)]);
}

/** Splits a database's work by journey and entity. Empty if its entities aren't known. */
export function shardTrafficOf(context: RemedyContext, database: ResolvedNode): readonly ShardTraffic[] {
  const { resolved } = context.compiled;
  const held = entitiesAt(resolved, database);
  if (held.length === 0) return [];
  const [nodes, shards] = [nodesOfDatabase(context, database), shardCountOf(resolved, database)];
  const visits = visitsOf(context.compiled).filter(({ node, work }) => nodes.includes(node) && work > 0);
  return [...Map.groupBy(visits, ({ journey, operation }) => `${operation} ${journey.id}`).values()].flatMap(
    (alike) => {
      const { journey, operation } = required(alike[0], "visit");
      const named = (journey.uses ?? []).flatMap((use) => {
        const entity = findById(held, use.entity);
        if (entity === undefined || operationOfUse(journey, use) !== operation) return [];
        const isScattered = operation === "read" && missesShardKey(resolved, entity, database, use.by);
        return { entity, by: use.by, key: shardKeyAt(resolved, entity, database), isScattered };
      });
      const uses: readonly Omit<ShardTraffic, "journey" | "operation" | "work">[] =
        named.length > 0 ? named : [{ entity: null, by: undefined, key: {}, isScattered: false }];
      const work = sumBy(alike, (visit) => visit.work) / sumBy(uses, ({ isScattered }) => (isScattered ? shards : 1));
      return uses.map((use) => ({ ...use, journey, operation, work }));
    },
  );
}

function busiestShareOf({ isScattered, key, operation }: ShardTraffic, shards: number): number {
  return isScattered ? 1 : hotShareOf(key, shards, operation);
}

/** Returns the work of the busiest of this many shards. */
export function busiestWork(traffic: readonly ShardTraffic[], shards: number): number {
  return sumBy(traffic, (each) => each.work * busiestShareOf(each, shards));
}

/** Returns the traffic that adds the most to the busiest shard beyond an even share. Undefined if all of it is even. */
export function mostUneven(traffic: readonly ShardTraffic[], shards: number): ShardTraffic | undefined {
  const excessOf = (each: ShardTraffic): number => each.work * (busiestShareOf(each, shards) - 1 / shards);
  return maxBy(
    traffic.filter((each) => excessOf(each) > 1e-9 * each.work),
    excessOf,
  );
}

/** Says why traffic is uneven, as a clause: "Find order asks every shard". */
export function describeUneven(context: RemedyContext, { journey, entity, key, isScattered }: ShardTraffic): string {
  if (isScattered) return `${journeyClause(context.design, journey.id, "asks", "ask")} every shard`;
  const subject = `the shard key ${key.field ?? `of ${entityName(required(entity, "entity"))}`}`;
  return key.spread === "time"
    ? `${subject} grows with time, so one shard gets every write`
    : `${subject} has only ${formatQuantity(key.values ?? 2, "value")}`;
}

/** Returns the fewest shards that meet a need despite scatter-gather reads and skewed keys. Infinite if none do. */
export function shardsFor(traffic: readonly ShardTraffic[], current: number, need: Need): number {
  const maxWork = (busiestWork(traffic, current) * (1 + rounding)) / excessOf(need);
  for (let shards = current + 1; shards <= maxShards; shards++)
    if (busiestWork(traffic, shards) <= maxWork) return shards;
  return Number.POSITIVE_INFINITY;
}

/** Explains why no shard count meets a need, or returns null if a database's entities allow one. */
export function explainUselessShards(context: RemedyContext, database: ResolvedNode, need: Need): string | null {
  const traffic = shardTrafficOf(context, database);
  const cause = mostUneven(traffic, maxShards);
  const shards = cause && shardsFor(traffic, shardCountOf(context.compiled.resolved, database), need);
  if (cause === undefined || Number.isFinite(shards)) return null;
  return `More shards can't relieve ${context.nameOf(database)}, because ${describeUneven(context, cause)}.`;
}
