import { formatOmissions } from "#src/core/compile/results/omissions.ts";
import type { Design } from "#src/core/design/document.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { capitalize } from "#src/core/util/format.ts";
import { peakRateOf } from "../headline-metrics.ts";
import { selectedOrWorstJourney } from "../worst-journey.ts";
import { describeUnsolved } from "./describe-unsolved.ts";
import {
  describePartialCoverage,
  describeThrottling,
  describeUnprocessed,
  formatFailure,
  formatSlo,
  isCollapseAssumed,
  isOverloadAssumed,
  missedSlos,
} from "./format-verdict.ts";

export interface HeadlineNotice {
  readonly tone: "near" | "over";
  readonly text: string;
  /** Set for an overload or failing requests. "assumed" means that the user should check a default capacity. */
  readonly overload?: "assumed" | "confirmed";
}

/** Returns a problem that the four tiles don't explain, or null if there is none. */
export function headlineNotice(
  design: Design,
  report: HeadlineReport,
  selectedJourneyId: string | null,
): HeadlineNotice | null {
  const unsolved = describeUnsolved(design, report);
  if (unsolved !== null) return { tone: "near", text: `${unsolved.summary}. ${unsolved.cause}.` };
  const { verdict, omitted } = report;
  if (verdict.overloaded || verdict.unboundedLoopEdge !== undefined) {
    const text = `${formatFailure(design, report)}. ${describeUnprocessed(design, report) ?? ""}`.trimEnd();
    if (verdict.unboundedLoopEdge !== undefined) return { tone: "over", text };
    return isOverloadAssumed(design, report)
      ? { tone: "near", text, overload: "assumed" }
      : { tone: "over", text, overload: "confirmed" };
  }
  if (verdict.collapse !== undefined)
    return { tone: isCollapseAssumed(design, report) ? "near" : "over", text: `${formatFailure(design, report)}.` };
  if (verdict.failing !== undefined && (verdict.failing.timeout !== undefined || missedSlos(verdict).length === 0))
    return { tone: "over", text: `${formatFailure(design, report)}.`, overload: "confirmed" };
  // The tiles show one journey, so a selected journey could hide another one's missed SLO.
  const hidden = missedSlos(verdict).find(
    (slo) => slo.type !== "budget" && slo.journey !== selectedOrWorstJourney(report, selectedJourneyId, slo.type)?.id,
  );
  if (hidden !== undefined) {
    const text = `${formatSlo(design, hidden)}.`;
    return { tone: "over", text: hidden.type === "latency" ? text : capitalize(text) };
  }
  // Without any traffic, the pane already asks for a rate.
  const coverage = peakRateOf(report) === 0 ? null : describePartialCoverage(design, verdict);
  const warning = coverage ?? describeUnprocessed(design, report) ?? describeThrottling(design, report);
  if (warning !== null) return { tone: "near", text: warning };
  return omitted === undefined ? null : { tone: "near", text: formatOmissions(design, omitted) };
}
