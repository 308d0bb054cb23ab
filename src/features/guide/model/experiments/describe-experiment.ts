import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { capitalize, formatDurationMs, formatMoney, formatUtilization } from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import type { OptimizationExperiment, SolvedExperiment } from "#src/core/what-if/optimization-experiment.ts";
import { optimizations } from "./optimizations.ts";

const verdictLabels = {
  pays: "is recommended",
  early: "isn't needed at this load",
  useless: "doesn't help",
  "ruled-out": "doesn't suit this design",
};

/** Returns a name such as "Adding a cache in front of Orders". */
export function formatExperimentName(design: Design, { optimization, node }: OptimizationExperiment): string {
  return capitalize(`${optimizations[optimization].title} ${nodeName(design, node)}`);
}

export function formatExperimentHeadline(design: Design, experiment: OptimizationExperiment): string {
  const isStillOverloaded = experiment.verdict === "pays" && experiment.after.utilization >= 1;
  return `${formatExperimentName(design, experiment)} ${isStillOverloaded ? "helps but isn't enough" : verdictLabels[experiment.verdict]}`;
}

/** Explains an experiment's result in one sentence. */
export function explainExperiment(experiment: OptimizationExperiment): string {
  if (experiment.verdict === "ruled-out") return experiment.reason;
  const { optimization, before, after, amount } = experiment;
  return `Utilization is ${formatUtilization(before.utilization)} now and ${formatUtilization(after.utilization)} with ${optimizations[optimization].formatAmount(amount)}.`;
}

/** Returns the changes in the saturation point, p99 latency, and monthly cost. */
export function describeExperimentEffects(
  design: Design,
  { before, after, journey }: SolvedExperiment,
): readonly (readonly [what: string, change: string])[] {
  const formatMaxLoad = (load: number | null) => (load === null ? "unlimited" : formatLimit(load));
  const formatLatency = (ms: number | null) => (ms === null ? "unbounded" : formatDurationMs(ms, { digits: 2 }));
  const costDelta =
    before.monthlyCost === null || after.monthlyCost === null ? null : after.monthlyCost - before.monthlyCost;
  return [
    ["saturates at", `${formatMaxLoad(before.maxLoad)} → ${formatMaxLoad(after.maxLoad)}`],
    ...(journey === null
      ? []
      : [
          [
            `p99 latency, ${journeyName(design, journey)}`,
            `${formatLatency(before.p99Ms)} → ${formatLatency(after.p99Ms)}`,
          ] as const,
        ]),
    [
      "monthly cost",
      costDelta === null
        ? "unknown"
        : `${costDelta < 0 ? "−" : "+"} ${formatMoney(Math.abs(costDelta), { digits: 2 })}`,
    ],
  ];
}
