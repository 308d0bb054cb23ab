import type { DesignRunReport } from "#src/analysis/metrics/simulation/simulate-design.ts";
import type { Simulation } from "../types.ts";
import { outcomeJson } from "./outcome-json.ts";

export function simulationJson({ report, comparison }: DesignRunReport): Simulation {
  const { requests, failedRequests, lostMessages, deadLetters, peakBacklog } = report.totals;
  return {
    format: "plimsoll-simulation",
    version: 1,
    seed: report.seed,
    seconds: report.seconds,
    replications: report.replications,
    events: report.events,
    totals: { requests, failedRequests, lostMessages, deadLetters, peakBacklog },
    ...(report.collapse && { collapse: report.collapse }),
    journeys: report.journeys.map((journey) => ({
      id: journey.id,
      offeredPerSecond: journey.offeredPerSecond,
      completedPerSecond: journey.completedPerSecond,
      errorRate: journey.errorRate,
      outcome: journey.outcome && outcomeJson(journey.outcome),
      latencyMs: journey.latencyMs,
    })),
    nodes: report.nodes.map((node) => ({
      id: node.id,
      arrivalsPerSecond: node.arrivalsPerSecond,
      utilization: node.utilization,
      queueLength: node.queueLength,
      waitMs: node.waitMs,
    })),
    happenings: report.happenings,
    comparison: {
      rows: comparison.rows.map(({ part, figure, measured, theory, verdict }) => ({
        part,
        figure,
        measured,
        theory,
        verdict,
      })),
      withoutTheory: comparison.withoutTheory,
    },
  };
}
