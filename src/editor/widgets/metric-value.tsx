import type { ReactNode } from "react";
import { classNames } from "./class-names.ts";
import styles from "./metric-value.module.css";
import { VisuallyHidden } from "./visually-hidden.tsx";

interface MetricValueProps {
  readonly children: ReactNode;
  /** If set, the value is a button that opens its explanation. */
  readonly onExplain?: (() => void) | undefined;
  /** The metric's name for screen readers, such as "utilization of Link store". */
  readonly explainLabel?: string;
  readonly strong?: boolean;
}

export function MetricValue({ children, onExplain, explainLabel, strong = false }: MetricValueProps) {
  if (onExplain === undefined) {
    return (
      <span className={classNames(styles["figure"], strong && styles["strong"])} translate="no">
        {children}
      </span>
    );
  }
  return (
    <button
      type="button"
      translate="no"
      className={classNames(styles["figure"], styles["explained"], strong && styles["strong"])}
      onClick={(event) => {
        event.stopPropagation();
        onExplain();
      }}
    >
      {children}
      <VisuallyHidden>{explainLabel === undefined ? ", explain" : `, explain ${explainLabel}`}</VisuallyHidden>
    </button>
  );
}
