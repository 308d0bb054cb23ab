import type { DesignFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { itemById } from "#src/core/util/item-by-id.ts";

/**
 * Returns the fix for a database, or its replicas, whose busiest shard gets a fixed percentage of the traffic. More
 * shards can't lower that percentage. Returns null if the traffic is even.
 */
export function spreadKeysFix(design: DesignFacts, id: string): Fix | null {
  const database = itemById(design.nodes, ownerId(id));
  if (database === undefined) return null;
  const shards = numericSetting(database, "shards") ?? 1;
  if (shards * (numericSetting(database, "hotShardShare") ?? 0) <= 1) return null;
  const key = database.settings["shardKey"];
  const tradeOff = typeof key === "string" && key !== "" ? ` (queries by ${key} will fan out)` : "";
  return {
    title: `Spread keys evenly with another shard key${tradeOff}`,
    edit: { nodeSettings: { [database.id]: { hotShardShare: null } } },
  };
}
