import { mergeSets } from "#src/analysis/risks/merge-sets.ts";
import type { Decision } from "#src/core/design/document.ts";
import { severityTitles } from "#src/core/results/finding.ts";
import { formatCount } from "#src/core/util/format.ts";
import { type Blocks, caption, heading, list, strong, text, titled, titledList } from "../document.ts";
import type { ReportContext, RowLimit } from "../report-context.ts";

/** Lists the latest accepted decisions, such as an accepted proposal. */
export function acceptedDecisions({ design }: ReportContext, limit: RowLimit): Blocks {
  const accepted = [...design.decisions.values()].filter(
    ({ status, accepts }) => accepts === undefined && status?.toLowerCase() === "accepted",
  );
  const shown = accepted.slice(-limit(4));
  const otherCount = accepted.length - shown.length;
  return titled(2, "Decisions", [
    ...shown.flatMap(decisionBlocks),
    ...caption(otherCount > 0 ? `The full report has ${formatCount(otherCount)} more.` : ""),
  ]);
}

/** Lists the design decisions and accepted risks. */
export function decisionSection({ design, report }: ReportContext): Blocks {
  // Decisions that accept a risk are listed with that risk instead.
  const decided = [...design.decisions.values()].filter(({ accepts }) => accepts === undefined);
  const accepted = mergeSets(report.risks).flatMap(({ severity, title, acknowledged }) =>
    acknowledged === undefined
      ? []
      : [[strong(`${title}.`), ` ${severityTitles[severity]} risk, accepted: ${acknowledged}`]],
  );
  if (decided.length + accepted.length === 0) return [];
  return [heading(2, "Decisions"), ...decided.flatMap(decisionBlocks), ...titledList("Accepted risks", accepted)];
}

function decisionBlocks({
  id,
  title = id,
  text: decision = "",
  status,
  date,
  because,
  alternatives = [],
  consequences,
}: Decision): Blocks {
  const statusAndDate = [status ?? [], date ?? []].flat().join(", ");
  const label = statusAndDate === "" ? title : `${title} (${statusAndDate})`;
  return [
    ...(decision === "" ? text(strong(label)) : text(strong(`${label}:`), ` ${decision}`)),
    ...list([
      ...(because === undefined ? [] : [`Rationale: ${because}`]),
      // An alternative can be a proposal that's still open, so it isn't called rejected.
      ...alternatives.map((other) => `Alternative considered: ${other.title}. ${other.text ?? ""}`.trim()),
      ...(consequences === undefined ? [] : [`Consequences: ${consequences}`]),
    ]),
  ];
}
