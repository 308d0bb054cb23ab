import { listedRisks, membersOf, type RiskEntry, riskSections } from "#src/analysis/risks/listed-risks.ts";
import { formatRiskCount, openHints } from "#src/analysis/risks/open-risks.ts";
import { describeNoRisks, riskListNote } from "#src/analysis/risks/risk-notes.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import { severityTitles } from "#src/core/results/finding.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { formatFix } from "../block-format.ts";
import { type Blocks, caption, heading, list, type Run, sizedTable, strong, text } from "../document.ts";
import type { ReportContext, RowLimit } from "../report-context.ts";

const severityTones = { critical: "missed", high: "missed", medium: "near", low: "info" } as const;

/** Lists the most severe open risks. If a top action addresses a risk, the row refers to that action. */
export function riskSection(
  { design, report, actions = [] }: Pick<ReportContext, "design" | "report" | "actions">,
  limit: RowLimit,
  namesSimilar: boolean,
): Blocks {
  const risks = listedRisks(report.risks);
  // Page one already shows the missed SLOs.
  const candidates = risks.filter((entry) => membersOf(entry).some(({ rule }) => !rule.startsWith("target.")));
  if (candidates.length === 0)
    return [
      heading(2, "Risks"),
      ...text(risks.length === 0 ? describeNoRisks(report) : "None besides the missed SLOs."),
    ];
  const shown = candidates.slice(0, limit(8));
  const impactOf = (entry: RiskEntry): string => (namesSimilar ? entry : (entry.members?.[0] ?? entry)).impact;
  const remedyOf = (risk: Risk): string => {
    const index = actions.findIndex(({ riskKeys }) => riskKeys.includes(findingKey(risk)));
    const action = actions[index];
    // General advice quotes only the first sentence of the prevention.
    return action === undefined || risk.prevention.startsWith(`${action.title}. `)
      ? risk.prevention
      : `See action ${index + 1}.`;
  };
  return [
    heading(2, "Risks"),
    ...caption(riskListNote(design, report)),
    ...sizedTable(
      [
        ["Severity", 46],
        ["Risk", 280],
        ["Prevention", 184],
      ],
      shown.map((risk) => [
        { text: severityTitles[risk.severity], tone: severityTones[risk.severity] },
        { text: risk.title, isStrong: true, note: impactOf(risk) },
        remedyOf(risk),
      ]),
    ),
    ...caption(
      shown.length === candidates.length
        ? ""
        : `The appendix of the full report has all ${formatRiskCount(risks.length)}.`,
    ),
  ];
}

/** Lists all open risks as the Risks tab does, with detection, response, and prevention. Hints come last. */
export function findingAppendix({ report }: Pick<ReportContext, "report">): Blocks {
  const hints = openHints(report.risks);
  return [
    ...riskSections(listedRisks(report.risks)).flatMap(({ id, title, entries, note }) =>
      entries.length === 0
        ? []
        : [
            heading(3, `${title} (${entries.length})`, `risks-${id}`),
            ...list(entries.map(formatRisk)),
            ...caption(note ?? ""),
          ],
    ),
    ...(hints.length === 0
      ? []
      : [heading(3, "Hints", "risks-hints"), ...list(hints.map(({ title, impact }) => `${title}. ${impact}`))]),
  ];
}

function formatRisk(risk: RiskEntry): readonly (string | Run)[] {
  const labeled = (label: string, value: string) => (value === "" ? "" : ` ${label}: ${value}`);
  return [
    strong(`${severityTitles[risk.severity]}: ${risk.title}.`),
    ` ${risk.ownImpact ?? risk.impact}`,
    labeled("Detection", risk.detection),
    labeled("Response", risk.response),
    labeled("Prevention", risk.prevention),
    ` ${formatFix(risk.sharedFix ?? risk.fix)}`.trimEnd(),
    ...(risk.members ?? [])
      .slice(1)
      .flatMap(({ title, impact, fix }) => [
        " ",
        strong(`${title}.`),
        ` ${impact} ${formatFix(risk.sharedFix ? null : fix)}`.trimEnd(),
      ]),
  ];
}
