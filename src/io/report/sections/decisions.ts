import type { Decision } from "#src/core/design/document.ts";
import { severityTitles } from "#src/core/results/finding.ts";
import { type Blocks, heading, list, strong, text, titledList } from "../document.ts";
import type { ReportContext } from "../report-context.ts";

/** Lists the design decisions and accepted risks. */
export function decisionSection({ design, report }: ReportContext): Blocks {
  // Decisions that accept a risk are listed with that risk instead.
  const decided = [...design.decisions.values()].filter(({ accepts }) => accepts === undefined);
  const accepted = report.risks.flatMap(({ severity, title, acknowledged }) =>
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
  return [
    ...text(strong(`${title}${statusAndDate === "" ? "" : ` (${statusAndDate})`}:`), ` ${decision}`),
    ...list([
      ...(because === undefined ? [] : [`Rationale: ${because}`]),
      ...alternatives.map((other) => `Rejected alternative: ${other.title}. ${other.text ?? ""}`.trim()),
      ...(consequences === undefined ? [] : [`Consequences: ${consequences}`]),
    ]),
  ];
}
