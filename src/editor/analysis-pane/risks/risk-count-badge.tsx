import { listedRisks, worstSeverityOf } from "#src/core/risks/listed-risks.ts";
import { findingsSlice } from "#src/editor/shared/risks/use-risks.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import styles from "./risk-row.module.css";

export function RiskCountBadge() {
  const count = useUi(findingsSlice, (findings) => listedRisks(findings).length);
  const severity = useUi(findingsSlice, (findings) => worstSeverityOf(listedRisks(findings)));
  if (count === 0) return null;
  return (
    <span className={styles["count"]} data-severity={severity}>
      {count}
    </span>
  );
}
