import { nodeName } from "#src/core/design/names.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { RecoveryReport } from "#src/core/results/data-store-report.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";
import { recoveryStrategyTitles } from "../text/data-text.ts";
import { nodeAssumptions } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { approximate, buildExplanation, exact, type MetricDefinition } from "./metric-definition.ts";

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
  substituted: (recovery) =>
    `${formatDurationMs(recovery[quantity]?.least)} to ${formatDurationMs(recovery[quantity]?.most)}`,
  ...(quantity === "lossMs"
    ? { exactness: ({ lossFrom }) => (lossFrom === null ? typicalRange : dataLossExactness[lossFrom]) }
    : {}),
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
    substituted: ({ costClass, strategy }) =>
      `${formatCount(costClass)} for ${recoveryStrategyTitles[strategy].toLowerCase()}`,
  },
} as const satisfies Readonly<Record<string, MetricDefinition<RecoveryReport>>>;

/**
 * Explains recovery from a region outage. `region` is null for a design without regions. Returns null if there's no
 * data.
 */
export function explainRecovery(
  context: ExplanationContext,
  region: string | null,
  name: keyof typeof recoveryMetrics,
): Explanation | null {
  const recovery = context.report.data.recovery.find((entry) => entry.region === region);
  const metric: MetricDefinition<RecoveryReport> = recoveryMetrics[name];
  if (recovery === undefined || metric.read(recovery) === null) return null;
  return buildExplanation(context, metric, {
    row: recovery,
    name: region === null ? "Whole design" : nodeName(context.design, region),
    values: [
      {
        symbol: "strategy",
        meaning: recovery.isStated ? "set on the region" : "inferred from the diagram",
        value: recoveryStrategyTitles[recovery.strategy],
      },
    ],
    assume: () => (region === null ? [] : nodeAssumptions(context, region, ["recovery"])),
    exactness: typicalRange,
  });
}
