import type { ReactNode } from "react";
import styles from "./inspector.module.css";

export function MetricGroup({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  return (
    <>
      <h4>{title}</h4>
      <dl className={styles["metrics"]}>{children}</dl>
    </>
  );
}
