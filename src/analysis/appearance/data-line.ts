import { resolveWithoutRoutes } from "#src/analysis/compile/journey-calls.ts";
import { entitiesAt, holderNodes } from "#src/analysis/compile/resolve/holder-nodes.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { shardCountOf, shardKeyAt } from "#src/analysis/compile/resolve/shard-access.ts";
import { formatCopyAge } from "#src/analysis/metrics/text/entity-text.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Entity, ShardKey } from "#src/core/design/entities/entity.ts";
import { listedHolders } from "#src/core/design/entities/holders.ts";
import { entityName } from "#src/core/design/names.ts";
import type { EntityReport } from "#src/core/results/entity-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";

/** An entity in one component. */
export interface Holding {
  readonly entity: Entity;
  /** ID of the listed holder: the component itself, or the database of a drawn replica or shard. */
  readonly store: string;
  /** The key in effect, which can come from the database or its settings. */
  readonly key: ShardKey;
  readonly isSharded: boolean;
}

const noHoldings: readonly Holding[] = [];
const holdingsCache = memoize((_design: Design) => new Map<string, readonly Holding[]>());

/** Returns the entities that a component holds or inherits. It needs no analysis. */
export function holdingsOf(design: Design, catalog: Catalog, id: string): readonly Holding[] {
  if (design.entities.size === 0) return noHoldings;
  return holdingsCache(design).getOrInsertComputed(id, () => findHoldings(design, catalog, id));
}

function findHoldings(design: Design, catalog: Catalog, id: string): readonly Holding[] {
  const graph = resolveWithoutRoutes(design, catalog)?.resolved;
  const node = graph?.nodeById.get(id);
  const resolved = graph && node ? entitiesAt(graph, node) : [];
  if (graph && node && resolved.length > 0) {
    return resolved.map((entity) => ({
      entity,
      store: holderNodes(graph, entity.id).get(node)?.node.id ?? id,
      key: shardKeyAt(graph, entity, node),
      isSharded: shardCountOf(graph, node) > 1,
    }));
  }
  // A listed entity also shows on a router, and while an invalid setting keeps the design from resolving.
  const listed = [...design.entities.values()].filter((entity) => listedHolders(entity).includes(id));
  return listed.map((entity) => ({ entity, store: id, key: configuredKey(entity, id), isSharded: false }));
}

/** Returns the key that the user set for one holder. */
export function configuredKey({ shardKeys = {} }: Entity, store: string): ShardKey {
  return (Object.hasOwn(shardKeys, store) && shardKeys[store]) || {};
}

/**
 * Returns the line on a store's card, such as "Order, by user_id" or "Order · about 2 s behind". Without `reports`, it
 * has only what the user set. It's empty if the component holds nothing.
 */
export function dataLineOf(design: Design, catalog: Catalog, id: string, reports?: readonly EntityReport[]): string {
  const holdings = holdingsOf(design, catalog, id);
  if (holdings.length === 0) return "";
  function detailsOf({ entity, key }: Holding): string {
    const holder = findById(reports ?? [], entity.id)?.holders.find(({ node }) => node === id);
    const age = holder === undefined ? "" : formatCopyAge(holder.staleness);
    return (key.field === undefined ? "" : `, by ${key.field}`) + (age === "" ? "" : ` · ${age}`);
  }
  const clauses = [...Map.groupBy(holdings, detailsOf)].map(
    ([details, group]) => group.map(({ entity }) => entityName(entity)).join(", ") + details,
  );
  return clauses.join("; ");
}
