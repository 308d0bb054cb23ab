import type { Risk } from "#src/core/results/analysis-report.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { SuggestedFix } from "./risk-fix.tsx";
import { SeverityBadge } from "./severity-badge.tsx";

export function RiskCard({ risk }: { readonly risk: Risk }) {
  return (
    <article aria-label={risk.title}>
      <SeverityBadge severity={risk.severity} /> <b>{isolateRtl(risk.title)}</b>
      {risk.fix === null ? <p>{risk.prevention}</p> : <SuggestedFix risk={risk} fix={risk.fix} onApplied={() => {}} />}
    </article>
  );
}
