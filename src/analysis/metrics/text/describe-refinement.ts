import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatNumber } from "#src/core/util/format.ts";

/** Example: "±2.4%". */
export function formatInterval({ halfWidth95Percent = 0 }: Accuracy): string {
  return `±${formatNumber(halfWidth95Percent, { digits: 2 })}%`;
}

/** Says why a result was simulated, and how precise it is. */
export function describeSimulated(exactness: Accuracy, subject = "This value"): string {
  return `${subject} comes from a short simulation (${formatInterval(exactness)} at 95% confidence), because ${exactness.reason}.`;
}

/** Whether the formulas are likely to be off, and no simulation has replaced them. */
export function isEstimate({ kind, reason }: Accuracy): boolean {
  return kind !== "simulated" && reason !== undefined;
}

export function describeEstimate({ reason }: Accuracy, subject = "This value"): string {
  return `${subject} is an estimate, because ${reason}. Run a simulation to check it.`;
}

/** Describes each estimated or simulated journey, and each simulated component that no such journey explains. */
export function describeRefinement(design: Design, { journeys, nodes }: AnalysisReport): readonly string[] {
  const simulated = journeys.filter(({ exactness }) => exactness.kind === "simulated");
  const explained = new Set(simulated.flatMap(({ breakdown }) => breakdown.map(({ node }) => node)));
  return [
    ...journeys
      .filter(({ exactness }) => isEstimate(exactness))
      .map(({ id, exactness }) => describeEstimate(exactness, `The result for ${journeyPhrase(design, id)}`)),
    ...simulated.map(({ id, exactness }) =>
      describeSimulated(exactness, `The latency of ${journeyPhrase(design, id)}`),
    ),
    ...nodes
      .filter(({ id, exactness }) => exactness.kind === "simulated" && !explained.has(id))
      .map(({ id, exactness }) => describeSimulated(exactness, `The queueing at ${nodeName(design, id)}`)),
  ];
}
