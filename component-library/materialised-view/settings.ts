import * as v from "valibot";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { byDefinition, choice, estimate, quantity } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineOrServiceSettings("as-concurrency", ["managed", "machines"], {
    concurrency: 8,
    capacityPerSecond: 32_000,
    latencyMs: 0.5,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("Same as simple reads on an 8-vCPU relational database: 4,000 reads/s per vCPU."),
      latency: estimate("0.5 ms for a simple in-memory read."),
      failure: estimate("Two crashes per year (4,380 h MTBF), and 60 minutes to rebuild the view."),
    },
  }),
  v.object({
    coveredRatio: quantity({
      title: "Read coverage",
      unit: "ratio",
      default: 0.9,
      minimum: 0,
      maximum: 1,
      help: "Percentage of reads that the view can serve. The rest go to the database.",
      source: estimate("90%, because views are built for the most frequent queries."),
      group: "View",
    }),
    maintenance: choice({
      title: "Refresh mode",
      default: "on-write",
      choices: [
        { value: "on-write", title: "On every write" },
        { value: "on-schedule", title: "On a schedule" },
      ],
      help: "Refreshing on every write keeps results current but makes writes more expensive. With a schedule, results can be stale for up to one interval.",
      source: byDefinition,
      group: "View",
    }),
    maintenanceWork: quantity({
      title: "Write cost",
      unit: "factor",
      default: 3,
      minimum: 0.001,
      maximum: 10_000,
      help: "Service time of a view update, as a multiple of a read. Applies only if the view refreshes on every write.",
      source: estimate("An update costs three reads: find, modify, and write the row."),
      group: "View",
      advanced: true,
    }),
    refreshIntervalMs: quantity({
      title: "Refresh interval",
      unit: "ms",
      default: 300_000,
      minimum: 1,
      maximum: 1e12,
      help: "Maximum staleness of results. Applies only to scheduled refreshes.",
      source: estimate("Five minutes is typical for dashboards."),
      group: "View",
    }),
  }),
]);
