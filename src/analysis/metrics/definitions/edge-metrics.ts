import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { AnalysisReport, EdgeReport } from "#src/core/results/analysis-report.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { byDefinition, metricsOf, trafficEquations } from "./metric-definition.ts";

/** A condition names its cache: "miss of redis". */
const hitRatioExactness = ({ condition }: EdgeReport, { nodes }: AnalysisReport): Accuracy =>
  itemById(nodes, condition.split(" of ")[1])?.cache?.exactness ?? byDefinition;

export const edgeMetrics = metricsOf<EdgeReport>()({
  demandPerSecond: {
    title: "calls",
    unit: "rate",
    formula: "caller demand × calls per request × probability of the condition, including retries",
    exactness: trafficEquations,
  },
  /** For the comparison with a simulation. */
  callsPerSecond: {
    title: "calls",
    unit: "rate",
    formula: "caller throughput × calls per request × probability of the condition, including retries",
    exactness: ({ exactness }) => exactness ?? trafficEquations,
  },
  bytesPerSecond: {
    title: "data rate",
    unit: "bytesPerSecond",
    formula: "call rate × payload size",
    exactness: trafficEquations,
  },
  unansweredPerSecond: {
    title: "failed optional calls",
    shortTitle: "Failed (optional)",
    unit: "rate",
    read: ({ unansweredPerSecond }) => unansweredPerSecond ?? null,
    formula:
      "call rate × the probability that every attempt is rejected, fails, or times out. The caller continues, so no request fails.",
    exactness: ({ exactness }) => exactness ?? trafficEquations,
  },
  networkMs: {
    title: "network round trip",
    shortTitle: "Network",
    unit: "time",
    formula: "The configured value, or else the round trip between the zones that the call crosses",
    exactness: byDefinition,
  },
  hitRatio: {
    title: "cache hit ratio",
    shortTitle: "Hit ratio",
    unit: "share",
    read: ({ hitRatio }) => hitRatio ?? null,
    formula:
      "The hit ratio of the cache in this call's condition. It sets how often a call on a hit or on a miss occurs.",
    exactness: hitRatioExactness,
  },
});
