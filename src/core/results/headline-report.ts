import type { AnalysisReport, EdgeReport, JourneyReport, NodeReport, Percentiles } from "./analysis-report.ts";

/** The part of a report that the key metrics and the canvas show. Every `AnalysisReport` is also a headline. */
export interface HeadlineReport
  extends Omit<AnalysisReport, "journeys" | "nodes" | "edges" | "data" | "outages" | "risks"> {
  readonly journeys: readonly JourneyHeadline[];
  readonly nodes: readonly NodeHeadline[];
  readonly edges: readonly Omit<EdgeReport, "exactness">[];
  readonly data: Pick<AnalysisReport["data"], "sharding" | "entities">;
}

type JourneyDetail = "paths" | "flow" | "breakdown" | "monthlyCost" | "costPerMillionRequests";

export interface JourneyHeadline extends Omit<JourneyReport, JourneyDetail | "latencyMs" | "services"> {
  readonly latencyMs: Pick<Percentiles, "mean" | "p99">;
  readonly services?: readonly (JourneyHeadline & { readonly node: string })[];
}

type Redundancy = "units" | "unitsNeeded" | "partitions" | "failsOver" | "availabilityFrom";

export type NodeHeadline = Omit<NodeReport, Redundancy | "waitMs" | "residenceMs">;
