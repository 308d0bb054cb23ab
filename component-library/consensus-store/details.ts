import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  alternatives: "etcd, ZooKeeper, Consul",
  image: "zookeeper",
  unneededReason: "nothing needs a leader or a distributed lock",
} satisfies KindDetails;
