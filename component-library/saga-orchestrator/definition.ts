import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import { commonSlas, parallelReliability } from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { type SagaOrchestratorSettings, settings } from "./settings.ts";

export default defineKind({
  id: "saga-orchestrator",
  title: "Saga orchestrator",
  category: "coordination",
  role: "server",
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
  version: 1,
  settings,
  cost: machineCost,
  serving: servingOf,
  visit,

  reliability: (settings) =>
    parallelReliability(settings, "Estimate: two crashes per instance per year, with automatic restart.", commonSlas),
  caption: ({ instances, compensatedRatio }) =>
    joinClauses(formatUnits(instances, "instance"), `${formatPercent(compensatedRatio)} compensated`),
  presets: [
    {
      id: "temporal-workflow",
      title: "Temporal workflow",
      source: estimate("60 ms for a few durable steps."),
      settings: { latencyMs: 60 },
    },
    {
      id: "camunda",
      title: "Camunda",
      source: estimate("1,000 process instances/s and 50 ms latency."),
      settings: { capacityPerSecond: 1000, latencyMs: 50 },
    },
    {
      id: "aws-step-functions",
      title: "AWS Step Functions",
      source: published(
        "In the largest regions, AWS Step Functions starts 300 standard workflows/s with a burst of 1,300, or 6,000 express workflows/s (public quota list). The 100 ms latency is an estimate.",
        "secondary",
        "2026",
      ),
      settings: { concurrency: 30, capacityPerSecond: 300, latencyMs: 100, promisedAvailability: 0.999 },
    },
    {
      id: "netflix-conductor",
      title: "Netflix Conductor",
      source: estimate("1,000 workflows/s and 50 ms latency."),
      settings: { capacityPerSecond: 1000, latencyMs: 50 },
    },
    {
      id: "inside-a-service",
      title: "Inside a service, with a state table",
      formerTitles: ["Inside a service, with a table for its state"],
      source: estimate("One state table write per step. A thread blocks until all steps finish."),
      settings: { capacityPerSecond: 1000, latencyMs: 50, holdsWorkerWhileWaiting: true },
    },
    {
      id: "managed-workflow-service",
      title: "Managed workflow service",
      source: estimate(
        "Estimates, not one vendor's numbers: 100 ms per request, scales to 5,000 req/s, and a 99.9% SLA.",
      ),
      settings: { latencyMs: 100, concurrency: 500, capacityPerSecond: 5000, promisedAvailability: 0.999 },
    },
  ],
});

/** Calls each step in order. A fraction of writes is compensated, which calls every step again. */
export function visit(context: VisitContext<SagaOrchestratorSettings>): Program {
  const { compensatedRatio } = context.settings;
  const steps = context.callsInOrder();
  if (context.operation === "read" || compensatedRatio === 0) return context.serve(steps);
  const compensation: Program = {
    op: "choice",
    options: [
      { probability: compensatedRatio, step: context.callsInOrder() },
      { probability: 1 - compensatedRatio, step: context.nothing() },
    ],
  };
  return context.serve(context.sequence(steps, compensation));
}
