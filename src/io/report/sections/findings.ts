import { openHints, openRisks, riskSections, riskSectionTitles } from "#src/core/findings/open-risks.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { severityTitles } from "#src/core/results/finding.ts";
import { formatFix } from "../block-format.ts";
import { type Blocks, heading, list, type Run, strong } from "../document.ts";
import type { ReportContext } from "../report-context.ts";

/** Lists all open risks as the Risks tab does, with detection, response, and prevention. Hints come last. */
export function findingAppendix({ report }: Pick<ReportContext, "report">): Blocks {
  const sections = riskSections(openRisks(report.risks));
  const hints = openHints(report.risks);
  return [
    ...(["overloads", "singlePoints", "others"] as const).flatMap((section) => {
      const risks = sections[section];
      if (risks.length === 0) return [];
      const title = `${riskSectionTitles[section]} (${risks.length})`;
      return [heading(3, title, `risks-${section}`), ...list(risks.map(formatRisk))];
    }),
    ...(hints.length === 0
      ? []
      : [heading(3, "Hints", "risks-hints"), ...list(hints.map(({ title, impact }) => `${title}. ${impact}`))]),
  ];
}

function formatRisk(risk: Risk): readonly (string | Run)[] {
  const labeled = (label: string, value: string) => (value === "" ? "" : ` ${label}: ${value}`);
  return [
    strong(`${severityTitles[risk.severity]}: ${risk.title}.`),
    ` ${risk.impact}`,
    labeled("Detection", risk.detection),
    labeled("Response", risk.response),
    labeled("Prevention", risk.prevention),
    risk.fix === null ? "" : ` ${formatFix(risk.fix)}`,
  ];
}
