import { ChevronRight } from "lucide-react";
import type { Severity } from "#src/core/results/finding.ts";
import { SeverityBadge } from "#src/editor/shared/severity-badge.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import styles from "./risk-row.module.css";

interface RiskRowProps {
  readonly severity: Severity;
  readonly title: string;
  /** The second line. A row with one expands in place, and a row without one is a link. */
  readonly summary?: string;
  readonly onClick: () => void;
}

export function RiskRow({ severity, title, summary, onClick }: RiskRowProps) {
  return (
    <button
      type="button"
      className={styles[summary === undefined ? "link" : "row"]}
      aria-expanded={summary === undefined ? undefined : false}
      title={summary === undefined ? title : undefined}
      onClick={onClick}
    >
      <SeverityBadge severity={severity} /> <span className={styles["title"]}>{isolateRtl(title)}</span>
      {summary === undefined ? null : <span className={styles["summary"]}> {isolateRtl(summary)}</span>}
      <ChevronRight size={14} aria-hidden="true" />
    </button>
  );
}
