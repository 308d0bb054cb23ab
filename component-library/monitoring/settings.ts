import * as v from "valibot";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { estimate, published, quantity } from "#src/core/design/setting-builders.ts";

const group = "Alerts";

export const settings = v.intersect([
  machineOrServiceSettings(4, ["machines", "requests"], {
    concurrency: 4,
    capacityPerSecond: 200000,
    latencyMs: 5,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate(
        "200,000 samples/s on four cores. Time-series databases report a few hundred thousand to a million per machine.",
      ),
      latency: estimate("5 ms to write a sample."),
      failure: estimate("Two crashes per instance per year (4,380 h MTBF), and 5 minutes to restart."),
    },
  }),
  v.object({
    scrapeIntervalMs: quantity({
      title: "Scrape interval",
      unit: "ms",
      default: 60_000,
      minimum: 1,
      maximum: 1e9,
      help: "How often metrics are collected from each component.",
      source: published("Prometheus: scrape_interval is 1 minute by default.", "vendor", "2026-12"),
      group,
    }),
    evaluationIntervalMs: quantity({
      title: "Rule evaluation interval",
      unit: "ms",
      default: 60_000,
      minimum: 0,
      maximum: 1e9,
      help: "How often alerting rules are evaluated.",
      source: published("Prometheus: evaluation_interval is 1 minute by default.", "vendor", "2026-12"),
      group,
    }),
    alarmAfterMs: quantity({
      title: "Alert pending period",
      unit: "ms",
      default: 300_000,
      minimum: 0,
      maximum: 1e9,
      help: "How long a condition must persist before the alert fires.",
      source: estimate("Five minutes is common in published alerting rules."),
      group,
    }),
  }),
]);
