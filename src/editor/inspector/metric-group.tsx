import type { ReactNode } from "react";
import styles from "./inspector.module.css";

interface MetricGroupProps {
  readonly title: string;
  /** Appears between the title and the list. */
  readonly lead?: ReactNode;
  readonly children: ReactNode;
}

export function MetricGroup({ title, lead, children }: MetricGroupProps): ReactNode {
  return (
    <>
      <h4>{title}</h4>
      {lead}
      <dl className={styles["metrics"]}>{children}</dl>
    </>
  );
}
