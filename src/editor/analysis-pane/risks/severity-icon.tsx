import { CircleAlert, OctagonAlert, TriangleAlert } from "lucide-react";
import { severityTitles } from "#src/core/findings/format-findings.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import styles from "./risks.module.css";

const icons = { critical: OctagonAlert, high: OctagonAlert, medium: TriangleAlert, low: CircleAlert } as const;

interface SeverityIconProps {
  readonly severity: Risk["severity"];
  /** True if a text label is next to the icon, so screen readers skip the icon. */
  readonly hasLabel?: boolean;
}

/** Conveys severity by shape, color, and accessible name. */
export function SeverityIcon({ severity, hasLabel = false }: SeverityIconProps) {
  const Icon = icons[severity];
  const ariaProps = hasLabel ? { "aria-hidden": true } : { role: "img", "aria-label": severityTitles[severity] };
  return (
    <span className={styles["sign"]} data-severity={severity} {...ariaProps}>
      <Icon size={13} aria-hidden="true" />
    </span>
  );
}
