// The solver's counterparts of what a simulation measures. Only their comparison shows them.
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { type SolverJourney, type SolverNode, withSolverFields } from "#src/core/results/solver-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { metricsOf, trafficEquations } from "./metric-definition.ts";

type ById = Readonly<{ id: string }>;

export const findComparedNode = (report: AnalysisReport, { id }: ById): SolverNode | undefined =>
  findById(withSolverFields(report).nodes, id);

export const findComparedJourney = (report: AnalysisReport, { id }: ById): SolverJourney | undefined =>
  findById(withSolverFields(report).journeys, id);

export const comparedNodeMetrics = metricsOf<SolverNode>()({
  arrivalsPerSecond: {
    title: "arrival rate",
    unit: "rate",
    formula: "The requests that get past upstream bottlenecks, including retries",
    exactness: trafficEquations,
  },
  utilization: {
    title: "busy servers",
    unit: "share",
    formula: "rate of accepted requests × the mean time that one occupies a server / servers, capped at 100%",
    exactness: ({ rejectedPerSecond, exactness }) =>
      rejectedPerSecond > 0 || exactness.kind === "simulated" ? exactness : trafficEquations,
  },
});

export const comparedJourneyMetrics = metricsOf<SolverJourney>()({
  errorRate: {
    title: "error rate",
    unit: "share",
    formula: "The fraction of requests that get an error or time out. It excludes those that wait forever.",
  },
});
