import { type Accuracy, exact } from "#src/core/engine/model/accuracy.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { ReadReport } from "#src/core/results/data-report.ts";
import { metricsOf } from "./metric-definition.ts";

type ReadSource = ReadReport["sources"][number];

function stalenessModel({ through, node }: ReadSource, { data }: AnalysisReport): Accuracy {
  const models = { cache: [], replica: data.replicas, quorum: data.quorums }[through];
  return models.find((entry) => entry.node === node)?.exactness ?? exact("Time to live", "Definition");
}

export const readSourceMetrics = metricsOf<ReadSource>()({
  staleReadsPerSecond: {
    title: "stale read rate",
    unit: "rate",
    formula: ({ through }) =>
      through === "cache"
        ? "read rate × fraction of reads that return an entry written since it was cached"
        : "write rate × fraction of reads from this source × the probability of a stale read after 10 ms, if each write is read once after 10 ms",
    exactness: stalenessModel,
  },
});
