import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  mainSettings: ["hitRatio", "strategy"],
  alternatives: "Memcached, Redis, Valkey, Dragonfly, Hazelcast, ElastiCache, Memorystore",
  image: "redis",
} satisfies KindDetails;
