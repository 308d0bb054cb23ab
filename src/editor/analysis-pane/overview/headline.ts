import { totalUserCount } from "#src/core/compile/journey-rates.ts";
import { totalPeakRate } from "#src/core/compile/peak-rates.ts";
import { formatOmissions } from "#src/core/compile/results/omissions.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { describeUnsolved } from "#src/core/metrics/describe-unsolved.ts";
import {
  formatFailure,
  formatLimitCause,
  formatLimitValue,
  formatLoadLimit,
  formatVerdict,
} from "#src/core/metrics/format-verdict.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { capitalize, formatMultiple, formatNumber, formatRateOf } from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";

/** Plain text, or a metric that links to its explanation. */
export type DetailSegment = string | { readonly metric: "maxLoad" | "loadLimit"; readonly text: string };

export interface Headline {
  /** One sentence without a final period. */
  readonly title: string;
  readonly detail: readonly DetailSegment[];
  readonly isWarning: boolean;
  /** True if the design has no traffic, so the UI prompts the user to set it. */
  readonly needsTraffic?: true;
}

/**
 * Formats the peak load as a request rate, a number of users, or both, depending on how the journeys define traffic.
 */
function formatPeakTraffic(ratePerSecond: number, users: number): string {
  const terms = [];
  if (ratePerSecond > 0) terms.push(formatRateOf(ratePerSecond));
  if (users > 0) terms.push(users === 1 ? "1 user" : `${formatNumber(users)} users`);
  return terms.join(" and ");
}

/** Builds the analysis headline. It reports a failure at the current load if there is one, or else the load limit. */
export function buildAnalysisHeadline(design: Design, report: AnalysisReport | null, hasProblems = false): Headline {
  const unsolved = report === null ? null : describeUnsolved(design, report);
  if (unsolved !== null) return { title: unsolved.summary, detail: [`${unsolved.cause}.`], isWarning: true };
  if (design.nodes.size === 0) {
    return {
      title: "The design is empty",
      detail: ["Drag a component from the palette onto the canvas, or open a template."],
      isWarning: false,
    };
  }
  if (design.journeys.size === 0) {
    return {
      title: "No traffic yet",
      detail: ["Add a journey with a source and a request rate to see each component's load."],
      isWarning: false,
      needsTraffic: true,
    };
  }
  const total = totalPeakRate(design);
  const users = totalUserCount(design);
  if (total === 0 && users === 0) {
    return {
      title: "No request rate is set",
      detail: ["Set a journey's request rate or user count, or set daily users and requests in the requirements."],
      isWarning: false,
      needsTraffic: true,
    };
  }
  if (report === null && hasProblems) {
    return { title: "Can't analyze this design", detail: ["Fix the errors above."], isWarning: true };
  }
  if (report === null) return { title: "No results yet", detail: ["Analyzing the design."], isWarning: false };
  return solvedHeadline(design, report, `Peak load: ${formatPeakTraffic(total, users)}.`);
}

function solvedHeadline(design: Design, report: AnalysisReport, peak: string): Headline {
  const { verdict, loadLimit, load } = report;
  const atLoad = `at ${load === 1 ? "" : `${formatMultiple(load)} `}peak load`;
  const omitted = report.omitted === undefined ? [] : [` ${formatOmissions(design, report.omitted)}`];
  const limits = [...limitDetail(design, report), ` ${peak}`, ...omitted];
  const failure = formatFailure(design, report);
  if (failure !== null) {
    // Don't capitalize text that starts with a percentile, such as "p99", or with a component name.
    const reason = verdict.overloaded || /^p\d/.test(failure) ? failure : capitalize(failure);
    return {
      title: `${formatVerdict(design, report)} ${atLoad}`,
      detail: [`${reason}. `, ...limits],
      isWarning: true,
    };
  }
  const slos = verdict.slos.length === 0 ? formatVerdict(design, report) : `${formatVerdict(design, report)} ${atLoad}`;
  if (report.isMaxLoadWithinTargetsPending === true) return { title: slos, detail: limits, isWarning: false };
  if (loadLimit === null) {
    return {
      title: "No load limit yet",
      detail: [
        `${peak} No journey reaches a component with limited capacity. Connect a client to a service or database.`,
      ],
      isWarning: false,
    };
  }
  if (loadLimit.isUpperBound === true)
    return {
      title: `Handles ${formatLimitValue(loadLimit)} peak load`,
      detail: [`${slos}. `, ...limits],
      isWarning: true,
    };
  const limit = formatLimit(loadLimit.load);
  return {
    title: loadLimit.load < 1 ? `Handles only ${limit} peak load` : `Handles up to ${limit} peak load`,
    detail: [`${slos}. `, ...limits],
    isWarning: loadLimit.load < Math.max(1, load),
  };
}

/** Explains what limits the load. If it isn't saturation, also gives the load at which the design saturates. */
function limitDetail(design: Design, report: AnalysisReport): readonly DetailSegment[] {
  const {
    loadLimit,
    breakingLoads: [first],
  } = report;
  const limit: readonly DetailSegment[] =
    loadLimit === null || loadLimit.load === 0
      ? [formatLoadLimit(design, report)]
      : [
          "Load limit: ",
          { metric: "loadLimit", text: formatLimitValue(loadLimit) },
          `, set by ${formatLimitCause(design, report, loadLimit)}.`,
        ];
  if (first === undefined || loadLimit?.cause === "saturation") return limit;
  const saturation: DetailSegment = { metric: "maxLoad", text: formatLimit(first.load) };
  return [...limit, ` ${nodeName(design, first.node)} saturates at `, saturation, "."];
}
