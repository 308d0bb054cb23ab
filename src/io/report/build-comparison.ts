import { compareOptions } from "#src/analysis/comparison/compare-options.ts";
import type { OptionComparison } from "#src/analysis/comparison/option-comparison.ts";
import { hasSteadyState } from "#src/analysis/compile/results/slo-verdict.ts";
import { describeGuessedRoutes } from "#src/analysis/editing/journeys/guessed-routes.ts";
import { formatUnread } from "#src/analysis/metrics/text/describe-unread.ts";
import { idsOf, keyBy } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { caption, heading, lead, type ReportDocument, text, titled } from "./document.ts";
import type { ReportContext } from "./report-context.ts";
import { buildReportDiagram } from "./report-diagram.ts";
import { buildSloRows, verdictOf } from "./sections/verdict.ts";
import {
  changeBlocks,
  comparisonBlocks,
  comparisonTable,
  guaranteeBlocks,
  riskBlocks,
} from "./tables/comparison-tables.ts";

type Side = Pick<ReportContext, "design" | "catalog" | "report" | "logos">;

/** The environment that a comparison covers, and the changes outside it. */
export interface ComparisonScope {
  readonly name: string | undefined;
  readonly notes: readonly string[];
}

/** Builds a report of the differences between two versions of a design. */
export function buildComparison(before: Side, after: Side, writtenOn: string, scope?: ComparisonScope): ReportDocument {
  const comparison = compareOptions(
    [
      { ...before, name: "Before" },
      { ...after, name: "After" },
    ],
    after.catalog,
  );
  const option = required(comparison.options[0], "compared option");
  const { headline, changes } = option;
  const title = `${after.design.name}${scope?.name ? ` (${scope.name})` : ""}: change impact`;
  const { name: subject = "the imported files", notes = [] } = scope ?? {};
  const summary = notes.length > 0 && changes.length === 0 ? `Nothing changed in ${subject}` : headline.summary;
  const effect = `${[summary, ...notes].join(". ")}.`;
  const opening = [heading(1, title, "top"), lead("verdict", [...formatUnread(after.design), effect].join(" "))];
  if (changes.length === 0) return { title, writtenOn, blocks: [...opening, ...text(verdictOf(after))] };
  return {
    title,
    writtenOn,
    blocks: [
      ...opening,
      ...text(headline.detail),
      ...comparisonTable(comparison, true),
      ...caption(...comparison.notes, describeGuessedRoutes(after.design, after.report)),
      ...titled(2, "Changes", changeBlocks(option)),
      ...titled(2, "Risks", [...guaranteeBlocks(option), ...riskBlocks(option, true)]),
      ...titled(2, "Updated design", [{ type: "pictures", items: [buildReportDiagram(after, "After")] }]),
    ],
  };
}

/** Builds a report that compares a design with its proposals. Each comparison has as many as fit one table. */
export function buildProposalComparison(
  name: string,
  comparisons: readonly OptionComparison[],
  writtenOn: string,
): ReportDocument {
  const title = `${name}: proposals`;
  const blocks = comparisons.flatMap(comparisonBlocks);
  return { title, writtenOn, blocks: [heading(1, title, "top"), ...blocks] };
}

/** Returns true if the design, one of its journeys, or one of its SLOs passed before the change and fails after it. */
export function isRegression(before: Side, after: Side): boolean {
  const running = new Set(idsOf(before.report.journeys.filter(hasSteadyState)));
  return (
    (before.report.verdict.passed && !after.report.verdict.passed) ||
    after.report.journeys.some((journey) => running.has(journey.id) && !hasSteadyState(journey)) ||
    pairedTargets(before, after).some(({ earlier, later }) => earlier.isMet && later?.isMet === false)
  );
}

/** Returns true if unread input could hide a regression. A change that supplies it is fine if the result passes. */
export function isInconclusive(before: Side, after: Side): boolean {
  return !after.report.verdict.passed && [before, after].some(({ report }) => report.verdict.unread);
}

/** Pairs SLOs by metric and journey ID, because a journey can be renamed. */
function pairedTargets(before: Side, after: Side) {
  const targetsOf = (side: Side) => keyBy(buildSloRows(side), (target) => target.key);
  const [earlier, later] = [targetsOf(before), targetsOf(after)];
  return [...earlier].map(([key, target]) => ({ earlier: target, later: later.get(key) }));
}
