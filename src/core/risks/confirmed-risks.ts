import type { Risk } from "#src/core/results/analysis-report.ts";
import { isMinorRisk } from "./classify-risk.ts";
import { openRisks } from "./open-risks.ts";

/** Returns the open risks that the computed metrics confirm, excluding minor ones. */
export function confirmedRisks(risks: readonly Risk[]): readonly Risk[] {
  return openRisks(risks).filter((risk) => !risk.waitsForReview && !isMinorRisk(risk));
}
