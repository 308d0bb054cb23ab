import type { Risk } from "#src/core/results/analysis-report.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import styles from "./risks.module.css";
import { SeverityIcon } from "./severity-icon.tsx";

interface RiskSummaryProps {
  readonly risk: Risk;
  readonly onClick: () => void;
  /** Whether the details are expanded. Set only if clicking the summary toggles them. */
  readonly isOpen?: boolean;
  /** A short label for a risk in a group: its title or its component names. */
  readonly shortLabel?: string | null;
}

export function RiskSummary({ risk, onClick, isOpen = false, shortLabel = null }: RiskSummaryProps) {
  const showsNodeNames = shortLabel !== null && shortLabel !== risk.title;
  return (
    <button
      type="button"
      className={classNames(styles["summary"], shortLabel !== null && styles["brief"])}
      onClick={onClick}
      aria-expanded={isOpen}
    >
      <SeverityIcon severity={risk.severity} />
      <span className={classNames(styles["words"], showsNodeNames && !isOpen && styles["line"])}>
        <span className={styles["title"]}>{isolateRtl(shortLabel ?? risk.title)}</span>
        {shortLabel === null || showsNodeNames || isOpen ? (
          <span className={styles["impact"]}>
            {isolateRtl(showsNodeNames && isOpen ? `${risk.title}. ${risk.impact}` : risk.impact)}
          </span>
        ) : null}
      </span>
    </button>
  );
}
