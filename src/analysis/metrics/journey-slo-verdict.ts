import type { JourneyReport } from "#src/core/results/analysis-report.ts";

export function journeySloVerdict({
  targets,
  meetsAvailabilityTarget,
  meetsTargets,
}: JourneyReport): "met" | "missed" | "not evaluated" | "none" {
  if (targets.length === 0 && meetsAvailabilityTarget === null) return "none";
  if (meetsAvailabilityTarget !== false && targets.some(({ isNotEvaluated }) => isNotEvaluated)) return "not evaluated";
  return meetsTargets ? "met" : "missed";
}
