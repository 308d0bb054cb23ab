import type { JSX, ReactNode, Ref } from "react";
import styles from "./field-row.module.css";

interface FieldRowProps {
  /** A short remark after the label. */
  readonly note?: ReactNode;
  /** Icon buttons that appear on hover or focus. */
  readonly tools?: ReactNode;
  /** True for a field whose value needs more space than a number does. */
  readonly isWide?: boolean;
  readonly ref?: Ref<HTMLDivElement>;
  /** One field widget, or a `div` with a label and a control. */
  readonly children: ReactNode;
}

/** Lays out a field as one row, with its label on the left and its control on the right. */
export function FieldRow({ note, tools, isWide = false, ref, children }: FieldRowProps): JSX.Element {
  return (
    <div ref={ref} className={styles["row"]} data-wide={isWide}>
      {children}
      <span className={styles["note"]}>{note}</span>
      {tools === undefined ? null : <span className={styles["tools"]}>{tools}</span>}
    </div>
  );
}
