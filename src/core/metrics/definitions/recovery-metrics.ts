import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { RecoveryReport } from "#src/core/results/data-store-report.ts";
import { approximate, exact, type MetricDefinition, type MetricDefinitions } from "./metric-definition.ts";

const typicalRange = approximate(
  "Typical range for the strategy",
  "AWS whitepaper on disaster recovery in the cloud. The numbers are estimates from its descriptions",
);
const dataLossExactness: Record<NonNullable<RecoveryReport["lossFrom"]>, Accuracy> = {
  usual: typicalRange,
  copies: approximate(
    "p99 cross-region replication lag",
    "Network and write latency distributions, with Poisson writes",
  ),
  backups: exact("Max interval between backups or log archives", "Data store settings"),
};

type RecoveryQuantity = "downMs" | "lossMs";

const boundTitles = {
  downMs: { least: "best-case recovery time", most: "worst-case recovery time" },
  lossMs: { least: "best-case data loss", most: "worst-case data loss" },
} as const;

const boundMetric = (quantity: RecoveryQuantity, side: "least" | "most"): MetricDefinition<RecoveryReport> => ({
  title: boundTitles[quantity][side],
  unit: "time",
  read: (recovery) => recovery[quantity]?.[side] ?? null,
  formula: "Based on the recovery strategy and any replicas or backups in the design",
  exactness: ({ lossFrom }) =>
    quantity === "lossMs" && lossFrom !== null ? dataLossExactness[lossFrom] : typicalRange,
});

export const recoveryMetrics = {
  "downMs.least": boundMetric("downMs", "least"),
  "downMs.most": boundMetric("downMs", "most"),
  "lossMs.least": boundMetric("lossMs", "least"),
  "lossMs.most": boundMetric("lossMs", "most"),
  costClass: {
    title: "cost tier",
    unit: "count",
    read: ({ costClass }) => costClass,
    formula: "0: none, 1: storage only, 2: running databases, 3: a scaled-down deployment, 4: a full duplicate",
    exactness: typicalRange,
  },
} satisfies MetricDefinitions<RecoveryReport>;
