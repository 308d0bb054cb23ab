import * as v from "valibot";
import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { restartReliability, serveThenCall } from "#src/core/component-api/visit-programs.ts";
import {
  defined,
  estimate,
  positiveCount,
  published,
  quantity,
  ratioRange,
  timeoutRange,
} from "#src/core/design/setting-builders.ts";
import { formatDurationMs, formatNumber } from "#src/core/util/format.ts";
import { dayMs } from "#src/core/util/time-units.ts";

const group = "Heartbeats";
const oncePerMonth = 1 / 30;

const settings = v.intersect([
  machineSettings(4, {
    concurrency: 4,
    capacityPerSecond: 20000,
    latencyMs: 0.2,
    sources: {
      capacity: estimate("20,000 heartbeats/s on four cores. Each heartbeat updates an in-memory timestamp."),
      latency: estimate("0.2 ms to record a heartbeat."),
    },
  }),
  v.object({
    heartbeatIntervalMs: quantity({
      title: "Heartbeat interval",
      ...timeoutRange,
      default: 10_000,
      help: "Time between heartbeats from each monitored instance.",
      source: published("A Kubernetes node renews its lease every 10 s.", "vendor", "2026-12"),
      group,
    }),
    missedHeartbeats: quantity({
      title: "Missed heartbeat threshold",
      ...positiveCount,
      default: 4,
      maximum: 1000,
      help: "Consecutive missed heartbeats before an instance is marked down. A lower value detects failures sooner but causes more false alarms.",
      source: published(
        "Kubernetes marks a node not ready after 40 s without a heartbeat (50 s in recent versions).",
        "vendor",
        "2026-12",
      ),
      group,
    }),
    lostRatio: quantity({
      title: "Heartbeat loss rate",
      ...ratioRange,
      default: 0.001,
      help: "Percentage of heartbeats from healthy instances that are randomly dropped or late. The card shows false alarms per monitored instance if there's at least one a month.",
      source: estimate("0.1% for a data center network under load."),
      group,
    }),
  }),
]);

/**
 * Computes detection time and false alarm rate for a threshold of m missed heartbeats at interval T. Detection takes at
 * most mT, and (m − 1/2)T on average. If heartbeats are dropped independently with probability p, the false alarm rate
 * is (1 − p)pᵐ/T (runs of Bernoulli trials; see Chen, Toueg, and Aguilera 2002 on failure detectors).
 */
export function computeFailureDetection(settings: {
  readonly heartbeatIntervalMs: number;
  readonly missedHeartbeats: number;
  readonly lostRatio: number;
}): { readonly longestMs: number; readonly meanMs: number; readonly falseAlarmsPerDay: number } {
  const { heartbeatIntervalMs, missedHeartbeats, lostRatio } = settings;
  return {
    longestMs: heartbeatIntervalMs * missedHeartbeats,
    meanMs: heartbeatIntervalMs * (missedHeartbeats - 0.5),
    falseAlarmsPerDay: ((1 - lostRatio) * lostRatio ** missedHeartbeats * dayMs) / heartbeatIntervalMs,
  };
}

export default defineKind({
  id: "heartbeat-monitor",
  title: "Heartbeat monitor",
  category: "coordination",
  role: "server",
  tags: ["telemetry"],
  summary: "Receives heartbeats from instances and reports a failure when they stop.",
  keywords: [
    "heartbeat",
    "health check",
    "failure detector",
    "liveness",
    "watchdog",
    "keepalive",
    "phi accrual",
    "gossip",
    "sentinel",
    "failover",
    "lease",
  ],
  settings,
  cost: machineCost,
  serving: servingOf,
  visit: serveThenCall,
  edges: () => ({ incomingMode: "asynchronous" }),
  reliability: restartReliability,
  caption: (config) => {
    const { longestMs, falseAlarmsPerDay } = computeFailureDetection(config);
    return joinClauses(
      config.instances > 1 && formatUnits(config.instances, "instance"),
      falseAlarmsPerDay >= oncePerMonth && `${formatNumber(falseAlarmsPerDay, { digits: 2 })} false alarms/day`,
      `detects in ${formatDurationMs(longestMs)}`,
    );
  },
  // biome-ignore format: a table
  presets: [
    preset("kubernetes-nodes", "Kubernetes nodes", {},
      published("A Kubernetes node renews its lease every 10 s and is marked not ready after 40 s (50 s in recent versions).", "vendor", "2026-12")),
    preset("redis-sentinel", "Redis Sentinel",
      { productId: "redis-sentinel", concurrency: 1, heartbeatIntervalMs: 1000, missedHeartbeats: 30 },
      published("Redis Sentinel pings every second and marks an instance down after 30 s without a response (down-after-milliseconds).", "vendor", "2026-12")),
    preset("consul-and-serf-gossip", "Consul and Serf gossip", { heartbeatIntervalMs: 1000, missedHeartbeats: 5 },
      estimate("One probe per second. A member is marked failed after about five missed probes.")),
    preset("zookeeper-sessions-of-10-s", "ZooKeeper sessions of 10 s",
      { heartbeatIntervalMs: 3333, missedHeartbeats: 3 },
      defined("A 10 s session timeout, with three heartbeats per timeout.")),
    preset("hdfs-data-nodes", "HDFS data nodes", { heartbeatIntervalMs: 3000, missedHeartbeats: 210 },
      published("An HDFS data node sends a heartbeat every 3 s and is marked dead after 10.5 min: two 5-minute checks plus 10 heartbeats.", "vendor", "2026")),
  ],
});
