import { type ReactNode, type Ref, useId } from "react";
import { useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import { Badge } from "#src/editor/widgets/badge.tsx";
import styles from "./assumptions.module.css";
import places from "../tabs.module.css";

interface AssumptionSectionProps {
  readonly title: string;
  readonly count: number;
  /** A button that acts on all rows. It's hidden if there are no rows. */
  readonly action?: { readonly label: string; readonly run: () => void };
  /** Lets the caller focus the heading when the focused row disappears. */
  readonly headingRef?: Ref<HTMLHeadingElement>;
  readonly children: ReactNode;
}

export function AssumptionSection({ title, count, action, headingRef, children }: AssumptionSectionProps) {
  const id = useId();
  const isReadOnly = useIsReadOnly();
  return (
    <section className={styles["section"]} aria-labelledby={id}>
      <header>
        <h3 id={id} ref={headingRef} tabIndex={-1}>
          {title}
        </h3>
        {count === 0 ? null : <Badge>{count}</Badge>}
        {action === undefined || count === 0 || isReadOnly ? null : (
          <button type="button" className={places["link"]} onClick={action.run}>
            {action.label}
          </button>
        )}
      </header>
      {children}
    </section>
  );
}
