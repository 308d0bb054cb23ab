import { type Severity, severityTitles } from "#src/core/results/finding.ts";
import styles from "./severity-badge.module.css";

export function SeverityBadge({ severity }: { readonly severity: Severity }) {
  return (
    <span className={styles["badge"]} data-severity={severity}>
      {severityTitles[severity]}
    </span>
  );
}
