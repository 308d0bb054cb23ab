import type { ReactNode } from "react";
import styles from "./performance/performance.module.css";

export function FactList({ children }: { readonly children: ReactNode }) {
  return <dl className={styles["facts"]}>{children}</dl>;
}

interface FactProps {
  readonly label: string;
  /** Secondary text after the label. */
  readonly detail?: string | undefined;
  readonly children: ReactNode;
}

/** One row of a `FactList`, with its value at the right. */
export function Fact({ label, detail, children }: FactProps) {
  return (
    <div>
      <dt>
        {label} {detail === undefined ? null : <bdi>{detail}</bdi>}
      </dt>
      <dd>{children}</dd>
    </div>
  );
}
