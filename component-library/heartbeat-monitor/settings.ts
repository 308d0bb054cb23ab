import * as v from "valibot";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { estimate, published, quantity } from "#src/core/design/setting-builders.ts";

const group = "Heartbeats";

export const settings = v.intersect([
  machineSettings(4, {
    concurrency: 4,
    capacityPerSecond: 20000,
    latencyMs: 0.2,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate("20,000 heartbeats/s on four cores. Each heartbeat updates an in-memory timestamp."),
      latency: estimate("0.2 ms to record a heartbeat."),
      failure: estimate(
        "Each instance crashes twice a year (MTBF 4,380 h), and an orchestrator replaces it in 5 minutes.",
      ),
    },
  }),
  v.object({
    heartbeatIntervalMs: quantity({
      title: "Heartbeat interval",
      unit: "ms",
      default: 10_000,
      minimum: 1,
      maximum: 1e9,
      help: "Time between heartbeats from each monitored instance.",
      source: published("A Kubernetes node renews its lease every 10 s.", "vendor", "2026-12"),
      group,
    }),
    missedHeartbeats: quantity({
      title: "Missed heartbeat threshold",
      unit: "count",
      default: 4,
      minimum: 1,
      maximum: 1000,
      integer: true,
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
      unit: "ratio",
      default: 0.001,
      minimum: 0,
      maximum: 1,
      help: "Percentage of heartbeats from healthy instances that are randomly dropped or late.",
      source: estimate("0.1% for a data center network under load."),
      group,
    }),
  }),
]);
