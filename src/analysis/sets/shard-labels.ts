import type { Catalog, ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode, JsonValue, Settings } from "#src/core/design/document.ts";
import { filterKeys, hasKeys, mapValues, unique } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { type Arrow, type Box, drawingOf, isLeftOpen, isShare, wordsOf } from "./drawing.ts";
import { isShard } from "./peer-key.ts";

/** Marks a shard's setting that comes from the database above it. */
export const labelRule = "database";

/**
 * Finds each database that points only at shards. It's their label: it names the whole, and has no machines of its own.
 * Returns the IDs of the shards by the label's ID.
 */
export const findShardLabels = memoize((design: Design, catalog: Catalog): ReadonlyMap<string, readonly string[]> => {
  const labels = [...drawingOf(design, catalog).boxes.values()].filter(isLabel);
  return new Map(labels.map(({ node, outgoing }) => [node.id, unique(outgoing.map(({ edge }) => edge.target))]));
});

function isLabel(box: Box): boolean {
  const { kind, outgoing } = box;
  if (kind.role !== "store" || outgoing.length === 0) return false;
  return outgoing.every(leadsToShard) && !isShard(kind, wordsOf(box));
}

function leadsToShard({ edge, target }: Arrow): boolean {
  if (target.kind.role !== "store" || !isShard(target.kind, wordsOf(target))) return false;
  return isLeftOpen(edge, ["mode", "condition"]) && (isLeftOpen(edge, ["calls"]) || isShare(edge));
}

/** These settings describe how a database is divided, which the drawing shows. */
const layoutKeys: ReadonlySet<string> = new Set([
  "shards",
  "instances",
  "instanceWeights",
  "dispatch",
  "hotShardShare",
]);

/** Returns the settings that a label gives to the shard at `position` among its `count` shards. */
export function settingsFromLabel(label: Settings, kind: ComponentKind, position: number, count: number): Settings {
  const accepts = (key: string): boolean => kind.form.some(({ name }) => name === key);
  const settings: Record<string, JsonValue> = filterKeys(label, (key) => accepts(key) && !layoutKeys.has(key));
  const shards = shardsInBox(label, position, count);
  if (shards > 1) settings[accepts("shards") ? "shards" : "instances"] = shards;
  const { storedBytes } = settings;
  if (typeof storedBytes === "number") settings["storedBytes"] = (storedBytes * shards) / totalShards(label, count);
  return settings;
}

/** A label can count more shards than are drawn. Each box then stands for several. */
export function shardsInBox(label: Settings, position: number, count: number): number {
  return Math.ceil((totalShards(label, count) - position) / count);
}

function totalShards(label: Settings, count: number): number {
  return Math.max(count, Number(label["shards"] ?? 1));
}

/** Returns the design in which each shard has the settings of its label, unless it has its own. */
export function withLabelSettings(design: Design, catalog: Catalog): Design {
  const changed = new Map<string, DesignNode>();
  for (const [labelId, shardIds] of findShardLabels(design, catalog)) {
    const label = design.nodes.get(labelId);
    for (const [position, id] of shardIds.entries()) {
      const shard = design.nodes.get(id);
      const kind = catalog.get(shard?.kind ?? "");
      if (label === undefined || shard === undefined || kind === undefined) continue;
      const inherited = settingsFromLabel(label.settings ?? {}, kind, position, shardIds.length);
      // A cost that the user entered for the label covers all of its shards.
      const isPaidFor = label.monthlyCost !== undefined && shard.monthlyCost === undefined;
      changed.set(id, { ...inherit(shard, kind, inherited), ...(isPaidFor && { monthlyCost: 0 }) });
    }
  }
  if (changed.size === 0) return design;
  return { ...design, nodes: mapValues(design.nodes, (node) => changed.get(node.id) ?? node) };
}

function inherit(shard: DesignNode, kind: ComponentKind, inherited: Settings): DesignNode {
  const isOwn = (key: string): boolean => shard.guessed?.[key] !== labelRule;
  const own = filterKeys(shard.settings ?? {}, isOwn);
  const absent = filterKeys(inherited, (key) => !Object.hasOwn(own, key));
  const isValid = (values: Settings): boolean => kind.check({ ...own, ...values }).length === 0;
  const added = isValid(absent) ? absent : filterKeys(absent, (key) => isValid({ [key]: absent[key] ?? null }));
  if (!hasKeys(added) || !isValid(added)) return shard;
  const markers = Object.fromEntries(Object.keys(added).map((key) => [key, labelRule]));
  const guessed = { ...filterKeys(shard.guessed ?? {}, isOwn), ...markers };
  return { ...shard, settings: { ...own, ...added }, guessed };
}
