import type { JourneyReport } from "#src/core/results/analysis-report.ts";

export function journeySloVerdict({
  targets,
  meetsAvailabilityTarget,
  meetsTargets,
  offeredPerSecond,
}: JourneyReport): "met" | "missed" | "not evaluated" | "no traffic" | "none" {
  if (targets.length === 0 && meetsAvailabilityTarget === null) return "none";
  if (offeredPerSecond === 0 && meetsAvailabilityTarget === null) return "no traffic";
  if (meetsAvailabilityTarget !== false && targets.some(({ isNotEvaluated }) => isNotEvaluated)) return "not evaluated";
  return meetsTargets ? "met" : "missed";
}
