import { type Accuracy, approximation, exact } from "#src/core/engine/model/accuracy.ts";
import type { RecoveryReport } from "#src/core/results/data-store-report.ts";
import { metricsOf } from "./metric-definition.ts";

const typicalRange = approximation(
  "Typical range for the strategy",
  "AWS whitepaper on disaster recovery in the cloud. The numbers are estimates from its descriptions",
);
const dataLossExactness: Record<NonNullable<RecoveryReport["lossFrom"]>, Accuracy> = {
  usual: typicalRange,
  copies: approximation(
    "p99 cross-region replication lag",
    "Network and write latency distributions, with Poisson writes",
  ),
  backups: exact("Max interval between backups or log archives", "Data store settings"),
};

const formula = "Based on the recovery strategy and any replicas or backups in the design";

export const recoveryMetrics = metricsOf<RecoveryReport>()({
  "downMs.most": {
    title: "worst-case recovery time",
    unit: "time",
    read: ({ downMs }) => downMs?.most ?? null,
    formula,
    exactness: typicalRange,
  },
  "lossMs.most": {
    title: "worst-case data loss",
    unit: "time",
    read: ({ lossMs }) => lossMs?.most ?? null,
    formula,
    exactness: ({ lossFrom }) => dataLossExactness[lossFrom ?? "usual"],
  },
  costClass: {
    title: "cost tier",
    unit: "count",
    formula: "0: none, 1: storage only, 2: running databases, 3: a scaled-down deployment, 4: a full duplicate",
    exactness: typicalRange,
  },
});
