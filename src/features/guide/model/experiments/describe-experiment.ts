import { titleSubjectOf } from "#src/analysis/remedies/peers.ts";
import type { OptimizationExperiment, SolvedExperiment } from "#src/analysis/what-if/optimization-experiment.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { capitalize, formatUtilization, NO_VALUE } from "#src/core/util/format.ts";
import { formatLimitChange } from "#src/core/util/format-limit.ts";
import { formatCostDelta, formatLatencyChange } from "#src/core/util/precision.ts";
import { optimizations } from "./optimizations.ts";

const verdictLabels = {
  pays: "is recommended",
  early: "isn't needed at this load",
  useless: "doesn't help",
  "ruled-out": "doesn't suit this design",
};

/** Returns a name such as "Adding a cache in front of Orders". */
export function formatExperimentName(
  design: Design,
  { optimization, node, members = [node] }: OptimizationExperiment,
): string {
  return capitalize(`${optimizations[optimization].title} ${titleSubjectOf(design, members).name}`);
}

export function formatExperimentHeadline(design: Design, experiment: OptimizationExperiment): string {
  const isStillOverloaded = experiment.verdict === "pays" && saturates(experiment.after.utilization);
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
  const costDelta =
    before.monthlyCost === null || after.monthlyCost === null ? null : after.monthlyCost - before.monthlyCost;
  return [
    ["saturates at", formatLimitChange(before.maxLoad, after.maxLoad).join(" → ").replaceAll(NO_VALUE, "unlimited")],
    ...(journey === null
      ? []
      : [
          [
            `p99 latency, ${journeyLabel(design, journey)}`,
            formatLatencyChange(before.p99Ms, after.p99Ms).join(" → ").replaceAll(NO_VALUE, "unbounded"),
          ] as const,
        ]),
    ["monthly cost", costDelta === null ? "unknown" : `${costDelta < 0 ? "−" : "+"} ${formatCostDelta(costDelta)}`],
  ];
}
