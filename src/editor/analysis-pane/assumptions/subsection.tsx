import { ChevronRight } from "lucide-react";
import { type ReactNode, useId, useState } from "react";
import styles from "./assumptions.module.css";

interface SubsectionProps {
  readonly title: string;
  readonly startsExpanded?: boolean;
  readonly children: ReactNode;
}

/** A collapsible group inside a pane section. It mounts its content only while it's expanded. */
export function Subsection({ title, startsExpanded = false, children }: SubsectionProps) {
  const id = useId();
  const [isExpanded, setExpanded] = useState(startsExpanded);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would imply that the content is a form.
    <div role="group" aria-labelledby={id} className={styles["subsection"]}>
      <h4 id={id}>
        <button type="button" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          <ChevronRight size={14} aria-hidden="true" />
          {title}
        </button>
      </h4>
      {isExpanded ? <div>{children}</div> : null}
    </div>
  );
}
