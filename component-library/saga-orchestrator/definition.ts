import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import { commonSlas, parallelReliability, withProbability } from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { type SagaOrchestratorSettings, settings } from "./settings.ts";

export default defineKind({
  id: "saga-orchestrator",
  title: "Saga orchestrator",
  category: "coordination",
  role: "server",
  tags: ["application", "stateless"],
  summary: "Runs a transaction step by step across services, and compensates if it can't complete.",
  keywords: [
    "saga",
    "compensation",
    "compensating transaction",
    "distributed transaction",
    "workflow",
    "axon",
    "eventuate",
    "orchestration",
  ],
  settings,
  cost: machineCost,
  serving: servingOf,
  visit,

  reliability: (settings) =>
    parallelReliability(settings, "Estimate: two crashes per instance per year, with automatic restart.", commonSlas),
  caption: ({ instances, compensatedRatio }) =>
    joinClauses(formatUnits(instances, "instance"), `${formatPercent(compensatedRatio)} compensated`),
  fixedSizeProducts: ["aws-step-functions", "managed-workflow-service"],
  // biome-ignore format: a table
  presets: [
    preset("temporal-workflow", "Temporal workflow", { latencyMs: 60 }, estimate("60 ms for a few durable steps.")),
    preset("camunda", "Camunda", { capacityPerSecond: 1000, latencyMs: 50 },
      estimate("1,000 process instances/s and 50 ms latency.")),
    preset("aws-step-functions", "AWS Step Functions",
      { concurrency: 30, capacityPerSecond: 300, latencyMs: 100, promisedAvailability: 0.999 },
      published("In the largest regions, AWS Step Functions starts 300 standard workflows/s with a burst of 1,300, or 6,000 express workflows/s (public quota list). The 100 ms latency is an estimate.", "secondary", "2026")),
    preset("netflix-conductor", "Netflix Conductor", { capacityPerSecond: 1000, latencyMs: 50 },
      estimate("1,000 workflows/s and 50 ms latency.")),
    preset("inside-a-service", "Inside a service, with a state table",
      { capacityPerSecond: 1000, latencyMs: 50, holdsWorkerWhileWaiting: true },
      estimate("One state table write per step. A thread blocks until all steps finish.")),
    preset("managed-workflow-service", "Managed workflow service",
      { latencyMs: 100, concurrency: 500, capacityPerSecond: 5000, promisedAvailability: 0.999 },
      estimate("Estimates, not one vendor's numbers: 100 ms per request, an unknown quota, and a 99.9% SLA.")),
  ],
});

/** Calls each step in order. A fraction of writes is compensated, which calls every step again. */
export function visit(context: VisitContext<SagaOrchestratorSettings>): Program {
  const { compensatedRatio } = context.settings;
  const steps = context.callsInOrder();
  if (context.operation === "read" || compensatedRatio === 0) return context.serve(steps);
  const compensation = withProbability(compensatedRatio, context.callsInOrder(), context.nothing());
  return context.serve(context.sequence(steps, compensation));
}
