import {
  byDefinition,
  choice,
  optionalQuantity,
  positiveCount,
  quantity,
  ratioRange,
  text,
  toggle,
} from "#src/core/design/setting-builders.ts";
import type { UnknownRecord } from "#src/core/util/collections.ts";
import type { CpuSettings } from "./cpu-settings.ts";
import type { ServingSettings } from "./kind.ts";
import { servingOf } from "./serving-settings.ts";

const group = "Shards and replicas";

export const maxShards = 1024;
/** Amazon RDS and Aurora allow this many read replicas. */
export const maxReplicasPerShard = 15;

export const readFrom = choice({
  title: "Reads go to",
  default: "primary",
  choices: [
    { value: "primary", title: "Primary" },
    { value: "replicas", title: "Replicas" },
    { value: "both", title: "Both" },
  ],
  help: "Applies to both configured and drawn replicas. Reads are spread evenly, and go to the primary if no replica is up. A caller that's connected directly to a replica uses its own connections instead.",
  group,
});

export const ownWritesVisible = toggle({
  title: "Read your writes",
  default: false,
  help: "A replica serves a user only after it has applied that user's writes, as with session tokens. Other users can still read stale data. Latencies don't include the wait.",
  group,
  advanced: true,
});

const hotShardShare = optionalQuantity({
  title: "Hot shard share",
  ...ratioRange,
  help: "Percentage of traffic that the busiest shard gets. The other shards split the rest evenly. If not set, the spread of each entity's shard key decides. A value below an even split gives all shards the same traffic.",
  group,
});

const shardKey = text({
  title: "Shard key",
  default: "",
  help: "The field that determines a record's shard, such as user_id. It applies to each entity that the store holds, unless the entity has its own. A read by another field asks every shard.",
  group,
});

/** Sharding settings. In a sharded component, the capacity, instance, standby, and disk settings apply per shard. */
export const shardingSettings = {
  shards: quantity({
    title: "Shards",
    ...positiveCount,
    default: 1,
    maximum: maxShards,
    help: "Each shard stores a different range of keys and has its own instances, standbys, and replicas. If a shard is down, requests for its keys fail.",
    source: byDefinition,
    group,
  }),
  shardKey,
  hotShardShare,
  replicasPerShard: quantity({
    title: "Replicas per shard",
    unit: "count",
    default: 0,
    minimum: 0,
    maximum: maxReplicasPerShard,
    integer: true,
    help: "Each replica is a machine of the primary's size. It applies every write of its shard, can serve reads, and is promoted if the primary fails.",
    source: byDefinition,
    group,
  }),
  readFrom,
  ownWritesVisible,
};

/** Returns the setting that counts a component type's shards. Each instance of a Shard is one. */
export function shardSettingOf(kind: string): "instances" | "shards" {
  return kind === "shard" ? "instances" : "shards";
}

/** Returns the number of shards that one component stands for. */
export function shardsIn(kind: string, settings: UnknownRecord | undefined): number {
  return Number(settings?.[shardSettingOf(kind)] ?? 1);
}

export function servingOfShards(
  settings: ServingSettings & CpuSettings & { readonly shards: number },
): ServingSettings {
  return { ...servingOf(settings), instances: settings.instances * settings.shards };
}
