import * as v from "valibot";
import { membersSetting } from "#src/core/component-api/consensus-members.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { failoverSettings } from "#src/core/component-api/replication.ts";
import { byDefinition, choice, estimate, published } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineSettings(4, {
    concurrency: 16,
    capacityPerSecond: 1000,
    latencyMs: 20,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("One leader schedules 1,000 tasks/s and records each in a consistent store."),
      latency: estimate("20 ms to choose a worker and record the assignment."),
      failure: estimate("Two crashes per member per year (4,380 h MTBF), and 60 minutes to recover."),
    },
  }),
  v.object({
    members: membersSetting(3),
    assignment: choice({
      title: "Task assignment",
      default: "all",
      choices: [
        { value: "all", title: "All workers, in order" },
        { value: "one", title: "Least busy worker" },
      ],
      help: "Use all workers for workflow steps that run in connection order. Use the least busy worker for a pool of identical workers.",
      source: byDefinition,
      group: "Routing",
    }),
    ...failoverSettings({
      failureDetectionMs: 15_000,
      promotionMs: 2000,
      sources: {
        detection: published("A Kubernetes leader lease lasts 15 s.", "vendor", "2026-12"),
        promotion: published("Kubernetes candidates try to acquire the lease every 2 s.", "vendor", "2026-12"),
      },
    }),
  }),
]);
