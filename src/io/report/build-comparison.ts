import { compareDesigns } from "#src/core/comparison/compare-designs.ts";
import { diffFindings } from "#src/core/comparison/finding-diff.ts";
import { hasSteadyState } from "#src/core/compile/results/slo-verdict.ts";
import { formatUnread } from "#src/core/metrics/text/describe-unread.ts";
import { idsOf, keyBy } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { heading, lead, list, type ReportDocument, strong, table, text, titled } from "./document.ts";
import type { ReportContext } from "./report-context.ts";
import { buildReportDiagram } from "./report-diagram.ts";
import { buildSloRows, type SloRow, verdictOf } from "./sections/verdict.ts";
import { metricComparisonTable, riskChangeBlocks } from "./tables/comparison-tables.ts";

type Side = Pick<ReportContext, "design" | "catalog" | "report" | "logos">;

/** The environment that a comparison covers, and the changes outside it. */
export interface ComparisonScope {
  readonly name: string | undefined;
  readonly notes: readonly string[];
}

/** Builds a report of the differences between two versions of a design. */
export function buildComparison(before: Side, after: Side, writtenOn: string, scope?: ComparisonScope): ReportDocument {
  const { headline, metrics, changes } = compareDesigns({ before, after, catalog: after.catalog });
  // A small change in max throughput gets an extra digit in the table, and the verdicts must match it.
  const digits = itemById(metrics, "carries")?.digits;
  const formatVerdict = ({ design, report }: Side): string =>
    verdictOf({ design, report: { ...report, limitDigits: digits ?? report.limitDigits } });
  const [verdictBefore, verdictAfter] = [formatVerdict(before), formatVerdict(after)];
  const title = `${after.design.name}${scope?.name ? ` (${scope.name})` : ""}: change impact`;
  const { name: subject = "the imported files", notes = [] } = scope ?? {};
  const summary = notes.length > 0 && changes.length === 0 ? `Nothing changed in ${subject}` : headline.summary;
  const effect = `${[summary, ...notes].join(". ")}.`;
  const formatStatus = (target: SloRow | undefined) =>
    target === undefined ? "not set" : `${target.result}, ${target.status} (${target.objective})`;
  const targets = pairedTargets(before, after)
    .filter(({ earlier, later }) => earlier?.isMet !== later?.isMet || earlier?.objective !== later?.objective)
    .map(({ name, earlier, later }) => [name, formatStatus(earlier), formatStatus(later)]);
  const changedMetrics = metrics.filter(
    (metric) => metric.before.text !== metric.after.text || ["better", "worse"].includes(metric.verdict),
  );
  const riskChanges = diffFindings({ ...before, whatIfEffects: [] }, { ...after, whatIfEffects: [] }, after.catalog);
  return {
    title,
    writtenOn,
    blocks: [
      heading(1, title, "top"),
      lead("verdict", [...formatUnread(after.design), effect].join(" ")),
      ...(verdictBefore === verdictAfter
        ? text(verdictAfter)
        : list([
            [strong("Before:"), ` ${verdictBefore}`],
            [strong("After:"), ` ${verdictAfter}`],
          ])),
      ...metricComparisonTable(changedMetrics),
      ...titled(2, "SLOs", table(["SLO", "Before", "After"], targets)),
      ...titled(2, "Risks", riskChangeBlocks(riskChanges)),
      ...titled(
        2,
        "Changes",
        list(changes.map((change) => [strong(`${capitalize(change.changeType)}:`), ` ${change.text}`])),
      ),
      ...titled(
        2,
        "Updated design",
        changes.length === 0 ? [] : [{ type: "pictures", items: [buildReportDiagram(after, "After")] }],
      ),
    ],
  };
}

/** Returns true if the design, one of its journeys, or one of its SLOs passed before the change and fails after it. */
export function isRegression(before: Side, after: Side): boolean {
  const running = new Set(idsOf(before.report.journeys.filter(hasSteadyState)));
  return (
    (before.report.verdict.passed && !after.report.verdict.passed) ||
    after.report.journeys.some((journey) => running.has(journey.id) && !hasSteadyState(journey)) ||
    pairedTargets(before, after).some(({ earlier, later }) => earlier?.isMet === true && later?.isMet === false)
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
  return [...new Map([...earlier, ...later])].map(([key, { journey, measured }]) => ({
    name: `${journey}: ${measured}`,
    earlier: earlier.get(key),
    later: later.get(key),
  }));
}
