import type { ReactElement, ReactNode } from "react";
import styles from "../steps/steps.module.css";

interface StepSectionProps {
  readonly title: string;
  /** Whether the section's result is computed or self-assessed, or another short note. */
  readonly note?: string;
  readonly children: ReactNode;
}

export function StepSection({ title, note, children }: StepSectionProps): ReactElement {
  return (
    <section className={styles["section"]} aria-label={title}>
      <header>
        <h3>{title}</h3>
        {note !== undefined && <small>{note}</small>}
      </header>
      {children}
    </section>
  );
}
