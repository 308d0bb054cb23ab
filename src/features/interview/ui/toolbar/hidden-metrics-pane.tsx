import type { ReactNode } from "react";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import styles from "./interview-bar.module.css";

interface HiddenMetricsPaneProps {
  readonly journeys: ReactNode;
  readonly inspector: ReactNode;
  readonly children: ReactNode;
}

/** While metrics are hidden, the right pane shows only settings and no analysis. */
export function HiddenMetricsPane({ journeys, inspector, children }: HiddenMetricsPaneProps) {
  const areMetricsHidden = useSession(({ redaction }) => redaction !== null);
  if (!areMetricsHidden) return children;
  return (
    <div className={styles["veiled"]}>
      <div>
        <p className={styles["line"]}>Metrics are hidden during the interview.</p>
        <div className={styles["journeyList"]}>{journeys}</div>
      </div>
      {inspector}
    </div>
  );
}
