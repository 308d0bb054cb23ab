import { useState } from "react";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { Design } from "#src/core/design/document.ts";
import type { CauseGroup } from "#src/core/findings/group-by-cause.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { FindingDetail } from "./finding-detail.tsx";
import { RiskSummary } from "./risk-summary.tsx";
import risks from "./risks.module.css";

interface FindingGroupProps {
  /** The name of the rule or component that the findings share. Null for a single finding. */
  readonly title: string | null;
  readonly cause: CauseGroup;
  readonly expandedKey: string | null;
  readonly onToggle: (risk: Risk) => void;
  readonly onResolved: () => void;
}

const maxCollapsed = 6;

/** Lists findings under a heading that names their shared cause. A single finding has no heading. */
export function FindingGroup({ title, cause, expandedKey, onToggle, onResolved }: FindingGroupProps) {
  const design = useSession((state) => state.design);
  const [isExpanded, setExpanded] = useState(false);
  const shown = isExpanded ? cause.findings : cause.findings.slice(0, maxCollapsed);
  const findings = shown.map((risk) => {
    const key = findingKey(risk);
    const isOpen = key === expandedKey;
    return (
      <li key={key}>
        <RiskSummary
          risk={risk}
          isOpen={isOpen}
          shortLabel={shortLabelOf(design, cause, risk)}
          onClick={() => onToggle(risk)}
        />
        {isOpen ? <FindingDetail risk={risk} onResolved={onResolved} /> : null}
      </li>
    );
  });
  if (title === null) return <ul>{findings}</ul>;
  return (
    <section className={risks["cause"]} aria-label={title}>
      <h3>
        {title}
        <span>
          {cause.findings.length} {cause.common?.type === "rule" ? "occurrences" : "risks"}
        </span>
      </h3>
      <ul>{findings}</ul>
      {shown.length === cause.findings.length ? null : (
        <Button variant="quiet" size="small" onClick={() => setExpanded(true)}>
          Show {cause.findings.length - shown.length} more
        </Button>
      )}
    </section>
  );
}

/** Returns a finding's label within a group. If the group shares one rule, the label is only the component names. */
function shortLabelOf(design: Design, { common }: CauseGroup, { title, at, nodes }: Risk): string | null {
  if (common === null) return null;
  const isOnNodes = common.type === "rule" && at.length > 0 && at[0] === nodes[0];
  const names = at.flatMap((id) => design.nodes.get(id)?.name ?? (design.nodes.has(id) ? id : []));
  return isOnNodes ? names.join(", ") : title;
}
